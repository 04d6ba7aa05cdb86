package dev.carabiner.internal.operations;

import dev.carabiner.Leader;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.lock.coordinator.Watches;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockEvents;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.protocol.ServedRequests;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The link from a holder inside a member to that member's coordinator. Call it on the coordination
 * context, where its futures also complete. Until the member has joined, each call fails with
 * {@code unavailable}.
 */
public final class CoordinatorLink implements LockLink {
    private final Principal principal;
    private final LockBounds bounds;
    private final Supplier<String> progress;
    private final Optional<Observer> observer;
    private final RequestIds ids = new RequestIds();
    private final Watches.Watcher watcher = (event, data) -> {
        if (LockEvents.changesHolders(data)) {
            this.listener.changed(data.getString("lock"));
        }
    };

    private volatile Listener listener = (leaseId, token, how, reason) -> {};
    private volatile Optional<Joined> joined = Optional.empty();

    // Owned by the coordination context, once the member has joined.
    private long servedNanos;

    /** Times, counts and logs calls. */
    public interface Observer {
        <T> Future<T> observe(RequestId request, String op, Supplier<Future<T>> work);
    }

    private record Joined(LockMember member, LockOperations operations, LockListing listing, SessionLeases leases) {}

    /**
     * @param progress describes, for error messages, what the joining member waits for
     * @param observer if empty, calls get no request id and are not counted
     */
    public CoordinatorLink(
            Principal principal, LockBounds bounds, Supplier<String> progress, Optional<Observer> observer) {
        this.principal = principal;
        this.bounds = bounds;
        this.progress = progress;
        this.observer = observer;
    }

    /** Begins to serve calls, because the member has joined. May be called from any context. */
    public void joined(LockMember member, SharedRing ring) {
        LockOperations operations = new LockOperations(member, ring);
        servedNanos = member.ticker().nanoTime();
        joined = Optional.of(new Joined(
                member,
                operations,
                new LockListing(member, operations),
                new SessionLeases(member, operations, this::onLost)));
    }

    @Override
    public String subject() {
        return principal.subject();
    }

    @Override
    public Future<Grant> acquire(LeaseRequest request, long waitMillis, List<LockOptions.Held> holding) {
        return call(Op.LOCK_ACQUIRE, services -> {
            bounds.check(request, waitMillis);
            return services.leases().acquire(request, waitMillis, false, holding);
        });
    }

    @Override
    public Future<Long> renew(LeaseKey key, FencingToken token, Duration timeout) {
        return call(
                Op.LOCK_RENEW,
                services -> renew(
                        services,
                        new RenewArgs(key.lock(), key.leaseId(), Optional.of(token), Optional.empty(), timeout)));
    }

    @Override
    public int bulkBytes() {
        return Integer.MAX_VALUE;
    }

    @Override
    public Future<RenewedAll> renewAll(List<GrantId> grants, Duration timeout) {
        RenewAllArgs args = new RenewAllArgs(
                grants.stream().map(grant -> lease(grant.key(), grant.token())).toList(), timeout);
        return call(
                Op.LOCK_RENEW_ALL, services -> services.leases().renewAll(args, principal, lock -> Optional.empty()));
    }

    @Override
    public Future<Long> renewFor(LeaseKey key, FencingToken token, long ttlMillis) {
        return call(
                Op.LOCK_RENEW,
                services -> renew(
                        services,
                        new RenewArgs(
                                key.lock(), key.leaseId(), Optional.of(token), Optional.of(bounds.ttl(ttlMillis)))));
    }

    private Future<Long> renew(Joined services, RenewArgs args) {
        return services.leases()
                .renew(args, principal)
                .map(renewed -> renewed.ttl().toMillis());
    }

    @Override
    public Future<Void> release(LeaseKey key, FencingToken token) {
        ReleaseArgs args = new ReleaseArgs(lease(key, token), Duration.ZERO);
        return call(Op.LOCK_RELEASE, services -> services.leases().release(args, principal))
                .mapEmpty();
    }

    @Override
    public Future<Void> releaseAfter(LeaseKey key, FencingToken token, long afterMillis) {
        return call(
                        Op.LOCK_RELEASE,
                        services -> services.leases()
                                .release(new ReleaseArgs(lease(key, token), bounds.after(afterMillis)), principal))
                .mapEmpty();
    }

    @Override
    public Future<Void> checkHold(LeaseKey unused, long millis) {
        return LockBounds.checkHold(millis, bounds.ttlMax().toMillis());
    }

    @Override
    public Future<Void> downgrade(LeaseKey key, FencingToken token) {
        return call(Op.LOCK_DOWNGRADE, services -> services.operations().downgrade(lease(key, token), principal))
                .mapEmpty();
    }

    private static LeaseArgs lease(LeaseKey key, FencingToken token) {
        return new LeaseArgs(key.lock(), key.leaseId(), Optional.of(token));
    }

    @Override
    public Future<Void> cancel(LeaseKey key) {
        LeaseArgs args = new LeaseArgs(key.lock(), key.leaseId(), Optional.empty());
        return call(Op.LOCK_CANCEL, services -> services.leases().cancel(args, principal))
                .mapEmpty();
    }

    @Override
    public Future<List<Leader>> holders(String lock) {
        return call(Op.LOCK_GET, services -> holders(services, lock));
    }

    @Override
    public Future<List<Leader>> watch(String lock) {
        return call(Op.WATCH_START, services -> {
            services.member().watches().start(watcher, new Topic.Lock(AcquireArgs.lock(lock)));
            return holders(services, lock);
        });
    }

    @Override
    public Future<NamesPage> names(String prefix, String after) {
        ListArgs args = new ListArgs(prefix, "", Optional.of(after), ListArgs.MAX_COUNT);
        return call(Op.LOCK_NAMES, services -> services.listing().names(args, this));
    }

    @Override
    public void unwatch(String lock) {
        Future<Void> _ = call(Op.WATCH_STOP, services -> {
            services.member().watches().stop(watcher, new Topic.Lock(AcquireArgs.lock(lock)));
            return Future.succeededFuture();
        });
    }

    @Override
    public OptionalLong servedNanos() {
        return joined.isPresent() ? OptionalLong.of(servedNanos) : OptionalLong.empty();
    }

    @Override
    public void listen(Listener newListener) {
        listener = newListener;
    }

    private Future<List<Leader>> holders(Joined services, String lock) {
        return services.operations()
                .snapshot(AcquireArgs.lock(lock))
                .map(snapshot -> snapshot.view().holders().stream()
                        .map(LockView.Holder::lease)
                        .filter(lease -> !lease.isInMinimumHold())
                        .map(lease -> new Leader(
                                lease.request().holder(), lease.token().value()))
                        .toList());
    }

    private <T> Future<T> call(Op op, Function<Joined, Future<T>> work) {
        if (observer.isEmpty()) {
            return serve(op, work);
        }
        RequestId id = ids.next();
        return observer.get()
                .observe(
                        id,
                        op.label(),
                        () -> serve(
                                op, services -> services.member().request().during(id, () -> work.apply(services))));
    }

    private <T> Future<T> serve(Op op, Function<Joined, Future<T>> work) {
        try {
            Joined services = joined.orElseThrow(
                    () -> LockFailures.unavailable("this member has not joined yet: " + progress.get()));
            return work.apply(services).onComplete((result, failure) -> {
                if (ServedRequests.includes(op.label(), failure)
                        && !(result instanceof RenewedAll all && all.isUnavailable())) {
                    servedNanos = services.member().ticker().nanoTime();
                }
            });
        } catch (OperationFailure refused) {
            return Future.failedFuture(refused);
        }
    }

    private void onLost(Push.LeaseLost push) {
        Lease.Loss how = switch (push.loss()) {
            case EXPIRED -> Lease.Loss.EXPIRED;
            case BROKEN -> Lease.Loss.BROKEN;
            case RELEASED -> Lease.Loss.GONE;
        };
        listener.lost(push.key().leaseId().value(), push.token().value(), how, push.reason());
    }
}
