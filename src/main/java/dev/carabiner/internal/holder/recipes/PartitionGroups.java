package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Leader;
import dev.carabiner.LockOptions;
import dev.carabiner.Participant;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.Registration;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope;
import dev.carabiner.internal.holder.scope.CallerScopes;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.protocol.PartitionLocks;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The partition groups that the callers of one holder have joined. Usable from any context. */
public final class PartitionGroups {
    private final HolderContext context;
    private final LockLink link;
    private final ScopedLocks locks;
    private final LeaderWatches watches;

    // Owned by the holder's context.
    private final CallerScopes scopes;
    private final Set<Participation> open = new LinkedHashSet<>();
    private boolean closed;

    public PartitionGroups(
            HolderContext context, LockLink link, ScopedLocks locks, LeaderWatches watches, CallerScopes scopes) {
        this.context = context;
        this.link = link;
        this.locks = locks;
        this.watches = watches;
        this.scopes = scopes;
    }

    /** Makes the caller a participant of a group, until it closes the result or is gone. */
    public Partitions join(PartitionLocks names, LockOptions options, PartitionHandler handler) {
        Joined joined = new Joined(
                names,
                LockOptions.defaults().withTtl(options.ttl()).heldBy(options.holder()),
                Objects.requireNonNull(handler, "handler: null (expected: a PartitionHandler)"));
        watches.observe(joined.watch);
        context.run(joined::begin);
        return joined;
    }

    /** Leaves all groups, and joins no more. Used on the holder's context. */
    public Future<Void> close() {
        closed = true;
        open.forEach(Participation::close);
        return Future.join(open.stream().map(Participation::closed).toList()).mapEmpty();
    }

    /** Lists the locks with this prefix that are held or waited for. Completes on any thread. */
    public Future<List<String>> heldNames(String prefix) {
        return heldNames(prefix, "", new ArrayList<>());
    }

    private Future<List<String>> heldNames(String prefix, String after, List<String> found) {
        Promise<NamesPage> read = Promise.promise();
        context.run(() -> link.names(prefix, after).onComplete(read));
        return read.future().compose(page -> {
            found.addAll(page.names());
            return page.next()
                    .map(next -> heldNames(prefix, next, found))
                    .orElseGet(() -> Future.succeededFuture(found));
        });
    }

    /** Connects one participant to its caller and to the service. */
    private final class Joined implements Partitions, Participation.Ports {
        private final PartitionLocks names;
        private final LockOptions options;
        private final Optional<HolderContext.CallingVerticle> caller = context.verticle();
        private final HeldPartitions runs;
        private final Participation participation;
        private final LeaderWatch watch;

        // Written on the holder's context only.
        private final Set<Consumer<List<Participant>>> observers = new LinkedHashSet<>();
        private volatile List<Participant> participants = List.of();

        Joined(PartitionLocks names, LockOptions options, PartitionHandler handler) {
            this.names = names;
            this.options = options;
            this.runs = new HeldPartitions(
                    context, new HandlerCalls(context, context::nanoTime, PartitionGroups.this), handler);
            this.participation = new Participation(context, names, options.ttl(), runs, this);
            this.watch = new LeaderWatch(context, link, names.group(), LeaderWatch.Kind.GROUP, this::onGroupChanged);
        }

        private void begin() {
            open.add(participation);
            Runnable unregister = scopes.of(caller).onClose(participation::close);
            participation.closed().onComplete(over -> {
                unregister.run();
                watch.end();
                open.remove(participation);
            });
            if (closed) {
                participation.close();
            } else {
                participation.wake();
            }
        }

        private void onGroupChanged(List<Leader> holders) {
            participants = holders.stream()
                    .map(holder -> new Participant(holder.text(), holder.term()))
                    .toList();
            participation.regrouped(participants);
            observers.forEach(this::notifyObserver);
        }

        private void notifyObserver(Consumer<List<Participant>> observer) {
            if (!participants.isEmpty()) {
                observer.accept(participants);
            }
        }

        @Override
        public Future<HolderLease> takePlace() {
            return locks.request(
                            names.group(),
                            options.permits(1, PartitionLocks.LIMIT_BASE + names.count()),
                            CallerScope.Use.VERTICLE,
                            caller)
                    .outcome();
        }

        @Override
        public Future<HolderLease> take(int partition) {
            return locks.request(names.partition(partition), options, CallerScope.Use.WORK, caller)
                    .outcome();
        }

        @Override
        public Future<List<String>> heldNames() {
            return PartitionGroups.this.heldNames(names.prefix());
        }

        @Override
        public void readGroup() {
            watch.refresh();
        }

        @Override
        public Future<Void> ready() {
            Promise<Void> promise = context.promise();
            context.run(() -> participation.ready().onComplete(promise), () -> promise.fail(ServiceErrors.closed()));
            return promise.future();
        }

        @Override
        public Set<Integer> running() {
            return runs.running();
        }

        @Override
        public List<Participant> participants() {
            return participants;
        }

        @Override
        public Registration onChange(Handler<List<Participant>> handler) {
            AtomicBoolean cancelled = new AtomicBoolean();
            Consumer<List<Participant>> observer = context.here(now -> {
                if (!cancelled.get()) {
                    handler.handle(now);
                }
            });
            Optional<HolderContext.CallingVerticle> observing = context.verticle();
            Promise<Void> ended = Promise.promise();
            context.run(() -> {
                observers.add(observer);
                Runnable unregister = scopes.of(observing).onClose(ended::tryComplete);
                participation.closed().onComplete(over -> ended.tryComplete());
                ended.future().onComplete(over -> {
                    unregister.run();
                    observers.remove(observer);
                });
                notifyObserver(observer);
            });
            return () -> {
                cancelled.set(true);
                context.run(ended::tryComplete);
            };
        }

        @Override
        public Future<Void> close() {
            Promise<Void> promise = context.promise();
            // Entities use Carabiner's own handler, which never waits for this close().
            Runnable watchCalls = names.isOfEntities() ? () -> {} : runs.calls().watchClose(promise::tryComplete);
            context.run(
                    () -> {
                        watchCalls.run();
                        participation.close();
                        participation.closed().onComplete(over -> promise.tryComplete());
                    },
                    promise::complete);
            return promise.future();
        }
    }
}
