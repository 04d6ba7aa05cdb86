package dev.carabiner.examples.store;

import dev.carabiner.Carabiner;
import dev.carabiner.LockOptions;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Moves the keys to the present ring. Each member tries that, under one lock, until it has succeeded. */
final class Handover extends VerticleBase {
    /** A member that returns within this time moves nothing. */
    static final Duration DELAY = Duration.ofSeconds(5);

    static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);
    private static final System.Logger LOG = System.getLogger(Handover.class.getName());

    private final Carabiner member;
    private final Replica replica;
    private long changedNanos = System.nanoTime();

    Handover(Carabiner member, Replica replica) {
        this.member = member;
        this.replica = replica;
    }

    @Override
    public Future<?> start() {
        var _ = member.ring().onChange(change -> {
            if (!change.before().equals(change.after())) {
                changedNanos = System.nanoTime();
            }
        });
        vertx.setPeriodic(1_000, tick -> {
            if (isDue(member.ring().snapshot())) {
                tryToRun();
            }
        });
        return Future.succeededFuture();
    }

    private boolean isDue(HashRing ring) {
        Placement placement = replica.placement;
        return System.nanoTime() - changedNanos >= DELAY.toNanos()
                && (replica.isFrozen() || !placement.ring().equals(ring))
                && ring.members().size() >= placement.replicas()
                && names(ring).contains(member.name());
    }

    /** Fails at once while a handover runs. */
    private void tryToRun() {
        var _ = member.locks().withLock("store/handover", LockOptions.defaults().withTtl(STEP_TIMEOUT), lease -> {
            HashRing ring = member.ring().snapshot();
            return isDue(ring)
                    ? run(vertx, lease.token(), replica.placement, ring)
                            .onFailure(failure -> LOG.log(System.Logger.Level.WARNING, "handover failed: " + failure))
                    : Future.succeededFuture();
        });
    }

    /** Freezes all members of the ring, lets them copy, and resumes them. A failure can leave them frozen. */
    static Future<List<JsonObject>> run(Vertx vertx, long token, Placement own, HashRing ring) {
        Function<JsonObject, Future<List<JsonObject>>> askAll =
                step -> Replica.ask(vertx, names(ring), step.put("handover", token), STEP_TIMEOUT);
        return askAll.apply(JsonObject.of("op", "freeze")).compose(frozen -> {
            List<String> processes =
                    frozen.stream().map(reply -> reply.getString("process")).toList();
            Placement next = new Placement(token, ring, own.replicas(), new JsonArray(processes));
            Placement last = own.read(latest(frozen, "placement"));
            if (last.mayLoseKeysIn(next) || own.read(latest(frozen, "planned")).mayLoseKeysIn(next)) {
                return Future.failedFuture("too many members are gone: some keys may have no replica left");
            }
            return askAll.apply(JsonObject.of("op", "copy", "last", last.toJson(), "next", next.toJson()))
                    .compose(copied -> askAll.apply(JsonObject.of("op", "resume")));
        });
    }

    private static JsonObject latest(List<JsonObject> replies, String field) {
        return replies.stream()
                .map(reply -> reply.getJsonObject(field))
                .max(Comparator.comparing(placement -> placement.getLong("handover")))
                .orElseThrow();
    }

    private static List<String> names(HashRing ring) {
        return ring.members().stream().map(RingMember::name).toList();
    }
}
