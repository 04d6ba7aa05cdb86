package dev.carabiner.internal.holder.scope;

import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.Holding;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Leases that were acquired together. Each is renewed separately, and can be lost separately. */
public final class HolderLeaseSet implements LeaseSet, Holding {
    private final HolderContext context;
    private final List<HolderLease> leases;
    private final Map<HolderContext.Caller, Future<Lease.Loss>> lostByCaller = new ConcurrentHashMap<>();

    HolderLeaseSet(HolderContext context, List<HolderLease> leases) {
        this.context = context;
        this.leases = List.copyOf(leases);
    }

    @Override
    public HolderLease get(String name) {
        return leases.stream()
                .filter(lease -> lease.lock().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "name: " + BadRequests.printable(name) + " (expected: one of " + lock() + ")"));
    }

    @Override
    public List<Lease> leases() {
        return List.copyOf(leases);
    }

    public List<HolderLease> holderLeases() {
        return leases;
    }

    @Override
    public String lock() {
        return leases.stream().map(Lease::lock).collect(Collectors.joining(", "));
    }

    @Override
    public boolean isHeld() {
        return leases.stream().allMatch(Lease::isHeld);
    }

    @Override
    public Future<Lease.Loss> lost() {
        // Uses lost() of each lease, because a revoked lease is released only after its listeners.
        return lostByCaller.computeIfAbsent(context.caller(), caller -> first(caller.promise(), Lease::lost));
    }

    @Override
    public Future<Lease.Loss> lostHere() {
        return first(Promise.promise(), HolderLease::lostHere);
    }

    private Future<Lease.Loss> first(Promise<Lease.Loss> first, Function<HolderLease, Future<Lease.Loss>> loss) {
        leases.forEach(lease -> loss.apply(lease).onSuccess(first::tryComplete));
        return first.future();
    }

    @Override
    public void holdAtLeast(Duration duration) {
        leases.forEach(lease -> lease.holdAtLeast(duration));
    }

    @Override
    public Future<Void> release() {
        leases.forEach(HolderLease::markClosed);
        Promise<Void> promise = context.promise();
        context.run(
                () -> releaseHere().onComplete(promise),
                () -> releaseEach(HolderLease::releaseAfterTheEnd).onComplete(promise));
        return promise.future();
    }

    @Override
    public Future<Void> releaseHere() {
        return releaseEach(HolderLease::releaseHere);
    }

    private Future<Void> releaseEach(Function<HolderLease, Future<Void>> how) {
        List<Future<Void>> releases = leases.stream().map(how).toList();
        // A loss matters more to the caller than any other failure.
        return Future.join(releases)
                .<Void>mapEmpty()
                .recover(failure -> releases.stream()
                        .filter(release -> ServiceErrors.is(ErrorCode.LOST, release.cause()))
                        .findFirst()
                        .orElseGet(() -> Future.failedFuture(failure)));
    }

    @Override
    public void close() {
        HolderLease.closeAll(leases, () -> leases.forEach(HolderLease::releaseAndLog));
    }

    @Override
    public String toString() {
        return leases.toString();
    }
}
