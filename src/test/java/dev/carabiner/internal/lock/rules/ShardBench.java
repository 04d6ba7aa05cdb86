package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.values.FencingToken;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs one shard and its owner in a test: keeps the state, the soft state and the time, and does
 * the work of the lane by confirming each step at once. Its clock begins two seconds before it
 * wraps, so every longer test shows that the rules use only differences of times.
 */
final class ShardBench {
    static final long WALL = 1_800_000_000_000L;
    static final FencingToken BASE = FencingToken.baseAt(WALL);
    static final Duration GRACE = Duration.ofSeconds(1);

    /** The epoch of the first owner. */
    static final long EPOCH = BASE.value();

    private final LockLimits limits;
    private final LockRules rules;
    private long nanos;
    private ShardState state;
    private SoftState soft;

    private ShardBench(LockLimits limits, ShardState state, SoftState soft, long nanos) {
        this.limits = limits;
        this.rules = new LockRules(limits);
        this.state = state;
        this.soft = soft;
        this.nanos = nanos;
    }

    /** Creates an owner of an empty shard, after the reclaim period. */
    static ShardBench open() {
        return open(LockLimits.DEFAULT);
    }

    static ShardBench open(LockLimits limits) {
        return cold(limits, Duration.ZERO, Set.of());
    }

    /** Creates an owner that has just created the register. */
    static ShardBench cold(LockLimits limits, Duration grace, Set<String> coordinators) {
        ClockReading now = new ClockReading(Long.MAX_VALUE - 2_000_000_000L, WALL);
        ShardState claimed =
                Ownership.claim(Optional.empty(), "m1", false, grace, now).withCommitId("m1:1");
        SoftState soft = Ownership.begin(
                Optional.empty(), claimed, Optional.empty(), TestLimits.reclaimsOf(coordinators), grace, memory(), now);
        return new ShardBench(limits, claimed, soft, now.nanos());
    }

    static SoftMemory memory() {
        return new SoftMemory(new TombstoneMemory(LockLimits.DEFAULT.tombstoneBytes()), new WaitMemory(Long.MAX_VALUE));
    }

    /** Another member claims the shard without a handover from this one, on a clock of its own. */
    ShardBench crashTo(String owner, String... coordinators) {
        return claim(Optional.of(state), Optional.empty(), owner, coordinators);
    }

    /** The register is lost, and another member creates it again at this time. */
    ShardBench loseRegisterAt(long wallMillis) {
        ClockReading now = new ClockReading(nanos, wallMillis);
        ShardState claimed = Ownership.claim(Optional.empty(), "m9", false, Duration.ZERO, now)
                .withCommitId("m9:1");
        SoftState begun = Ownership.begin(
                Optional.empty(),
                claimed,
                Optional.empty(),
                TestLimits.reclaimsOf(Set.of()),
                Duration.ZERO,
                memory(),
                now);
        return new ShardBench(limits, claimed, begun, nanos);
    }

    /** The cluster begins anew with this state, which may lack commits, and another member claims the shard. */
    ShardBench beginAnew(Duration grace) {
        Optional<ShardState> found =
                Optional.of(state.raisedTo(state.lastToken().nextBase(), true));
        ShardState claimed = Ownership.claim(found, "m2", false, grace, now()).withCommitId("m2:1");
        SoftState begun = Ownership.begin(
                found, claimed, Optional.empty(), TestLimits.reclaimsOf(Set.of()), grace, memory(), now());
        return new ShardBench(limits, claimed, begun, nanos);
    }

    /** The results of an orderly handover: the state in the register, and the message. */
    record Handover(ShardState state, SoftTransfer transfer) {}

    Handover handOver() {
        ShardState left = Ownership.handOver(state, soft, now());
        left.verify();
        return new Handover(left, Ownership.transfer(state, soft, now()));
    }

    ShardBench handOverTo(String owner, String... coordinators) {
        Handover left = handOver();
        return claim(Optional.of(left.state()), Optional.of(left.transfer()), owner, coordinators);
    }

    ShardBench handOverWithoutMessageTo(String owner, String... coordinators) {
        return claim(Optional.of(handOver().state()), Optional.empty(), owner, coordinators);
    }

    private ShardBench claim(
            Optional<ShardState> found, Optional<SoftTransfer> transfer, String owner, String... coordinators) {
        ClockReading there = new ClockReading(nanos + 77_000_000_000_000L, WALL);
        ShardState claimed =
                Ownership.claim(found, owner, false, Duration.ZERO, there).withCommitId(owner + ":1");
        claimed.verify();
        SoftState begun = Ownership.begin(
                found, claimed, transfer, TestLimits.reclaimsOf(Set.of(coordinators)), Duration.ZERO, memory(), there);
        return new ShardBench(limits, claimed, begun, there.nanos());
    }

    ClockReading now() {
        return new ClockReading(nanos, WALL);
    }

    ShardState state() {
        return state;
    }

    SoftState soft() {
        return soft;
    }

    @CanIgnoreReturnValue
    ShardBench after(Duration time) {
        nanos += time.toNanos();
        return this;
    }

    /** Runs one step without confirming it. */
    LockStep stepUnconfirmed(LockCommand... commands) {
        LockStep step = rules.step(state, soft, List.of(commands), now());
        step.next().verify();
        return step;
    }

    void confirm(LockStep step) {
        state = step.next();
        rules.onVerified(soft, step, nanos);
    }

    /** Runs one step and confirms it at once. */
    @CanIgnoreReturnValue
    LockStep step(LockCommand... commands) {
        LockStep step = stepUnconfirmed(commands);
        confirm(step);
        return step;
    }

    /** Runs one command in a step of its own, and returns the only answer. */
    @CanIgnoreReturnValue
    LockReply say(LockCommand command) {
        List<LockStep.AddressedReply> answers = step(command).replies();
        if (answers.size() != 1) {
            throw new AssertionError("answers to " + command + ": " + answers);
        }
        return answers.get(0).reply();
    }

    /** Lets time pass, and runs each step when it is due. */
    @CanIgnoreReturnValue
    ShardBench run(Duration time) {
        long end = nanos + time.toNanos();
        while (soft.nextDueNanos().isPresent() && soft.nextDueNanos().getAsLong() - end <= 0) {
            nanos = Math.max(0, soft.nextDueNanos().getAsLong() - nanos) + nanos;
            step();
        }
        nanos = end;
        step();
        return this;
    }

    static FencingToken nth(int nth) {
        return new FencingToken(BASE.value() + nth);
    }

    FencingToken token(int nth) {
        return nth(nth);
    }

    LockReply released(int nth) {
        return new LockReply.Released(token(nth));
    }

    /** The reply that names these leases of {@link Commands} as broken. */
    LockReply broken(Integer... nths) {
        return new LockReply.Broken(Stream.of(nths)
                .map(nth -> new LockReply.Broken.Lease(token(nth), "holder"))
                .toList());
    }

    /** The push that tells the usual coordinator of the {@code nth} token. */
    static Push grantedFromQueue(String id, int nth, Ticket ticket) {
        return new Push.GrantedFromQueue(new InvocationId(Commands.COORDINATOR, 1), Commands.key(id), nth(nth), ticket);
    }

    /** The reply that grants the {@code nth} token of the shard for the usual time. */
    LockReply granted(int nth) {
        return new LockReply.Granted(token(nth), Commands.TTL);
    }

    LockReply renewed(int nth) {
        return new LockReply.Renewed(token(nth), Commands.TTL);
    }

    LockView view() {
        return ((LockReply.Document) say(Commands.get())).view();
    }

    List<String> holders() {
        return view().holders().stream()
                .map(holder -> holder.lease().key().leaseId().value())
                .toList();
    }

    List<String> waiters() {
        return view().waiters().stream()
                .map(waiter -> waiter.request().key().leaseId().value())
                .toList();
    }

    static Refusal refusal(LockReply reply) {
        if (reply instanceof LockReply.Refused refused) {
            return refused.reason();
        }
        throw new AssertionError("not refused: " + reply);
    }

    static String message(LockReply reply) {
        if (reply instanceof LockReply.Refused refused) {
            return refused.message();
        }
        throw new AssertionError("not refused: " + reply);
    }

    @CanIgnoreReturnValue
    static Ticket ticket(LockReply reply) {
        if (reply instanceof LockReply.Queued queued) {
            return queued.ticket();
        }
        throw new AssertionError("not queued: " + reply);
    }
}
