package dev.carabiner.sim;

import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.ports.Register;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A shared linearizable value, like a register under Raft, whose calls fail in all the ways in
 * which real ones do. A write may be applied and yet fail, return false, or never answer; it may be
 * applied a minute after its caller gave up.
 */
public final class SimRegister {
    /** The writer of a value whose tokens were raised to a floor. */
    public static final String FLOOR = "the floor";

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final String key;
    private final List<Write> writes = new ArrayList<>();
    private int life;
    private @Nullable Buffer value;
    private Faults readFaults = Faults.NONE;
    private Faults writeFaults = Faults.NONE;
    private boolean down;
    private long calls;
    private long leaderWrites;
    private Optional<SimGroup> group = Optional.empty();
    /** Who asked for each value that is on its way to the group, and when. */
    private final Map<Buffer, Asked> asked = new HashMap<>();

    private record Asked(@Nullable Buffer expected, String writer, Duration since) {}

    /**
     * A value that was written.
     *
     * @param asked when the writer first asked to replace the previous value: the written content
     *     is no younger
     * @param life of the register; grows by one each time the whole register is lost
     */
    public record Write(Duration at, String writer, Buffer value, Duration asked, int life) {}

    /** The fate of one call. */
    public enum Fate {
        FINE,
        /** Never carried out, never answered. */
        LOST_REQUEST,
        /** Not carried out, and answered with a failure. */
        FAILED_REQUEST,
        /** Carried out, and answered, late. */
        LATE_REQUEST,
        /** Carried out, never answered. */
        LOST_ANSWER,
        /** Carried out, but answered with a failure. */
        FAILED_ANSWER,
        /** Carried out, but a write is answered with false. */
        FALSE_ANSWER,
        /**
         * Carried out at once, answered late: by then the answer may describe a value that was
         * replaced long ago.
         */
        LATE_ANSWER,
        /**
         * Carried out, and once more later, as by an engine that retries a call without an answer.
         */
        REPEATED
    }

    /**
     * The probability of each fate other than {@link Fate#FINE}.
     *
     * @param late the longest delay of late requests and answers
     */
    public record Faults(Map<Fate, Double> probabilities, Duration late) {
        public static final Faults NONE = new Faults(Map.of(), Duration.ZERO);

        /** About half of all calls meet some fault; late ones are late by up to 8 s. */
        public static final Faults MANY = new Faults(
                Map.of(
                        Fate.LOST_REQUEST, 0.05,
                        Fate.FAILED_REQUEST, 0.05,
                        Fate.LATE_REQUEST, 0.08,
                        Fate.LOST_ANSWER, 0.08,
                        Fate.FAILED_ANSWER, 0.08,
                        Fate.FALSE_ANSWER, 0.08,
                        Fate.LATE_ANSWER, 0.08,
                        Fate.REPEATED, 0.04),
                Duration.ofSeconds(8));

        /** All calls meet this fate. */
        public static Faults always(Fate fate, Duration late) {
            return new Faults(Map.of(fate, 1.0), late);
        }

        Fate draw(double chance) {
            double left = chance;
            for (Fate fate : Fate.values()) { // Not the map's order: it may differ from run to run.
                left -= probabilities.getOrDefault(fate, 0.0);
                if (left < 0) {
                    return fate;
                }
            }
            return Fate.FINE;
        }
    }

    public SimRegister(SimScheduler scheduler, SimNetwork network, String key) {
        this.scheduler = scheduler;
        this.network = network;
        this.key = key;
    }

    /**
     * Lets a group of members keep this register from now on. It then has the faults of the
     * members only.
     */
    public void keptBy(SimGroup next) {
        group = Optional.of(next);
        next.add(key, this);
    }

    /** The group may raise the tokens of a value. */
    void raising(Buffer before, Buffer after) {
        asked.put(after.copy(), new Asked(before, FLOOR, scheduler.elapsed()));
    }

    /**
     * A new group begins with this value. Returns whether that has all commits. It may have more:
     * writes and raises that were in the log, and not yet committed.
     */
    boolean catchesUpWith(@Nullable Buffer found) {
        if (Objects.equals(found, value)) {
            return true;
        }
        Asked open = asked.get(found);
        if (found == null || open == null || !catchesUpWith(open.expected())) {
            return false;
        }
        written(found);
        return true;
    }

    /** The group has written a value. */
    void written(Buffer next) {
        value = next;
        Asked write = Objects.requireNonNull(asked.remove(next), "a value that was never written");
        writes.add(new Write(scheduler.elapsed(), write.writer(), next, write.since(), life));
        scheduler.note(key + ": write " + writes.size() + " by " + write.writer());
    }

    /** Sets the faults of all calls from now on. */
    public void faults(Faults next) {
        readFaults = next;
        writeFaults = next;
    }

    /** Sets the faults of all writes from now on; those of reads stay as they are. */
    public void writeFaults(Faults next) {
        writeFaults = next;
    }

    /**
     * Takes the quorum away or gives it back. Without a quorum, calls fail at once or are never
     * answered, and nothing is carried out.
     */
    public void down(boolean next) {
        scheduler.note(key + (next ? ": down" : ": up"));
        down = next;
    }

    /** Restores an earlier value, as an engine without a quorum does when a member dies. */
    public void rollBack(int writesLost) {
        int kept = Math.max(0, writes.size() - writesLost);
        value = kept == 0 ? null : writes.get(kept - 1).value();
        scheduler.note(key + ": rolled back by " + writesLost);
    }

    /**
     * Loses the value, as when every member of the engine has stopped; calls that are still in
     * flight have no effect.
     */
    public void lose() {
        life++;
        value = null;
        scheduler.note(key + ": lost");
    }

    /** How often the whole register was lost. */
    public int life() {
        return life;
    }

    /** Replaces the value without a recorded write: by one of another release, or by rubbish. */
    public void replace(Buffer next) {
        value = next;
    }

    /** The current value. */
    public @Nullable Buffer value() {
        return value;
    }

    /** The number of reads and writes that all members asked for. */
    public long calls() {
        return calls;
    }

    /** The number of writes that members asked for as the leader. */
    public long leaderWrites() {
        return leaderWrites;
    }

    /** Drops the record of the writes so far, which has a copy of each value. */
    public void forgetWrites() {
        writes.clear();
    }

    /** All applied writes, oldest first. */
    public List<Write> writes() {
        return Collections.unmodifiableList(writes);
    }

    /** The register as one member uses it; answers arrive on that member's context. */
    public Register port(String id, SimContext context) {
        return group.<Register>map(here -> new GroupPort(id, here.node(id))).orElseGet(() -> new Port(id, context));
    }

    /**
     * When a member first asked to replace a value: a repeated write counts from its first attempt.
     */
    private final class Attempts {
        private @Nullable Buffer lastExpected;
        private Duration first = Duration.ZERO;

        Duration since(@Nullable Buffer expected) {
            if (first.isZero() || !Objects.equals(expected, lastExpected)) {
                lastExpected = expected;
                first = scheduler.elapsed();
            }
            return first;
        }
    }

    private final class GroupPort implements Register {
        private final String id;
        private final SimHost node;
        private final Register register;
        private final Attempts attempts = new Attempts();

        GroupPort(String id, SimHost node) {
            this.id = id;
            this.node = node;
            this.register = node.register(key);
        }

        @Override
        public Future<@Nullable Buffer> read() {
            calls++;
            return node.read(key);
        }

        @Override
        public Optional<Buffer> peek() {
            return register.peek();
        }

        @Override
        public boolean mayBeBegunAnew() {
            return node.consensus().mayBeBegunAnew();
        }

        @Override
        public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
            note(expected, next);
            return register.compareAndSet(expected, next);
        }

        @Override
        public Future<Boolean> extend(Buffer expected, Buffer next) {
            note(expected, next);
            return register.extend(expected, next);
        }

        @Override
        public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
            leaderWrites++;
            note(expected, next);
            return node.compareAndSetAsLeader(key, expected, next);
        }

        private void note(@Nullable Buffer expected, Buffer next) {
            calls++;
            Duration since = attempts.since(expected);
            asked.put(next.copy(), new Asked(expected, id, since));
        }
    }

    private final class Port implements Register {
        private final String id;
        private final SimContext context;
        private final Attempts attempts = new Attempts();

        Port(String id, SimContext context) {
            this.id = id;
            this.context = context;
        }

        @Override
        public Future<@Nullable Buffer> read() {
            return call(id, context, readFaults, () -> value, answer -> answer);
        }

        @Override
        public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
            Duration asked = attempts.since(expected);
            return call(id, context, writeFaults, () -> apply(id, expected, next, asked), applied -> false);
        }

        @Override
        public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
            leaderWrites++;
            return compareAndSet(expected, next);
        }
    }

    private boolean apply(String id, @Nullable Buffer expected, Buffer next, Duration asked) {
        if (!Objects.equals(value, expected)) {
            return false;
        }
        value = next.copy();
        writes.add(new Write(scheduler.elapsed(), id, value, asked, life));
        scheduler.note(key + ": write " + writes.size() + " by " + id);
        return true;
    }

    private <T extends @Nullable Object> Future<T> call(
            String id, SimContext context, Faults faults, Supplier<T> effect, UnaryOperator<T> lie) {
        calls++;
        Promise<T> promise = Promise.promise();
        Fate fate = faults.draw(scheduler.random().nextDouble());
        Duration there = fate == Fate.LATE_REQUEST ? late(faults) : network.delay();
        Duration back = fate == Fate.LATE_ANSWER ? late(faults) : network.delay();
        if (down || !network.hasQuorum(id)) {
            if (scheduler.chance(0.5)) {
                fail(context, promise, "no quorum");
            }
            return promise.future();
        }
        if (fate == Fate.FAILED_REQUEST) {
            fail(context, promise, "not carried out");
        }
        if (fate == Fate.FAILED_REQUEST || fate == Fate.LOST_REQUEST) {
            return promise.future();
        }
        int present = life;
        // The register carries the call out, whatever has happened to the caller meanwhile.
        scheduler.world().runAfter(there, () -> {
            if (life != present) {
                return;
            }
            T answer = effect.get();
            switch (fate) {
                case LOST_ANSWER -> {}
                case FAILED_ANSWER -> fail(context, promise, "carried out, but the answer is lost");
                case REPEATED ->
                    scheduler.world().runAfter(late(faults), () -> {
                        if (life == present) {
                            T again = effect.get();
                            T told = scheduler.chance(0.5) ? answer : again;
                            context.runAfter(back, () -> promise.complete(told));
                        }
                    });
                case FALSE_ANSWER -> context.runAfter(back, () -> promise.complete(lie.apply(answer)));
                default -> context.runAfter(back, () -> promise.complete(answer));
            }
        });
        return promise.future();
    }

    private Duration late(Faults faults) {
        return scheduler.between(Duration.ZERO, faults.late());
    }

    private void fail(SimContext context, Promise<?> promise, String why) {
        context.runAfter(network.delay(), () -> promise.fail(new IllegalStateException(key + ": " + why)));
    }
}
