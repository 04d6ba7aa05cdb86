package dev.carabiner.sim.service;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.Outcome;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * A scripted client that holds one lease of 30 to 120 s, and renews it late or never. Only such a
 * lease gets lease checkpoints, which its next renewal has to move before the owner crashes.
 *
 * <p>Each holder has a lock of its own, so it starves nobody. It releases its lease once all others
 * are at rest, because waiting for the expiry would double the cost of a run.
 */
final class SimulationLongHolder {
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    /** A call to a member that has died or is paused gets no answer. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

    /** A checkpoint is due after half the time to live, but after this time at the latest. */
    private static final long CHECKPOINT_INTERVAL_MILLIS = 30_000;

    private final SimulationClient client;
    private final SimulationStorm storm;
    private final LeaseRequest request;
    private final SimulationBelief belief;

    // Owned by the simulation, which has one thread.
    private boolean stopped;
    private long grantedToken;

    /** @param client its clock and sockets; it takes no leases of its own */
    SimulationLongHolder(SimulationClient client, SimulationStorm storm) {
        this.client = client;
        this.storm = storm;
        // The name decides the shard.
        LockName lock = new LockName(client.name() + "/" + client.random().nextInt(100));
        LeaseKey key = new LeaseKey(lock, new LeaseId(client.name()));
        this.request = new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, anyTtl().toMillis(), client.name(), "{}", "");
        this.belief = new SimulationBelief(client, request);
    }

    /** Prefers the shortest, because only they can run out within a run. */
    private Duration anyTtl() {
        return Duration.ofSeconds(30 + client.random().nextInt(client.random().nextBoolean() ? 4 : 91));
    }

    LeaseKey key() {
        return request.key();
    }

    void start() {
        ask(Call.Kind.ACQUIRE, this::acquire, this::start, (outcome, sentNanos) -> {
            grantedToken = outcome.token();
            belief.granted(outcome, request.ttlMillis(), sentNanos);
            renewLate(request.ttlMillis());
        });
    }

    private Future<Outcome> acquire(SimulationNode node, Call call) {
        call.request = Optional.of(request);
        return node.acquire(call, node.ask(client.socket(node), request, 0, false), 0);
    }

    private void renewLate(long ttlMillis) {
        if (client.random().nextInt(4) == 0) {
            return; // The holder goes silent, so its lease must end neither early nor late.
        }
        // Mostly soon after the checkpoint, so that the faults still last. A claim or a shutdown brings
        // it forward.
        Duration due = Duration.ofMillis(Math.min(ttlMillis / 2, CHECKPOINT_INTERVAL_MILLIS));
        Duration earliest = client.random().nextInt(3) == 0 ? Duration.ofSeconds(5) : due;
        client.after(client.scheduler().between(earliest, due.plusSeconds(5)), this::renew);
    }

    private void renew() {
        // If the commit of a longer time to live is lost, the grace period is too short to cover it.
        boolean changes = client.random().nextInt(3) == 0 && !client.profile().has(Fault.LOST_COMMITS);
        Optional<Duration> ttl = changes ? Optional.of(anyTtl()) : Optional.empty();
        ask(
                Call.Kind.RENEW,
                (node, call) -> node.renew(client.socket(node), call, ttl),
                this::renew,
                (outcome, sentNanos) -> {
                    belief.renewed(outcome, sentNanos);
                    storm.renewedLate(key());
                    renewLate(outcome.ttlMillis());
                    if (outcome.token() != grantedToken) {
                        renewFirstGrant();
                    }
                });
    }

    /** The lease id was granted again. The checks demand that a renewal with the first token fails. */
    private void renewFirstGrant() {
        client.history().reached("a renewal of a grant that was replaced under its lease id");
        ask(
                Call.Kind.RENEW,
                (node, call) -> {
                    call.token = grantedToken;
                    return node.renew(client.socket(node), call, Optional.empty());
                },
                this::renewFirstGrant,
                (outcome, sentNanos) -> {});
    }

    /** Sends no further acquire or renewal. */
    void stop() {
        stopped = true;
    }

    void release() {
        belief.stop();
        ask(
                Call.Kind.RELEASE,
                (node, call) -> node.release(client.socket(node), call),
                this::release,
                (ok, sent) -> {});
    }

    /**
     * Sends a request through any member.
     *
     * @param again runs if the service is unavailable, or does not answer
     * @param succeeded receives the answer, and when the request was sent by this client's clock
     */
    private void ask(
            Call.Kind kind,
            BiFunction<SimulationNode, Call, Future<Outcome>> operation,
            Runnable again,
            BiConsumer<Outcome, Long> succeeded) {
        if (stopped && kind != Call.Kind.RELEASE) {
            return;
        }
        long sentNanos = client.context().nanoTime();
        Promise<Outcome> answer = Promise.promise();
        client.anyNode().ifPresent(node -> {
            Call call = client.history().call(client.name(), kind, key(), node.id());
            client.note(call.toString());
            client.send(
                    node,
                    () -> operation
                            .apply(node, call)
                            .onSuccess(outcome -> client.receive(() -> {
                                call.receivedNanos =
                                        Optional.of(client.scheduler().nowNanos());
                                client.note(call + ": " + outcome);
                                answer.tryComplete(outcome);
                            })));
        });
        client.after(ANSWER_TIMEOUT, () -> answer.tryComplete(Outcome.failure("unavailable", "no answer")));
        answer.future().onSuccess(outcome -> {
            if (outcome.code().equals(Outcome.OK)) {
                succeeded.accept(outcome, sentNanos);
            } else if (outcome.code().equals("unavailable")) {
                client.after(RETRY_DELAY, again);
            }
        });
    }
}
