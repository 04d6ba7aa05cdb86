package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.ports.ClusterId;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Follows the register with the id of the cluster. The first member that finds it empty writes it.
 * The id of the group would not do, because {@code --begin-anew} changes that one.
 *
 * <p>Used on the coordination context, except for {@link #known}.
 */
final class ClusterIdRegister implements ConsensusListener {
    static final String NAME = "id";

    private static final Logger LOG = System.getLogger(ClusterIdRegister.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    private final Register register;
    private final Supplier<Optional<Generation>> generation;
    private final Timers timers;
    private final Promise<Void> firstRead = Promise.promise();

    private volatile Known known = new Known(Optional.empty(), Optional.empty(), false);

    /** The generation, and not only the group: a later one may come from restored directories. */
    private Optional<Generation> readIn = Optional.empty();

    private Future<Void> reading = Future.succeededFuture();
    private long groupsLeft;
    private boolean closed;

    /** @param isConfirmed whether this member has stayed in its group since it read {@code current} */
    record Known(Optional<String> current, Optional<String> former, boolean isConfirmed) {}

    /** @param generation returns the present one of this member */
    ClusterIdRegister(Register register, Supplier<Optional<Generation>> generation, Timers timers) {
        this.register = register;
        this.generation = generation;
        this.timers = timers;
    }

    /** Reads the id now, and in each later generation. Completes after the first success. */
    Future<Void> follow() {
        check();
        return firstRead.future();
    }

    Known known() {
        return known;
    }

    /** See {@link ClusterId#confirm}. */
    Future<Void> confirm() {
        return generation
                .get()
                .map(present -> new Deadlines(timers).within(CONFIRM_TIMEOUT, "read of the cluster id", read(present)))
                .orElseGet(() -> Future.failedFuture("this member is in no group"));
    }

    /** The next group may have other registers, or continue these. */
    @Override
    public void onLeave(String member, Generation left) {
        groupsLeft++;
        readIn = Optional.empty();
        known = new Known(known.current(), known.former(), false);
    }

    void close() {
        closed = true;
    }

    private void check() {
        if (!closed) {
            timers.within(CHECK_INTERVAL, this::check);
            var _ = generation.get().map(this::read); // After a failure, the next check reads again.
        }
    }

    /** Reads the id, unless it was read in this generation. Callers share one read. */
    private Future<Void> read(Generation present) {
        if (reading.isComplete() && !readIn.equals(Optional.of(present))) {
            long leftBefore = groupsLeft;
            reading = readOrCreate()
                    .compose(id -> groupsLeft == leftBefore
                            ? adopt(id, present)
                            : Future.failedFuture("this member has left its group"));
        }
        return reading;
    }

    private Future<String> readOrCreate() {
        return register.read().compose(found -> {
            if (found != null) {
                return Future.succeededFuture(found.toString());
            }
            String id = UUID.randomUUID().toString();
            return register.compareAndSet(null, Buffer.buffer(id))
                    .compose(written -> written ? Future.succeededFuture(id) : readOrCreate());
        });
    }

    private Future<Void> adopt(String id, Generation present) {
        Optional<String> replaced = known.current().filter(before -> !before.equals(id));
        readIn = Optional.of(present);
        known = new Known(Optional.of(id), replaced.or(known::former), true);
        replaced.ifPresent(before -> LOG.log(
                Level.INFO,
                "registers: the cluster id is now {0} instead of {1}; this member closes its WebSockets",
                id,
                before));
        firstRead.tryComplete();
        return Future.succeededFuture();
    }
}
