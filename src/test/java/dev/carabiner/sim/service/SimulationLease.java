package dev.carabiner.sim.service;

import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.Outcome;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Drives one lease of a client, from the first request to the last. The client counts time as a
 * careful holder does, each attempt from its own sending, and stops a margin before the end.
 * Otherwise it does everything that clients do: it repeats requests at the same or another member,
 * gives up, cancels, loses its socket, downgrades, and releases late, twice or never, with a minimum
 * hold or without.
 */
final class SimulationLease {
    private static final int RETRIES = 5;

    private final SimulationClient client;
    private final LeaseRequest request;
    private final long waitMillis;

    // Owned by the simulation, which has one thread.
    private final List<Attempt> attempts = new ArrayList<>();
    private final SimulationBelief belief;
    private Stage stage = Stage.ASKING;
    private long ttlMillis;
    private long token;
    private int retries;
    /** Whether the lease is to end with its socket. */
    private final boolean closes;
    /** The member whose socket was the last to speak for the lease. */
    private Optional<SimulationNode> spokenAt = Optional.empty();
    /** The socket of the client's last acquire or renewal, whether or not it was answered. */
    private Optional<SessionLeases> askedOver = Optional.empty();

    private enum Stage {
        ASKING,
        HOLDING,
        OVER
    }

    /** An acquire in flight. */
    private static final class Attempt {
        final Call call;
        final SimulationNode node;
        final long sentNanos;

        @Nullable
        Future<Grant> granted;

        Attempt(Call call, SimulationNode node, long sentNanos) {
            this.call = call;
            this.node = node;
            this.sentNanos = sentNanos;
        }
    }

    SimulationLease(SimulationClient client, LeaseRequest request, long waitMillis) {
        this.client = client;
        this.request = request;
        this.waitMillis = waitMillis;
        this.belief = new SimulationBelief(client, request);
        this.ttlMillis = request.ttlMillis();
        this.closes =
                client.profile().has(Fault.SOCKETS_CHANGE) && client.random().nextBoolean();
    }

    private LeaseKey key() {
        return request.key();
    }

    private long now() {
        return client.context().nanoTime();
    }

    private boolean chance(double probability) {
        return client.scheduler().chance(client.profile().fickleClients() ? probability : 0);
    }

    void begin() {
        client.note("wants " + key() + " " + request.mode() + " " + request.permits() + " ttl " + request.ttlMillis()
                + " wait " + waitMillis);
        attempt(client.home());
        if (chance(0.05)) {
            cancel(client.home()); // The cancel follows directly, perhaps in the same batch.
            return;
        }
        Duration soon = client.scheduler().between(Duration.ZERO, Duration.ofMillis(waitMillis + 500));
        if (chance(0.1)) {
            client.after(soon, () -> cancel(client.home()));
        } else if (chance(0.1)) {
            client.after(soon, this::loseSocket);
        } else if (chance(0.1)) {
            client.after(soon, () -> attemptIfAsking(client.anyNode()));
        } else if (chance(0.1)) {
            client.after(soon, () -> attemptIfAsking(client.home()));
        }
    }

    boolean isAskingFor(LeaseKey wanted) {
        return stage == Stage.ASKING && key().equals(wanted);
    }

    /** Closes the socket of each attempt, and is done with the lease. */
    void giveUp() {
        if (stage == Stage.ASKING) {
            client.note("gives up " + key());
            List.copyOf(attempts).forEach(this::close);
            over();
        }
    }

    /** Asks at any member as well, and closes the sockets of the earlier attempts later. */
    void move() {
        if (stage == Stage.ASKING) {
            List<Attempt> earlier = List.copyOf(attempts);
            attempt(client.anyNode());
            client.after(client.scheduler().between(Duration.ZERO, Duration.ofSeconds(2)), () -> {
                earlier.stream().filter(attempts::contains).forEach(this::close);
                again(client.elsewhere());
            });
        }
    }

    private void attemptIfAsking(Optional<SimulationNode> node) {
        if (stage == Stage.ASKING) {
            attempt(node);
        }
    }

    private void attempt(Optional<SimulationNode> to) {
        if (to.isEmpty()) {
            client.after(Duration.ofMillis(200), () -> attemptIfAsking(client.home()));
            return;
        }
        SimulationNode node = to.get();
        Call call = call(Call.Kind.ACQUIRE, node);
        call.request = Optional.of(request);
        Attempt attempt = new Attempt(call, node, now());
        attempts.add(attempt);
        client.send(node, () -> {
            Future<Grant> granted = node.ask(client.socket(node), request, waitMillis, closes);
            attempt.granted = granted;
            node.acquire(call, granted, waitMillis)
                    .onSuccess(outcome -> client.receive(() -> answered(attempt, outcome)));
        });
        client.after(Duration.ofMillis(waitMillis + 4_000), () -> {
            if (attempts.contains(attempt)) {
                client.note(call + " takes too long");
                close(attempt);
                again(client.elsewhere());
            }
        });
    }

    private Call call(Call.Kind kind, SimulationNode node) {
        Call call = client.history().call(client.name(), kind, key(), node.id());
        client.note(call.toString());
        return call;
    }

    private void answered(Attempt attempt, Outcome outcome) {
        if (!attempts.remove(attempt)) {
            return; // Its socket is closed.
        }
        heard(attempt.call, outcome);
        Future<Grant> granted = attempt.granted;
        if (granted != null && granted.succeeded()) {
            if (stage != Stage.OVER) {
                belief.granted(outcome, granted.result().ttlMillis(), attempt.sentNanos);
                token = granted.result().token().value();
                spokenAt = Optional.of(attempt.node);
                ttlMillis = granted.result().ttlMillis();
                hold();
            }
        } else if (stage == Stage.ASKING && attempts.isEmpty()) {
            if (outcome.code().equals("unavailable")) {
                again(client.anyNode());
            } else {
                over();
            }
        }
    }

    private void heard(Call call, Outcome outcome) {
        call.receivedNanos = Optional.of(client.scheduler().nowNanos());
        client.note(call + ": " + outcome);
    }

    private void again(Optional<SimulationNode> node) {
        if (stage != Stage.ASKING || !attempts.isEmpty()) {
            return;
        }
        if (++retries <= RETRIES) {
            client.after(Duration.ofMillis(client.random().nextInt(400)), () -> attemptIfAsking(node));
        } else if (client.random().nextBoolean()) {
            cancel(client.anyNode());
        } else {
            over();
        }
    }

    private void hold() {
        if (stage != Stage.ASKING) {
            return;
        }
        stage = Stage.HOLDING;
        renewLater();
        if (chance(0.15)) {
            client.after(client.scheduler().between(Duration.ZERO, Duration.ofSeconds(2)), this::check);
        }
        if (client.profile().has(Fault.SOCKETS_CHANGE) && client.random().nextInt(2) == 0) {
            client.after(client.scheduler().between(Duration.ZERO, Duration.ofMillis(500)), this::changeSocket);
        }
        // The writers of a lock that has readers downgrade often. Others try it too.
        boolean amongReaders =
                key().lock().equals(SimulationClient.LOCKS.get(2)) && request.mode() == LockMode.EXCLUSIVE;
        if (client.random().nextInt(amongReaders ? 2 : 8) == 0) {
            client.after(Duration.ofMillis(client.random().nextInt(200)), this::downgrade);
        }
        int bound = client.random().nextInt(6) == 0 ? 12_000 : 600;
        client.after(Duration.ofMillis(client.random().nextInt(bound)), this::enough);
    }

    private void downgrade() {
        if (stage != Stage.HOLDING) {
            return;
        }
        if (request.mode() == LockMode.EXCLUSIVE) {
            belief.downgrade();
        }
        client.downgrades(key());
        askToDowngrade(client.home(), 0);
        if (chance(0.2)) {
            client.after(
                    client.scheduler().between(Duration.ZERO, Duration.ofSeconds(12)),
                    () -> askToDowngrade(client.anyNode(), 3));
        }
    }

    private void askToDowngrade(Optional<SimulationNode> to, int tries) {
        to.ifPresent(through -> ask(Call.Kind.DOWNGRADE, through, meaning(node -> node::downgrade), outcome -> {
            if (outcome.code().equals(Outcome.OK)) {
                // The document shows whether a reader is left waiting.
                ask(Call.Kind.GET, through, node -> node::get, document -> {});
            } else if (outcome.code().equals("unavailable") && tries < 3) {
                askToDowngrade(client.anyNode(), tries + 1);
            }
        }));
    }

    private void renewLater() {
        client.after(Duration.ofMillis(ttlMillis / 3), () -> renew(client.home(), key()));
    }

    private void renew(Optional<SimulationNode> to, LeaseKey key) {
        if (stage != Stage.HOLDING) {
            return;
        }
        if (to.isEmpty()) {
            client.after(Duration.ofMillis(200), () -> renew(client.home(), key));
            return;
        }
        long sent = now();
        Duration patience = Duration.ofMillis(2_500);
        boolean[] done = {false};
        Optional<Duration> ttl = otherTtl();
        SimulationNode through = to.get();
        SessionLeases socket = client.socket(through);
        askedOver = Optional.of(socket);
        ask(Call.Kind.RENEW, through, meaning(node -> call -> node.renew(client.socket(node), call, ttl)), outcome -> {
            done[0] = true;
            if (client.hasClosed(socket)) {
                return; // The answer went to the closed socket.
            }
            spokenAt = outcome.code().equals(Outcome.OK) ? Optional.of(through) : spokenAt;
            renewed(outcome, sent);
        });
        if (chance(0.1)) {
            client.after(
                    client.scheduler().between(Duration.ZERO, Duration.ofSeconds(12)), () -> lateCopyOfRenewal(ttl));
        }
        client.after(patience, () -> {
            if (!done[0]) {
                renew(client.elsewhere(), key);
            }
        });
    }

    /**
     * Half of the clients name the grant that they mean; every client that reuses an id must do so.
     */
    private Function<SimulationNode, Function<Call, Future<Outcome>>> meaning(
            Function<SimulationNode, Function<Call, Future<Outcome>>> operation) {
        long meant = client.profile().has(Fault.IDS_AGAIN) || client.random().nextBoolean() ? token : 0;
        return node -> call -> {
            call.token = meant;
            return operation.apply(node).apply(call);
        };
    }

    /**
     * Moves the lease to another socket, to the same or another member, by a repeated acquire or a
     * renewal; once that is answered, the client closes the old socket. Or the client just closes
     * the old socket, and so gives the lease up.
     */
    private void changeSocket() {
        Optional<SimulationNode> to = client.anyNode();
        if (stage != Stage.HOLDING || spokenAt.isEmpty() || to.isEmpty()) {
            return;
        }
        SimulationNode former = spokenAt.get();
        if (client.profile().has(Fault.RECONNECTS) && client.random().nextBoolean()) {
            client.history().reached("a lease taken up again after its socket was closed");
            client.note("closes its socket under " + key() + " and connects again");
            belief.stop();
            client.closeSocket(former);
            renew(Optional.of(former), key());
            return;
        }
        if (client.random().nextInt(4) == 0) {
            client.note("closes its socket under " + key());
            belief.stop();
            over();
            client.closeSocket(former);
            return;
        }
        SimulationNode node = to.get();
        SessionLeases next = node.connect();
        SessionLeases old = client.socket(former);
        askedOver = Optional.of(next);
        long sent = now();
        boolean renews = client.random().nextBoolean();
        Call call = call(renews ? Call.Kind.RENEW : Call.Kind.ACQUIRE, node);
        call.request = Optional.of(request);
        client.send(node, () -> {
            Future<Outcome> answer = renews
                    ? node.renew(next, call, Optional.empty())
                    : node.acquire(call, node.ask(next, request, 0, closes), 0);
            answer.onSuccess(outcome -> client.receive(() -> {
                heard(call, outcome);
                if (stage == Stage.HOLDING && outcome.code().equals(Outcome.OK)) {
                    client.history().reached("a lease taken over by another socket");
                    spokenAt = Optional.of(node);
                    if (renews) {
                        renewed(outcome, sent);
                    }
                    if (askedOver.filter(next::equals).isPresent()) { // Otherwise the old socket has spoken since.
                        client.changeSocket(node, next, former, old);
                    }
                }
            }));
        });
    }

    private Optional<Duration> otherTtl() {
        return chance(0.3) ? Optional.of(Duration.ofSeconds(1 + client.random().nextInt(9))) : Optional.empty();
    }

    private void lateCopyOfRenewal(Optional<Duration> ttl) {
        client.anyNode()
                .ifPresent(node -> ask(
                        Call.Kind.RENEW,
                        node,
                        there -> call -> there.renew(client.socket(there), call, ttl),
                        outcome -> {}));
    }

    /** Checks a token, as a resource does when a client brings one. */
    private void check() {
        long brought = token;
        client.anyNode()
                .ifPresent(node -> ask(
                        Call.Kind.CHECK,
                        node,
                        there -> call -> {
                            call.token = brought;
                            return there.check(call);
                        },
                        outcome -> {}));
    }

    private void renewed(Outcome outcome, long sentNanos) {
        if (stage != Stage.HOLDING) {
            return;
        }
        if (outcome.code().equals(Outcome.OK)) {
            belief.renewed(outcome, sentNanos);
            ttlMillis = outcome.ttlMillis();
            renewLater();
        } else if (outcome.code().equals("lost")) {
            belief.stop();
            over();
        } else if (!belief.isOver()) {
            client.after(Duration.ofMillis(150), () -> renew(client.anyNode(), key()));
        } else {
            over();
        }
    }

    private void enough() {
        if (stage != Stage.HOLDING) {
            return;
        }
        if (chance(0.08)) {
            client.note("forgets to release " + key());
            client.forgets(belief);
            over();
        } else if (chance(0.08)) {
            cancel(client.home());
        } else {
            long afterMillis = client.minimumHoldMillis(key().lock());
            release(client.home(), afterMillis, 0);
            if (afterMillis > 0 && chance(0.7)) {
                client.after(
                        client.scheduler().between(Duration.ZERO, Duration.ofMillis(afterMillis)),
                        () -> disturb(afterMillis));
            }
        }
    }

    /** Sends one of the requests that must neither prolong nor shorten a minimum hold. */
    private void disturb(long afterMillis) {
        switch (client.random().nextInt(8)) {
            case 0 -> release(client.anyNode(), 0, 3);
            case 1 -> release(client.anyNode(), 1 + client.random().nextInt(6_000), 3);
            case 2 -> lateCopyOfRenewal(Optional.empty());
            case 3 -> lateCopy();
            case 4 -> check();
            case 5 -> {
                // A cancel names no grant, so it would end the next lease of this id.
                if (!client.profile().has(Fault.IDS_AGAIN)) {
                    client.anyNode()
                            .ifPresent(through -> ask(
                                    Call.Kind.CANCEL,
                                    through,
                                    node -> call -> node.cancel(client.socket(node), call),
                                    end -> {}));
                }
            }
            default -> release(client.anyNode(), Math.min(afterMillis, 6_000), 3);
        }
    }

    private void release(Optional<SimulationNode> to, long afterMillis, int tries) {
        belief.stop();
        over();
        if (to.isEmpty()) {
            return;
        }
        Function<SimulationNode, Function<Call, Future<Outcome>>> operation = meaning(node -> call -> {
            call.millis = afterMillis;
            return node.release(client.socket(node), call);
        });
        ask(Call.Kind.RELEASE, to.get(), operation, outcome -> {
            if (outcome.code().equals("unavailable") && tries < 3) {
                release(client.anyNode(), afterMillis, tries + 1);
            } else if (outcome.code().equals("bad_request")) {
                release(client.anyNode(), 0, tries);
            }
        });
        if (chance(0.1)) {
            client.after(
                    client.scheduler().between(Duration.ZERO, Duration.ofSeconds(12)),
                    () -> release(client.anyNode(), Math.min(afterMillis, 6_000), 3));
        }
        if (chance(0.1)) {
            client.after(client.scheduler().between(Duration.ZERO, Duration.ofSeconds(12)), this::lateCopy);
        }
    }

    /** Delivers a late copy of an acquire that was answered long ago. */
    private void lateCopy() {
        client.anyNode().ifPresent(node -> {
            client.note("a late copy of its acquire");
            ask(
                    Call.Kind.ACQUIRE,
                    node,
                    there -> call -> there.acquire(
                            call, there.ask(client.socket(there), request, waitMillis, closes), waitMillis),
                    outcome -> {});
        });
    }

    private void cancel(Optional<SimulationNode> to) {
        if (stage == Stage.OVER) {
            return;
        }
        belief.stop();
        over();
        if (to.isEmpty()) {
            return;
        }
        ask(Call.Kind.CANCEL, to.get(), node -> call -> node.cancel(client.socket(node), call), outcome -> {
            if (outcome.code().equals("unavailable") && ++retries <= RETRIES) {
                client.anyNode()
                        .ifPresent(node -> ask(
                                Call.Kind.CANCEL,
                                node,
                                there -> call -> there.cancel(client.socket(there), call),
                                end -> {}));
            }
        });
    }

    private void ask(
            Call.Kind kind,
            SimulationNode node,
            Function<SimulationNode, Function<Call, Future<Outcome>>> operation,
            Consumer<Outcome> then) {
        Call call = call(kind, node);
        call.request = kind == Call.Kind.ACQUIRE ? Optional.of(request) : Optional.empty();
        boolean ends = kind == Call.Kind.RELEASE || kind == Call.Kind.CANCEL;
        if (ends) {
            client.ending(key());
        }
        client.send(
                node,
                () -> operation
                        .apply(node)
                        .apply(call)
                        .onSuccess(outcome -> client.receive(() -> {
                            heard(call, outcome);
                            if (ends
                                    && !outcome.code().equals("unavailable")
                                    && !outcome.code().equals("bad_request")) {
                                client.ended(key());
                            }
                            then.accept(outcome);
                        })));
    }

    private void over() {
        stage = Stage.OVER;
        client.over(this);
    }

    /** The client closes or loses its socket, and goes on through another. */
    void loseSocket() {
        if (!attempts.isEmpty()) {
            client.note("loses its socket");
        }
        List.copyOf(attempts).forEach(this::close);
        again(client.elsewhere());
    }

    private void close(Attempt attempt) {
        attempts.remove(attempt);
        client.send(attempt.node, () -> {
            Future<Grant> granted = attempt.granted;
            if (granted != null) {
                attempt.node.callerGone(attempt.call, key(), granted);
            }
        });
    }

    /** The socket reports that the member behind these attempts is dead. */
    void disconnected(SimulationNode node) {
        if (attempts.removeIf(attempt -> attempt.node == node)) {
            again(client.elsewhere());
        }
    }

    void crashed() {
        belief.stop();
        stage = Stage.OVER;
        if (client.random().nextBoolean()) { // Otherwise the member notices only when it pings.
            List.copyOf(attempts).forEach(this::close);
        }
        attempts.clear();
    }
}
