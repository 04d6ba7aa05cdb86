package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.messages.StoredShard;
import dev.carabiner.internal.lock.rules.Now;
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
import java.util.HashSet;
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
 */
final class ShardClaim {
    /**
     * How long a former owner may stay silent before this member claims the shard without
     * a handover.
     */
    static final Duration HANDOVER_TIMEOUT = Duration.ofMillis(500);

    /** How long a whole handover may take while its parts keep coming. */
    static final Duration WHOLE_HANDOVER_TIMEOUT = Duration.ofSeconds(2);

    /**
     * How old the ring may be when the claim is committed. This process can be suspended during a
     * claim, and would then miss the handovers and waits of members that joined meanwhile. A claim
     * otherwise takes less time, because each of its steps has a timeout.
     */
    private static final Duration RING_AGE_LIMIT = Duration.ofSeconds(5);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final Logger LOG = System.getLogger(ShardClaim.class.getName());

    private final LaneContext context;
    private final int shard;
    private final Register register;
    private final Function<String, Optional<HandoverState>> handed;
    private final Promise<Optional<ShardLane.Serving>> outcome = Promise.promise();

    // Owned by the coordination context.
    private Optional<Ownership.Reign> asked = Optional.empty();
    private Optional<Timers.Timer> handover = Optional.empty();
    private long handoverEndNanos;
    private long lookedNanos;
    /** Whether the handover request was resent because the connection had closed. */
    private boolean askedTwice;

    private boolean closed;

    /** @param handed returns the soft state that was handed over with a commit id */
    ShardClaim(LaneContext context, int shard, Register register, Function<String, Optional<HandoverState>> handed) {
        this.context = context;
        this.shard = shard;
        this.register = register;
        this.handed = handed;
    }

    /** Starts the claim. Empty if the ring names another owner; never fails. */
    Future<Optional<ShardLane.Serving>> run() {
        look();
        return outcome.future();
    }

    /** Stops the claim before it next reads the ring. Its outcome may then never come. */
    void close() {
        closed = true;
    }

    /** Receives a reply of the former owner; {@code all} if no more parts are to come. */
    void heard(boolean all) {
        if (handover.isPresent() && all) {
            goOn();
        } else if (handover.isPresent()) {
            awaitHandover();
        }
    }

    /**
     * Handles a closed connection. If it led to the former owner, the handover request or its reply
     * may be lost, so this member resends the request. If that connection closes too, the owner has
     * died or is cut off, and the claim continues without it. If the former owner is still alive,
     * one of the two loses the compare-and-set, as after a timeout.
     */
    void connectionClosed(String member) {
        Optional<Ownership.Reign> former =
                asked.filter(reign -> handover.isPresent() && reign.owner().equals(member));
        if (former.isPresent() && askedTwice) {
            goOn();
        } else if (former.isPresent()) {
            askedTwice = true;
            context.output().askToHandOver(member, shard, former.get().epoch());
        }
    }

    private void look() {
        if (closed) {
            return;
        }
        // Use only a ring that was read after the claim began. An older one may be out of date.
        lookedNanos = context.now().nanos();
        context.ring().refresh().onComplete(view -> {
            if (view.failed()) {
                later(this::look);
            } else if (!context.owns(view.result(), shard)) {
                outcome.complete(Optional.empty());
            } else {
                read(view.result());
            }
        });
    }

    private void read(RingView view) {
        context.bounded(register.read()).onComplete(found -> {
            if (found.failed()) {
                later(this::look);
                return;
            }
            Buffer bytes = found.result();
            ifReadable(() -> Optional.ofNullable(bytes).flatMap(ShardStateCodec::ownerEpochOf), owner -> {
                Optional<Ownership.Reign> living = owner.filter(reign -> isAnother(reign.owner(), view));
                if (living.isPresent() && !asked.equals(living)) {
                    askToHandOver(living.get());
                } else {
                    context.inTurn(
                            bytes,
                            () -> ifReadable(
                                    () -> Optional.ofNullable(bytes).map(ShardStateCodec::decode),
                                    state -> claim(bytes, state)));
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
            later(this::look);
            return;
        }
        next.accept(read);
    }

    private boolean isAnother(String owner, RingView view) {
        return !owner.equals(context.memberId())
                && view.members().stream().anyMatch(member -> member.id().equals(owner));
    }

    /**
     * Requests a handover from the former owner. Without a handover, a claim could lose forever to
     * an owner that commits every millisecond.
     */
    private void askToHandOver(Ownership.Reign reign) {
        asked = Optional.of(reign);
        askedTwice = false;
        handoverEndNanos = context.now().nanos() + WHOLE_HANDOVER_TIMEOUT.toNanos();
        awaitHandover();
        context.output().askToHandOver(reign.owner(), shard, reign.epoch());
    }

    private void awaitHandover() {
        handover.ifPresent(Timers.Timer::cancel);
        long leftNanos = Math.max(0, handoverEndNanos - context.now().nanos());
        Duration silence = Duration.ofNanos(Math.min(HANDOVER_TIMEOUT.toNanos(), leftNanos));
        handover = Optional.of(context.timers().after(silence, this::goOn));
    }

    /** Reads the ring again: by now it may name another member, which may be serving already. */
    private void goOn() {
        handover.ifPresent(Timers.Timer::cancel);
        handover = Optional.empty();
        look();
    }

    private void claim(@Nullable Buffer bytes, Optional<ShardState> found) {
        if (isRingOld()) {
            later(this::look);
            return;
        }
        ShardState next = Ownership.claim(found, context.memberId(), !context.replicated(), context.now());
        new Commit(context, register, bytes, next)
                .run()
                .onComplete(outcomeOfWrite -> context.inTurn(bytes, () -> {
                    boolean stands = outcomeOfWrite.succeeded()
                            && outcomeOfWrite.result().isPresent();
                    if (stands && !isRingOld()) {
                        outcome.complete(
                                Optional.of(begin(found, outcomeOfWrite.result().get())));
                    } else {
                        // Either another member commits to this register, perhaps a former owner
                        // that never received the request. Or the claim is committed, but took so
                        // long that it must be repeated.
                        asked = Optional.empty();
                        later(this::look);
                    }
                }));
    }

    private boolean isRingOld() {
        return context.now().nanos() - lookedNanos > RING_AGE_LIMIT.toNanos();
    }

    private ShardLane.Serving begin(Optional<ShardState> found, StoredShard committed) {
        // The soft state belongs to exactly the state that the handover committed, to no later one.
        Optional<HandoverState> orderly = found.map(ShardState::commitId).flatMap(handed);
        // Use the newest ring: a member that has joined during the claim may have waits already.
        Set<String> coordinators = new HashSet<>();
        context.ring().view().members().forEach(member -> coordinators.add(member.id()));
        orderly.ifPresent(what -> what.ackedBelow().forEach((coordinator, lowest) -> {
            if (coordinators.contains(coordinator)) { // A departed member's watermark would never be dropped.
                context.ackWatermarks().update(coordinator, lowest);
            }
        }));
        Now now = context.now();
        SoftState soft = Ownership.begin(
                found,
                committed.state(),
                orderly.map(HandoverState::transfer),
                coordinators,
                context.coldStartGrace(),
                context.memory(),
                now);
        return new ShardLane.Serving(committed, soft);
    }

    private void later(Runnable step) {
        Timers.Timer unused = context.timers().after(RETRY_DELAY, step);
    }
}
