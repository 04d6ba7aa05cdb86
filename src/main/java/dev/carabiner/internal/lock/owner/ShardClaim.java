package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.messages.StoredShard;
import dev.carabiner.internal.lock.rules.ClockReading;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Ownership;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.lock.rules.SoftState;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes this member the owner of one shard. It reads the ring, reads the shard's register, requests
 * a handover if another member of the ring owns the shard, and commits the next epoch under its own
 * id. It retries until the claim is committed, or the ring names another member.
 *
 * <p>Each read is a round trip to a quorum. So both reads travel together, and the leader, which
 * has the shard's value already, reads only the ring, while the handover runs. If a new ring lacks
 * the owner, the leader reads nothing: its write fails if any other member has claimed the shard.
 */
final class ShardClaim {
    /** How long the owner of a small shard may stay silent before a claim skips the handover. */
    static final Duration HANDOVER_TIMEOUT = Duration.ofMillis(500);

    /** How long a whole handover may take while its parts keep coming, or if the shard is large. */
    static final Duration WHOLE_HANDOVER_TIMEOUT = Duration.ofSeconds(2);

    /**
     * How old the ring may be when the claim is written, and when the lane begins to serve. This
     * process can be suspended during a claim, and would then miss the handovers and waits of
     * members that joined meanwhile.
     */
    private static final Duration RING_AGE_LIMIT = Duration.ofSeconds(5);

    // One round trip for the request, and two for each commit of an owner that is a follower. The
    // owner commits twice: its batch in flight, and the handover.
    private static final int TRIPS_OF_A_HANDOVER = 5;

    /** About 250 leases. */
    private static final int LARGE_SHARD_BYTES = 32 << 10;

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final Logger LOG = System.getLogger(ShardClaim.class.getName());

    private final LaneServices services;
    private final int shard;
    private final Register register;
    private final LaneInbox inbox;
    private final Function<String, Optional<HandoverState>> receivedHandover;
    private final Promise<Optional<ShardLane.Serving>> outcome = Promise.promise();

    // Owned by the coordination context.
    private Optional<Ownership.OwnerEpoch> requestedFrom = Optional.empty();
    private Optional<Timers.Timer> handoverTimer = Optional.empty();
    private Optional<Committed> committed = Optional.empty();
    private long handoverEndNanos;
    private long ringReadNanos;
    private Future<RingView> ringRead = Future.failedFuture("not read yet");
    /** Whether the handover request was resent because the connection had closed. */
    private boolean requestResent;

    private boolean isLarge;
    /** Whether the former owner has replied since the last read of the register began. */
    private boolean repliedLate;

    private boolean closed;

    /** A claim that the register has accepted, and the state that it replaced. */
    private record Committed(Optional<ShardState> found, StoredShard stored) {}

    /** @param receivedHandover returns the soft state that was handed over with a commit id */
    ShardClaim(
            LaneServices services,
            int shard,
            Register register,
            LaneInbox inbox,
            Function<String, Optional<HandoverState>> receivedHandover) {
        this.services = services;
        this.shard = shard;
        this.register = register;
        this.inbox = inbox;
        this.receivedHandover = receivedHandover;
    }

    /**
     * Starts the claim. Empty if the ring names another owner; never fails.
     *
     * @param ringIsNew whether the ring has just arrived, so that the leader may act on it
     */
    Future<Optional<ShardLane.Serving>> run(boolean ringIsNew) {
        ifReadable(() -> register.peek().filter(known -> ringIsNew).flatMap(ShardStateCodec::ownerEpochOf), owner -> {
            if (owner.isPresent()
                    && isAnother(owner.get().owner(), services.ring().view())) {
                refreshRing();
                requestInTurn(owner.get(), register.peek().orElseThrow());
            } else if (owner.isPresent() && !owner.get().owner().equals(services.memberId())) {
                ringReadNanos = services.nowNanos();
                claim(register.peek().orElseThrow());
            } else {
                readRing();
            }
        });
        return outcome.future();
    }

    /** Stops the claim before it next reads the ring. Its outcome may then never come. */
    void close() {
        closed = true;
    }

    /** Receives a reply of the former owner; {@code all} if no more parts are to come. */
    void onHandoverReply(boolean all) {
        if (handoverTimer.isPresent() && all) {
            stopAwaitingHandover();
        } else if (handoverTimer.isPresent()) {
            awaitHandover();
        } else {
            repliedLate = true;
        }
    }

    /**
     * Handles a closed connection. If it led to the former owner, the handover request or its reply
     * may be lost, so this member resends the request. If that connection closes too, the owner has
     * died or is cut off, and the claim continues without it. If the former owner is still alive,
     * one of the two loses the compare-and-set, as after a timeout.
     */
    void connectionClosed(String member) {
        Optional<Ownership.OwnerEpoch> former = requestedFrom.filter(
                ownerEpoch -> handoverTimer.isPresent() && ownerEpoch.owner().equals(member));
        if (former.isPresent() && requestResent) {
            stopAwaitingHandover();
        } else if (former.isPresent()) {
            requestResent = true;
            services.output().requestHandover(member, shard, former.get().epoch());
        }
    }

    private void readRing() {
        if (closed) {
            return;
        }
        refreshRing();
        repliedLate = false;
        Future<@Nullable Buffer> value = services.read(register);
        ringRead.onComplete(view -> {
            if (view.failed()) {
                later(this::readRing);
            } else if (!services.owns(view.result(), shard)) {
                outcome.complete(Optional.empty());
            } else {
                onRing(view.result(), value);
            }
        });
    }

    /** Use only a ring that was read after the claim began. An older one may be out of date. */
    private void refreshRing() {
        ringReadNanos = services.now().nanos();
        ringRead = services.ring().refresh();
    }

    private void onRing(RingView view, Future<@Nullable Buffer> value) {
        value.onComplete(found -> {
            if (found.failed()) {
                later(this::readRing);
                return;
            }
            Buffer bytes = found.result();
            committed = committed.filter(own -> own.stored().bytes().equals(bytes));
            if (committed.isPresent()) {
                services.runPaced(bytes, this::serveOrRetry);
                return;
            }
            ifReadable(() -> Optional.ofNullable(bytes).flatMap(ShardStateCodec::ownerEpochOf), owner -> {
                Optional<Ownership.OwnerEpoch> living = owner.filter(ownerEpoch -> isAnother(ownerEpoch.owner(), view));
                if (living.isPresent() && !requestedFrom.equals(living)) {
                    requestInTurn(living.get(), Objects.requireNonNull(bytes));
                } else if (living.isPresent() && repliedLate) {
                    readRing(); // A handover has probably replaced this value, and a write would fail.
                } else {
                    claim(bytes);
                }
            });
        });
    }

    private <T> void ifReadable(Supplier<T> reading, Consumer<T> next) {
        T read;
        try {
            read = reading.get();
        } catch (IllegalArgumentException | IllegalStateException unreadable) {
            LOG.log(Level.ERROR, "shard " + shard + " cannot be claimed: " + unreadable.getMessage());
            later(this::readRing);
            return;
        }
        next.accept(read);
    }

    private boolean isAnother(String owner, RingView view) {
        return !owner.equals(services.memberId())
                && view.members().stream().anyMatch(member -> member.id().equals(owner));
    }

    private void requestInTurn(Ownership.OwnerEpoch former, Buffer value) {
        // A shard serves nobody while it moves. So large shards move a few at a time, or each would
        // be unavailable until all had moved.
        isLarge = value.length() >= LARGE_SHARD_BYTES;
        if (!isLarge || !handsOverInTurns(former) || hasTurn()) {
            requestHandover(former);
        } else {
            later(() -> awaitTurn(former));
        }
    }

    private void awaitTurn(Ownership.OwnerEpoch former) {
        if (closed
                || !handsOverInTurns(former)
                || !services.owns(services.ring().view(), shard)) {
            readRing();
        } else if (hasTurn()) {
            refreshRing();
            requestHandover(former);
        } else {
            later(() -> awaitTurn(former));
        }
    }

    private boolean hasTurn() {
        // A claim with queued commands goes out of turn: no owner serves them, so their leases
        // would expire.
        return services.takeTurn(outcome.future()) || !inbox.isEmpty();
    }

    private boolean handsOverInTurns(Ownership.OwnerEpoch former) {
        return services.ring().view().handsOverInTurns(former.owner());
    }

    /**
     * Requests a handover from the former owner. Without a handover, a claim could lose forever to
     * an owner that commits every millisecond.
     */
    private void requestHandover(Ownership.OwnerEpoch ownerEpoch) {
        requestedFrom = Optional.of(ownerEpoch);
        requestResent = false;
        handoverEndNanos = services.now().nanos()
                + WHOLE_HANDOVER_TIMEOUT.plus(handoverTrips()).toNanos();
        awaitHandover();
        services.output().requestHandover(ownerEpoch.owner(), shard, ownerEpoch.epoch());
    }

    private void awaitHandover() {
        handoverTimer.ifPresent(Timers.Timer::cancel);
        long leftNanos = Math.max(0, handoverEndNanos - services.now().nanos());
        Duration silence =
                Duration.ofNanos(Math.min(HANDOVER_TIMEOUT.plus(handoverTrips()).toNanos(), leftNanos));
        handoverTimer = Optional.of(services.timers().after(silence, this::onSilence));
    }

    private void onSilence() {
        // The former owner takes long to commit a large shard, so keep waiting. A claim that raced
        // with that commit would write the shard twice, and take longer.
        if (isLarge
                && handoverEndNanos - services.nowNanos() > 0
                && isAnother(
                        requestedFrom.orElseThrow().owner(), services.ring().view())) {
            awaitHandover();
        } else {
            stopAwaitingHandover();
        }
    }

    /**
     * Claims a shard that is known to have no owner. Otherwise reads the ring again: by now it may
     * name another member, which may be serving already.
     */
    private void stopAwaitingHandover() {
        handoverTimer.ifPresent(Timers.Timer::cancel);
        handoverTimer = Optional.empty();
        boolean isStillOurs =
                !closed && ringRead.succeeded() && services.owns(services.ring().view(), shard);
        ifReadable(
                () -> register.peek()
                        .filter(known -> isStillOurs
                                && ShardStateCodec.ownerEpochOf(known).isEmpty()),
                handedOver -> handedOver.ifPresentOrElse(this::claim, this::readRing));
    }

    private Duration handoverTrips() {
        Duration reply = services.distances()
                .slowestReply(List.of(requestedFrom.orElseThrow().owner()));
        return Collections.max(List.of(reply, services.distances().commit())).multipliedBy(TRIPS_OF_A_HANDOVER);
    }

    private void claim(@Nullable Buffer bytes) {
        services.runPaced(
                bytes,
                () -> ifReadable(
                        () -> Optional.ofNullable(bytes).map(ShardStateCodec::decode), state -> claim(bytes, state)));
    }

    private void claim(@Nullable Buffer bytes, Optional<ShardState> found) {
        if (isRingOld()) {
            later(this::readRing);
            return;
        }
        ShardState next =
                Ownership.claim(found, services.memberId(), !services.isReplicated(), graceOf(found), services.now());
        new Commit(services, register, bytes, next)
                .run()
                .otherwise(Optional.empty())
                .onSuccess(written -> {
                    committed = written.map(stored -> new Committed(found, stored));
                    services.runPaced(bytes, this::serveOrRetry);
                });
    }

    /**
     * Without a commit, another member writes to this register, perhaps a former owner that never
     * received the request. A commit that took long is kept while the ring and the register are read
     * again: to decode and write a large shard twice would add to the load that made it slow.
     */
    private void serveOrRetry() {
        if (committed.isPresent() && !isRingOld()) {
            outcome.complete(committed.map(own -> begin(own.found(), own.stored())));
        } else {
            requestedFrom = Optional.empty();
            later(this::readRing);
        }
    }

    private boolean isRingOld() {
        return services.now().nanos() - ringReadNanos > RING_AGE_LIMIT.toNanos();
    }

    private ShardLane.Serving begin(Optional<ShardState> found, StoredShard stored) {
        // The soft state belongs to exactly the state that the handover committed, to no later one.
        Optional<HandoverState> orderly = found.map(ShardState::commitId).flatMap(receivedHandover);
        // Use the newest ring: a member that has joined during the claim may have waits already.
        Set<String> coordinators = new HashSet<>();
        services.ring().view().members().forEach(member -> coordinators.add(member.id()));
        orderly.ifPresent(handover -> handover.closedBelow().forEach((coordinator, lowest) -> {
            if (coordinators.contains(coordinator)) { // A departed member's watermark would never be dropped.
                services.watermarks().update(coordinator, lowest);
            }
        }));
        ClockReading now = services.now();
        SoftState soft = Ownership.begin(
                found,
                stored.state(),
                orderly.map(HandoverState::transfer),
                new Ownership.Reclaims(
                        coordinators,
                        LockLimits.RECLAIM_PERIOD.plus(
                                services.distances().slowestReply(coordinators).multipliedBy(2))),
                graceOf(found),
                services.memory(),
                now);
        return new ShardLane.Serving(stored, soft);
    }

    /**
     * A shard of a group that was begun anew counts as new until its grace period has ended once. That
     * includes a shard that the survivor never knew. The id of the group tells the two kinds of grace
     * apart, because it outlasts every change of owner and every restart.
     */
    private Duration graceOf(Optional<ShardState> found) {
        return Ownership.mayBeNew(found) && register.mayBeBegunAnew()
                ? services.anewGrace()
                : services.coldStartGrace();
    }

    private void later(Runnable step) {
        services.timers().after(RETRY_DELAY, step);
    }
}
