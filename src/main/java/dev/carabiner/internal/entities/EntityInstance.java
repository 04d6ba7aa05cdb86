package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import dev.carabiner.internal.base.timing.UserCode;
import dev.carabiner.internal.base.trouble.TroubleLog;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One key at its host, from its first message to its close. It takes one step at a time: load, handle a
 * message, close. Owned by the host's context.
 */
final class EntityInstance {

    private final HostedPartition partition;
    private final InstancePool pool;
    private final String key;
    /** Null while it is empty, as most are. */
    private @Nullable Deque<EntityMessage> mailbox;

    private @Nullable Entity entity;
    private @Nullable EntityMessage handling;
    private @Nullable Step step;
    private Rooms.Room room = Rooms.Room.NONE;

    /** That of the deepest message since the instance was idle. Such a message waits for each step. */
    private int depth;

    private boolean evicted;
    /** Whether a step is in progress, or is about to be taken. */
    private boolean busy;

    long idleSinceNanos;

    EntityInstance(HostedPartition partition, InstancePool pool, String key) {
        this.partition = partition;
        this.pool = pool;
        this.key = key;
    }

    void offer(EntityMessage message) {
        depth = Math.max(depth, Math.min(message.depth(), Step.DEPTH_LIMIT));
        if (!busy && entity != null) {
            becomeBusy();
            handle(entity, message);
            return;
        }
        if (pool.admits(this, message)) {
            mailbox = mailbox == null ? new ArrayDeque<>(2) : mailbox;
            mailbox.add(message);
        }
        wake();
    }

    /** Runs the next step as a separate task, so user code never runs in the middle of a change. */
    void wake() {
        if (!busy) {
            becomeBusy();
            pool.ports.context().accept(this::next);
        }
    }

    void gotRoom(Rooms.Room given) {
        room = given;
        wake();
    }

    void evict() {
        evicted = true;
        wake();
    }

    /** Takes the messages that match out of the mailbox, and fails them. */
    void failWaiting(Predicate<EntityMessage> which, EntityMessage.Failure how, String why) {
        if (mailbox != null) {
            List<EntityMessage> failed = mailbox.stream().filter(which).toList();
            mailbox.removeIf(which);
            taken(mailbox, failed.size());
            failed.forEach(message -> message.fail(how, why));
            wake();
        }
    }

    /** Tells the sender at once, for its later messages wait for this one. */
    void leaseLost() {
        EntityMessage message = handling;
        handling = null;
        if (message != null) {
            message.fail(EntityMessage.Failure.UNKNOWN, "the lease was lost while the message was handled");
        }
    }

    /** Returns the step that is in progress. */
    Optional<Step> step() {
        return Optional.ofNullable(step);
    }

    boolean isHung(long nowNanos) {
        return step != null && nowNanos - step.beganNanos >= TroubleLog.HUNG_TIMEOUT.toNanos();
    }

    void reportHung() {
        if (step != null && step.markReported()) {
            warn("an entity has not finished its " + step.method + " after 30 s", null);
        }
    }

    private void warn(String what, @Nullable Throwable cause) {
        String subject = partition.lease.lock() + ", key \"" + BadRequests.printable(key) + '"';
        pool.log.warn(what + ", in partition {}", subject, cause);
    }

    private void taken(Deque<EntityMessage> from, int messages) {
        mailbox = from.isEmpty() ? null : from;
        pool.taken(this, messages, from.size());
    }

    private void becomeBusy() {
        busy = true;
        pool.rooms.busy(this);
    }

    private void next() {
        partition.checkLease();
        Entity loaded = entity;
        Deque<EntityMessage> waiting = mailbox;
        if (loaded != null && (evicted || partition.isEnding() || (waiting == null && room == Rooms.Room.LENT))) {
            close(loaded);
        } else if (loaded != null && waiting != null) {
            EntityMessage first = waiting.remove();
            taken(waiting, 1);
            handle(loaded, first);
        } else if (waiting != null && room != Rooms.Room.NONE) {
            load();
        } else {
            rest();
        }
    }

    private void rest() {
        busy = false;
        if (entity != null) {
            // The close for a stop keeps the depth, so that its calls admit no shallower ones.
            depth = partition.isStopping() ? depth : 0;
            idleSinceNanos = pool.ports.ticker().nanoTime();
            pool.rooms.idle(this);
        } else if (mailbox != null) {
            pool.rooms.ask(this, depth);
        } else {
            leaveRoom();
            partition.remove(key);
        }
    }

    private void goOn() {
        if (mailbox == null && room != Rooms.Room.LENT && !partition.isEnding()) {
            rest();
        } else {
            pool.ports.context().accept(this::next);
        }
    }

    private void load() {
        Supplier<Future<Entity>> factory =
                () -> UserCode.call("the factory", () -> pool.ports.factory().apply(key, partition.lease));
        takeStep("load", factory, loading -> {
            entity = loading.result();
            if (entity == null) {
                Object cause = loading.failed() ? loading.cause() : "the factory gave null (expected: an Entity)";
                warn("an entity did not load", loading.cause());
                failWaiting(all -> true, EntityMessage.Failure.REFUSED, "the entity did not load: " + cause);
            }
        });
    }

    private void handle(Entity loaded, EntityMessage message) {
        if (pool.ports.ticker().nanoTime() - message.deadlineNanos() >= 0) {
            message.fail(EntityMessage.Failure.REFUSED, InstancePool.EXPIRED);
            goOn();
            return;
        }
        handling = message;
        takeStep("handle", () -> message.deliverTo(loaded), outcome -> {
            if (outcome.failed()) {
                warn("an entity failed to handle a message", outcome.cause());
            }
            partition.checkLease();
            if (handling != null) {
                handling = null;
                message.answer(outcome);
            }
        });
    }

    private void close(Entity loaded) {
        takeStep("close", () -> UserCode.<Object>call("close", loaded::close), closing -> {
            if (closing.failed()) {
                warn("an entity did not close", closing.cause());
            }
            if (partition.isEnding()) {
                pool.closedForStopNanos = pool.ports.ticker().nanoTime();
            }
            entity = null;
            evicted = false;
            leaveRoom();
        });
    }

    private void leaveRoom() {
        Rooms.Room had = room;
        room = Rooms.Room.NONE;
        pool.rooms.left(this, had);
    }

    /** Runs code of the entity, passes on its outcome, and goes on with the next step. */
    private <T> void takeStep(String method, Supplier<Future<T>> code, Consumer<Future<T>> then) {
        Step begun = new Step(method, depth, pool.ports.ticker().nanoTime(), pool.rooms);
        step = begun;
        pool.stepBegan(this);
        Future<T> outcome = pool.ports.steps().run(begun, code);
        Runnable end = () -> {
            step = null;
            begun.end();
            pool.stepEnded(this);
            then.accept(outcome);
            goOn();
        };
        if (outcome.isComplete()) {
            end.run();
        } else {
            outcome.onComplete(done -> pool.ports.context().accept(end));
        }
    }
}
