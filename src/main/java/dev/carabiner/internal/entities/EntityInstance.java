package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import dev.carabiner.internal.base.timing.UserCode;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One key at its host, from its first message to its close. It takes one step at a time: load, handle a
 * message, close. Owned by the host's context.
 */
final class EntityInstance {
    private static final System.Logger LOG = System.getLogger(EntityInstance.class.getName());

    private final HostedPartition partition;
    private final InstancePool pool;
    private final String key;
    /** Null while it is empty, as most are. */
    private @Nullable Deque<EntityMessage> mailbox;

    private @Nullable Entity entity;
    private @Nullable EntityMessage handling;
    private boolean hasRoom;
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
        if (!busy && entity != null) {
            beginStep();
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
            beginStep();
            pool.ports.context().accept(this::step);
        }
    }

    void gotRoom() {
        hasRoom = true;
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

    private void taken(Deque<EntityMessage> from, int messages) {
        mailbox = from.isEmpty() ? null : from;
        pool.taken(this, messages, from.size());
    }

    private void beginStep() {
        busy = true;
        pool.busy(this);
        partition.busy(this);
    }

    private void step() {
        partition.checkLease();
        Entity loaded = entity;
        Deque<EntityMessage> waiting = mailbox;
        if (loaded != null && (evicted || partition.isEnding())) {
            close(loaded);
        } else if (loaded != null && waiting != null) {
            EntityMessage next = waiting.remove();
            taken(waiting, 1);
            handle(loaded, next);
        } else if (waiting != null && hasRoom) {
            load();
        } else {
            rest();
        }
    }

    private void rest() {
        busy = false;
        partition.rests(this);
        if (entity != null) {
            pool.idle(this);
        } else if (mailbox != null) {
            pool.askForRoom(this);
        } else {
            leaveRoom();
            partition.remove(key);
        }
        partition.stepEnded(this);
    }

    private void endStep() {
        if (mailbox == null && !partition.isEnding()) {
            rest();
        } else {
            pool.ports.context().accept(this::step);
            partition.stepEnded(this);
        }
    }

    private void load() {
        Future<Entity> loading =
                UserCode.call("the factory", () -> pool.ports.factory().apply(key, partition.lease));
        after(loading, () -> {
            entity = loading.result();
            if (entity == null) {
                Object cause = loading.failed() ? loading.cause() : "the factory gave null (expected: an Entity)";
                failWaiting(all -> true, EntityMessage.Failure.REFUSED, "the entity did not load: " + cause);
            }
            endStep();
        });
    }

    private void handle(Entity loaded, EntityMessage message) {
        if (pool.ports.ticker().nanoTime() - message.deadlineNanos() >= 0) {
            message.fail(EntityMessage.Failure.REFUSED, InstancePool.EXPIRED);
            endStep();
            return;
        }
        handling = message;
        Future<?> outcome = message.deliverTo(loaded);
        after(outcome, () -> {
            partition.checkLease();
            if (handling != null) {
                handling = null;
                message.answer(outcome);
            }
            endStep();
        });
    }

    private void close(Entity loaded) {
        Future<Object> closing = UserCode.call("close", loaded::close);
        after(closing, () -> {
            if (closing.failed()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "an entity did not close, in partition " + partition.lease.lock(),
                        closing.cause());
            }
            entity = null;
            evicted = false;
            leaveRoom();
            endStep();
        });
    }

    private void leaveRoom() {
        boolean had = hasRoom;
        hasRoom = false;
        pool.left(this, had ? 1 : 0);
    }

    private void after(Future<?> call, Runnable next) {
        if (call.isComplete()) {
            next.run();
        } else {
            call.onComplete(done -> pool.ports.context().accept(next));
        }
    }
}
