package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.operations.LockOperations;
import dev.carabiner.internal.operations.LockReads;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Clients of one member that call {@code lock.get} over and over. */
final class LoadReaders {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** How long a read of over 64 KiB waits for its turn, as the manual says. */
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(3);

    private static final int LARGE_HOLDERS = 400;

    /** How many large reads a member serves at once. */
    private static final int LARGE_READS = 4;

    private final SimContext context;
    private final LoadFault fault;
    private final LoadTraffic traffic;
    private final BiConsumer<String, String> violations;
    private final LockReads reads;

    // Owned by the simulation, which has one thread.
    private final List<Served> served = new ArrayList<>();
    private boolean stopped;
    private int requests;
    private int open;

    /**
     * What a client reads, and expects.
     *
     * @param atOnce how many reads it has in flight. A client with several may be refused at any time
     */
    record Client(String name, String lock, int holders, int atOnce) {}

    private record Served(Client client, long atNanos) {}

    /** @param violations gets the name of each violated invariant, and what happened */
    LoadReaders(LoadCluster cluster, LoadCluster.Host host, LoadFault fault, BiConsumer<String, String> violations) {
        this.context = host.member().context();
        this.fault = fault;
        this.traffic = cluster.traffic;
        this.violations = violations;
        this.reads = new LockReads(
                host.locks(), new LockOperations(host.locks(), host.member().membership()));
    }

    void start(Client client) {
        for (int i = 0; i < client.atOnce(); i++) {
            context.run(() -> read(client));
        }
    }

    void stop() {
        stopped = true;
    }

    int requests() {
        return requests;
    }

    boolean isServed() {
        return open == 0;
    }

    private void read(Client client) {
        if (stopped) {
            return;
        }
        requests++;
        open++;
        long askedNanos = context.nanoTime();
        get(client).onComplete((document, failure) -> {
            open--;
            if (failure == null) {
                served.add(new Served(client, context.nanoTime()));
                int holders = document.getJsonArray("holders").size();
                if (holders != client.holders()) {
                    violations.accept("WholeDocument", client + " saw " + holders + " holders");
                }
            } else if (fault.nanosSince(context.trueNanos(askedNanos)) == 0
                    && !fault.hadFarHandoverSince(context.trueNanos(askedNanos))
                    && (LockFailures.retryAfter(failure).isEmpty()
                            || (client.atOnce() == 1 && !hasMissedItsTurn(client, askedNanos)))) {
                violations.accept("ReadIsServed", client + ": " + failure);
            }
            context.runAfter(PAUSE, () -> read(client));
        });
    }

    /**
     * Whether a large read has waited in vain because one round took too long: other clients were
     * served, and none began two reads meanwhile.
     */
    private boolean hasMissedItsTurn(Client client, long askedNanos) {
        long queuedNanos = context.nanoTime() - TURN_TIMEOUT.minusMillis(1).toNanos();
        List<Client> ahead = served.stream()
                .filter(read -> read.atNanos() - queuedNanos > 0)
                .map(Served::client)
                .filter(other -> other.lock().equals(client.lock()))
                .toList();
        return client.holders() > LARGE_HOLDERS
                && queuedNanos - askedNanos >= 0
                && !ahead.isEmpty()
                && ahead.size() <= LARGE_READS + Set.copyOf(ahead).size();
    }

    private Future<JsonObject> get(Client client) {
        return reads.get(
                new LockName(client.lock()), new LockReads.Reader(client.name(), this, Principal.ANYBODY, this::build));
    }

    /** The member pays for the JSON, because its gateways carry renewals too. */
    private Future<JsonObject> build(Supplier<JsonObject> json) {
        Promise<JsonObject> built = Promise.promise();
        context.run(() -> {
            JsonObject document = json.get();
            context.work(traffic.nanosOfEntries(document.getJsonArray("holders").size()));
            context.run(() -> built.complete(document));
        });
        return built.future();
    }
}
