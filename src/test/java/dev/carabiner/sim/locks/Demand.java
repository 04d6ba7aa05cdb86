package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.values.LeaseKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an application asked of a production holder, the calls that the holder made for it, and the
 * work that ran under its leases. Times are true times, in nanoseconds.
 */
public final class Demand {
    /** How long work may go on after its verticle is gone or its locks close, as documented. */
    static final Duration WORK_BOUND = Duration.ofSeconds(10);

    public final String name;
    public final Kind kind;
    final Origin origin;
    final long askedNanos;

    // Owned by the simulation, which has one thread.
    public final List<Call> calls = new ArrayList<>();
    /** When the application cancelled the request, or closed the singleton. */
    public long cancelledNanos = NEVER;

    /** The names of a set, as the application wrote them; empty if it asked for one lock. */
    public List<String> names = List.of();

    /** The wait and the minimum hold that the application asked for. */
    public LockOptions options = LockOptions.defaults();

    /** When the application heard that it has no lease to work under. */
    public long emptyHandedNanos = NEVER;

    /** The code with which the holder refused it, before any work began. */
    public Optional<String> refusal = Optional.empty();

    /** When the listener of a set's {@code lost()} ran. */
    public long toldNanos = NEVER;

    /** The message with which it failed, also after its work, and when. */
    public String failure = "";

    public long failedNanos = NEVER;

    final List<Work> works = new ArrayList<>();
    private final Map<LeaseKey, Long> reportedLost = new HashMap<>();

    /** The call of the application. */
    public enum Kind {
        WITH_LOCK,
        SINGLETON,
        /** A campaign, or an acquire with {@code endingWithVerticle}. */
        WITH_VERTICLE,
        ACQUIRE,
        GET_LOCK;

        /** Whether the library sees the work begin and end. */
        boolean showsItsWork() {
            return this == WITH_LOCK || this == SINGLETON;
        }
    }

    /** A verticle, or the code of one process outside verticles. */
    public static final class Origin {
        final HolderLife life;
        final List<Demand> demands = new ArrayList<>();

        /** When {@code stop()} ended, or {@code start()} failed. */
        public long goneNanos = NEVER;

        public Origin(HolderLife life) {
            this.life = life;
        }
    }

    Demand(String name, Kind kind, Origin origin, long askedNanos) {
        this.askedNanos = askedNanos;
        this.name = name;
        this.kind = kind;
        this.origin = origin;
        origin.demands.add(this);
    }

    /** Notes that work begins under the grant of this lock with this token. */
    public Work work(String lock, long token, long nowNanos) {
        Call grant = grants().filter(call -> call.key.lock().value().equals(lock)
                        && call.outcome.orElseThrow().token() == token)
                .findFirst()
                .orElseThrow(() -> new AssertionError(this + " got token " + token + " from no member"));
        Work work = new Work(this, grant, nowNanos);
        works.add(work);
        return work;
    }

    /** The acquires of which the holder heard that they were granted. */
    public Stream<Call> grants() {
        return calls.stream().filter(call -> call.kind == Call.Kind.ACQUIRE && call.heard(Outcome.OK));
    }

    /** Notes that the holder has heard from the service that this lease has ended. */
    public void reportedLost(LeaseKey key, long nowNanos) {
        reportedLost.putIfAbsent(key, nowNanos);
    }

    long reportedLostNanos(LeaseKey key) {
        return reportedLost.getOrDefault(key, NEVER);
    }

    public boolean hasWorked() {
        return !works.isEmpty();
    }

    boolean isSet() {
        return !names.isEmpty();
    }

    HolderLife life() {
        return origin.life;
    }

    Stream<Call> calls(LeaseKey key, Call.Kind wanted) {
        return calls.stream().filter(call -> call.kind == wanted && call.key.equals(key));
    }

    /** The releases and cancels of this lease id. */
    Stream<Call> endings(LeaseKey key) {
        return Stream.concat(calls(key, Call.Kind.RELEASE), calls(key, Call.Kind.CANCEL));
    }

    Optional<Work> workUnder(LeaseKey key) {
        return works.stream().filter(work -> work.key().equals(key)).findFirst();
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
