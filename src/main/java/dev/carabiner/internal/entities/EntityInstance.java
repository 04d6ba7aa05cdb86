package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import dev.carabiner.Lease;
import dev.carabiner.internal.base.timing.UserCode;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One key at its host, from its first message to its close. It takes one step at a time: load, handle a
 * message, run a timer, close. Owned by the host's context.
 */
final class EntityInstance {

    private final HostedPartition partition;
    private final InstancePool pool;
    private final String key;
    /** Null while it is empty, as most are. */
    private @Nullable Deque<Mail> mailbox;

    private @Nullable Entity entity;
    private @Nullable InstanceScope scope;
    private @Nullable EntityMessage handling;
    private @Nullable Step step;
    private InstanceLimit.Room room = InstanceLimit.Room.NONE;

    /** The greatest depth of a message since the instance was idle. Each step inherits it. */
    private int depth;

    private boolean evicted;

    /** Whether a handler or timer has run. An instance that ends during its load still gets one. */
    private boolean hasRun;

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
        if (!busy && entity != null && !mustClose()) {
            becomeBusy();
            handle(entity, message);
            return;
        }
        if (pool.admits(this, message)) {
            enqueue(message);
        }
        wake();
    }

    void timerIsDue(InstanceScope.Task task) {
        pool.added(this);
        enqueue(task);
        wake();
    }

    int mailboxSize() {
        return mailbox == null ? 0 : mailbox.size();
    }

    String key() {
        return key;
    }

    Lease lease() {
        return partition.lease;
    }

    EntityHost.Ports ports() {
        return pool.ports;
    }

    /** Runs the next step as a separate task, so user code never runs in the middle of a change. */
    void wake() {
        if (!busy) {
            becomeBusy();
            pool.ports.context().accept(this::next);
        }
    }

    void gotRoom(InstanceLimit.Room given) {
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
            takeOut(EntityMessage.class, which).forEach(message -> message.fail(how, why));
            wake();
        }
    }

    /** Fails the current message at once, because the sender's later messages wait for it. */
    void leaseLost() {
        EntityMessage message = handling;
        handling = null;
        if (message != null) {
            message.fail(EntityMessage.Failure.UNKNOWN, "the lease was lost while the message was handled");
        }
    }

    Optional<Step> step() {
        return Optional.ofNullable(step);
    }

    String describe() {
        return partition.lease.lock() + ", key \"" + BadRequests.printable(key) + '"';
    }

    void warn(String what, @Nullable Throwable cause) {
        pool.log.warn(what + ", in partition {}", describe(), cause);
    }

    private void enqueue(Mail mail) {
        mailbox = mailbox == null ? new ArrayDeque<>(2) : mailbox;
        mailbox.add(mail);
    }

    private <T extends Mail> List<T> takeOut(Class<T> kind, Predicate<T> which) {
        Deque<Mail> waiting = mailbox;
        if (waiting == null) {
            return List.of();
        }
        Predicate<Mail> matches = mail -> kind.isInstance(mail) && which.test(kind.cast(mail));
        List<T> found = waiting.stream().filter(matches).map(kind::cast).toList();
        waiting.removeIf(matches);
        taken(waiting, found.size());
        return found;
    }

    private void taken(Deque<Mail> from, int count) {
        mailbox = from.isEmpty() ? null : from;
        pool.taken(this, count, from.size());
    }

    private void becomeBusy() {
        busy = true;
        pool.rooms.busy(this);
    }

    /** Whether the loaded instance is to be closed before its next step. */
    private boolean mustClose() {
        return evicted
                || partition.isEnding()
                || (mailbox == null && room == InstanceLimit.Room.LENT)
                || (scope != null && scope.isEnding() && (hasRun || mailbox == null))
                || livesOnlyForTimers();
    }

    /** Timers do not keep an idle instance alive. */
    private boolean livesOnlyForTimers() {
        return mailbox != null
                && mailbox.peek() instanceof InstanceScope.Task
                && pool.isIdleForLong(this)
                && mailbox.stream().noneMatch(EntityMessage.class::isInstance);
    }

    private void next() {
        partition.checkLease();
        Entity loaded = entity;
        Deque<Mail> waiting = mailbox;
        if (loaded != null && mustClose()) {
            close(loaded);
        } else if (loaded != null && waiting != null) {
            Mail first = waiting.remove();
            taken(waiting, 1);
            if (first instanceof EntityMessage message) {
                handle(loaded, message);
            } else {
                runTimer((InstanceScope.Task) first);
            }
        } else if (waiting != null && room != InstanceLimit.Room.NONE) {
            load(waiting.element());
        } else {
            rest();
        }
    }

    private void rest() {
        busy = false;
        if (entity != null) {
            // In a stopping partition, the close step inherits the depth. If that step calls
            // entities, Admission then opens the partition only to calls as deep as those.
            depth = partition.isStopping() ? depth : 0;
            pool.rooms.idle(this);
        } else if (mailbox != null) {
            pool.rooms.ask(this, depth);
        } else {
            leaveRoom();
            partition.remove(key);
        }
    }

    private void goOn() {
        if (mailbox == null && !mustClose()) {
            rest();
        } else {
            pool.ports.context().accept(this::next);
        }
    }

    private void load(Mail first) {
        InstanceScope begun = new InstanceScope(this);
        scope = begun;
        hasRun = false;
        Supplier<Future<Entity>> factory =
                () -> UserCode.call("the factory", () -> pool.ports.factory().apply(begun));
        Supplier<Future<Entity>> code = first instanceof EntityMessage cause ? () -> cause.load(factory) : factory;
        takeStep(Step.Kind.LOAD, code, loading -> {
            entity = loading.result();
            if (entity == null) {
                endScope();
                failLoad(loading);
            }
        });
    }

    private void failLoad(Future<Entity> loading) {
        if (EntityFailures.isRefusal(loading.cause())) {
            takeOut(EntityMessage.class, all -> true).forEach(message -> message.respond(loading));
        } else {
            Object cause = loading.failed() ? loading.cause() : "the factory gave null (expected: an Entity)";
            warn("an entity did not load", loading.cause());
            failWaiting(all -> true, EntityMessage.Failure.REFUSED, EntityFailures.NOT_LOADED + ": " + cause);
        }
    }

    private void handle(Entity loaded, EntityMessage message) {
        if (pool.ports.ticker().nanoTime() - message.deadlineNanos() >= 0) {
            message.fail(EntityMessage.Failure.REFUSED, InstancePool.EXPIRED);
            goOn();
            return;
        }
        handling = message;
        hasRun = true;
        takeStep(Step.Kind.HANDLE, () -> message.deliverTo(loaded), outcome -> {
            warnIfFailed("an entity failed to handle a message", outcome);
            partition.checkLease();
            if (handling != null) {
                handling = null;
                message.respond(outcome);
            }
        });
    }

    private void runTimer(InstanceScope.Task task) {
        if (task.take()) {
            hasRun = true;
            takeStep(Step.Kind.TIMER, task::run, outcome -> warnIfFailed("the timer of an entity failed", outcome));
        } else {
            goOn();
        }
    }

    private void close(Entity loaded) {
        endScope();
        takeStep(Step.Kind.CLOSE, () -> UserCode.<Object>call("close", loaded::close), closing -> {
            warnIfFailed("an entity did not close", closing);
            if (partition.isEnding()) {
                pool.closedForStopNanos = pool.ports.ticker().nanoTime();
            }
            entity = null;
            evicted = false;
            leaveRoom();
        });
    }

    private void endScope() {
        Objects.requireNonNull(scope).close();
        scope = null;
        List<InstanceScope.Task> _ = takeOut(InstanceScope.Task.class, all -> true);
    }

    private void leaveRoom() {
        InstanceLimit.Room had = room;
        room = InstanceLimit.Room.NONE;
        pool.rooms.left(this, had);
    }

    private void warnIfFailed(String what, Future<?> step) {
        if (outcomeOf(step) == EntityObserver.Outcome.FAILED) {
            warn(what, step.cause());
        }
    }

    private static EntityObserver.Outcome outcomeOf(Future<?> step) {
        if (step.succeeded()) {
            return EntityObserver.Outcome.OK;
        }
        return EntityFailures.isRefusal(step.cause()) ? EntityObserver.Outcome.REFUSED : EntityObserver.Outcome.FAILED;
    }

    /** Runs code of the entity, passes on its outcome, and goes on with the next step. */
    private <T> void takeStep(Step.Kind kind, Supplier<Future<T>> code, Consumer<Future<T>> then) {
        Step begun = new Step(kind, depth, pool.ports.ticker().nanoTime(), pool.rooms);
        step = begun;
        Future<T> outcome = pool.steps.begin(begun, this, code);
        Runnable end = () -> {
            long now = pool.ports.ticker().nanoTime();
            idleSinceNanos = kind == Step.Kind.TIMER ? idleSinceNanos : now;
            step = null;
            begun.end();
            pool.steps.end(begun);
            pool.ports.observer().stepEnded(kind, outcomeOf(outcome), now - begun.beganNanos);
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
