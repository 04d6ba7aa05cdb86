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
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Clients of one member that call {@code lock.get} over and over. */
final class LoadReaders {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final SimContext context;
    private final LoadTraffic traffic;
    private final BiConsumer<String, String> violations;
    private final LockReads reads;

    // Owned by the simulation, which has one thread.
    private boolean stopped;
    private int requests;
    private int open;

    /**
     * What a client reads, and expects.
     *
     * @param atOnce how many reads it has in flight. Only a client with several may be refused
     */
    record Client(String name, String lock, int holders, int atOnce) {}

    /** @param violations gets the name of each violated invariant, and what happened */
    LoadReaders(LoadCluster cluster, LoadCluster.Host host, BiConsumer<String, String> violations) {
        this.context = host.member().context();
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
        get(client).onComplete((document, failure) -> {
            open--;
            if (failure == null) {
                int holders = document.getJsonArray("holders").size();
                if (holders != client.holders()) {
                    violations.accept("WholeDocument", client + " saw " + holders + " holders");
                }
            } else if (client.atOnce() == 1 || LockFailures.retryAfter(failure).isEmpty()) {
                violations.accept("ReadIsServed", client + ": " + failure);
            }
            context.runAfter(PAUSE, () -> read(client));
        });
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
