package dev.carabiner.campaigns.live;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits until all members serve again. Meanwhile it acts as a supervisor of processes and restarts
 * members that have ended by themselves. Owned by the thread of the test.
 */
final class Recovery {
    /** A starting member may look for others for up to a minute. */
    static final Duration SERVING_BOUND = Duration.ofSeconds(90);
    /** A missing Raft member is removed after a minute. */
    static final Duration WHOLE_BOUND = Duration.ofSeconds(150);

    private static final int POLL_MILLIS = 100;

    private final LiveCluster cluster;
    private final LiveLoad load;
    private final MemberGateway gateway;
    private final TrueTime time;
    private final List<String> notes = new ArrayList<>();
    private final Map<LiveMember, Integer> restarts = new HashMap<>();

    Recovery(LiveCluster cluster, LiveLoad load, MemberGateway gateway, TrueTime time) {
        this.cluster = cluster;
        this.load = load;
        this.gateway = gateway;
        this.time = time;
    }

    /** Adds a line to the report. */
    void note(String what) {
        String line = String.format("%8.3f s: %s", time.nanos() / 1e9, what);
        notes.add(line);
        System.out.println("live: " + line);
    }

    List<String> notes() {
        return notes;
    }

    int restarts() {
        return restarts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Waits until every member has granted a lock and every shard has granted a request that was
     * sent after this call. Returns the time at which that was reached; empty if not within
     * {@link #SERVING_BOUND}.
     */
    Optional<Long> awaitServing() {
        long since = time.nanos();
        return await("serving", SERVING_BOUND, () -> notServing(since));
    }

    /**
     * Waits until every member reports that all Raft members are present, each with its directory;
     * empty if not within {@link #WHOLE_BOUND}.
     */
    Optional<Long> awaitWhole() {
        return await("whole", WHOLE_BOUND, this::notWhole);
    }

    private Optional<Long> await(String what, Duration bound, Supplier<Optional<String>> obstacle) {
        long end = time.nanos() + bound.toNanos();
        Optional<String> why = obstacle.get();
        while (why.isPresent() && time.nanos() < end) {
            supervise();
            sleep(POLL_MILLIS);
            why = obstacle.get();
        }
        if (why.isPresent()) {
            note("not " + what + " within " + bound.toSeconds() + " s: " + why.get());
            return Optional.empty();
        }
        return Optional.of(time.nanos());
    }

    /** Restarts members that have ended without being asked to. */
    void supervise() {
        for (LiveMember member : cluster.members()) {
            if (member.hasEndedByItself()) {
                note(member + " ended by itself, started again: " + member.lastWords());
                restarts.merge(member, 1, Integer::sum);
                member.start();
            }
        }
    }

    private Optional<String> notServing(long since) {
        for (LiveMember member : cluster.members()) {
            Optional<String> obstacle = obstacle(member);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        for (int shard = 0; shard < load.shards(); shard++) {
            if (load.grantedNanos(shard) < since) {
                return Optional.of("no grant of shard " + shard);
            }
        }
        return Optional.empty();
    }

    private Optional<String> obstacle(LiveMember member) {
        MemberGateway.Answer ready = gateway.get(member.address(), "/health/ready");
        if (!ready.succeeded()) {
            return Optional.of(member + " is not ready: " + ready.status() + " " + ready.body());
        }
        MemberGateway.Answer ring = gateway.get(member.address(), "/v1/ring");
        int seen = ring.body().getJsonArray("members", new JsonArray()).size();
        if (seen != cluster.members().size()) {
            return Optional.of(member + " sees " + seen + " members in the ring");
        }
        MemberGateway.Answer granted = gateway.acquire(
                        member.address(),
                        "serve/" + member,
                        new JsonObject().put("ttl", 100).put("wait", 1_000))
                .join();
        return granted.succeeded() ? Optional.empty() : Optional.of(member + " grants nothing: " + granted.code());
    }

    private Optional<String> notWhole() {
        for (LiveMember member : cluster.members()) {
            String state = raftState(member);
            if (!state.startsWith("whole")) {
                return Optional.of(member + " says " + state);
            }
        }
        return Optional.empty();
    }

    private String raftState(LiveMember member) {
        return gateway.get(member.address(), "/v1/cluster")
                .body()
                .getJsonObject("raft", new JsonObject())
                .getString("state", "nothing");
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }
}
