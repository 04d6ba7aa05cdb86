package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.Holders;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the waits that can never be granted, and the cycles among them. A pure computation.
 *
 * <p>At first, all waits count as stuck. A lease is <b>pinned</b> while its holder is in a stuck
 * wait. The reduction then removes each wait that is compatible with the pinned leases of its lock,
 * unless a stuck wait is ahead of it in the queue. So a semaphore that another holder can free is
 * no deadlock (Holt 1972, graph reduction).
 */
final class WaitGraph {
    private final Map<LockName, LockView> locks;
    private final Set<GrantId> broken;
    private final Map<LeaseKey, NestedWait> stuck = new LinkedHashMap<>();
    private final Map<LockName, List<NestedWait>> byLock = new HashMap<>();
    private final Map<LockOptions.Held, List<NestedWait>> pinnedBy = new HashMap<>();
    private final Map<LockName, List<Blocked>> blocked = new LinkedHashMap<>();

    /**
     * A wait that is stuck.
     *
     * @param by the leases that block it; empty if only a wait ahead of it does
     * @param waitsFor the waits that pin those leases, or else the first stuck wait in its queue
     * @param holders the text for people about the holder of each of those leases
     */
    record Blocked(
            LeaseRequest request,
            long waitedMillis,
            List<HeldLease> by,
            Set<LeaseKey> waitsFor,
            Map<GrantId, String> holders) {}

    /** @param broken the leases to treat as ended, to predict the effect of breaking them */
    WaitGraph(List<NestedWait> waits, Map<LockName, LockView> locks, Set<GrantId> broken) {
        this.locks = locks;
        this.broken = broken;
        for (NestedWait wait : waits) {
            if (stuck.putIfAbsent(wait.request().key(), wait) == null) {
                byLock.computeIfAbsent(wait.lock(), first -> new ArrayList<>()).add(wait);
                wait.holding()
                        .forEach(held -> pinnedBy.computeIfAbsent(held, first -> new ArrayList<>())
                                .add(wait));
            }
        }
        reduce();
    }

    /**
     * Returns a function that keeps only those leases of a view that the waiters hold, or have just
     * been granted. No others affect a graph, and a lock may have a hundred thousand.
     */
    static UnaryOperator<LockView> narrowingTo(List<NestedWait> waits) {
        Set<LockOptions.Held> named =
                waits.stream().flatMap(wait -> wait.holding().stream()).collect(Collectors.toSet());
        Set<LeaseKey> keys = waits.stream().map(wait -> wait.request().key()).collect(Collectors.toSet());
        return view -> new LockView(
                view.lock(),
                view.mode(),
                view.limit(),
                view.newestToken(),
                view.holders().stream()
                        .filter(holder -> named.contains(asHeld(holder.lease()))
                                || keys.contains(holder.lease().key()))
                        .toList(),
                view.waiters(),
                view.waiting());
    }

    /** Returns all waits that are stuck, in a cycle or behind one. */
    List<Blocked> blocked() {
        return blocked.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(
                                (Blocked one) -> one.request().key().lock())
                        .thenComparing(one -> one.request().key().leaseId().value()))
                .toList();
    }

    /** Returns each set of waits that all wait for each other, in the order of their locks. */
    List<List<Blocked>> cycles() {
        List<Blocked> all = blocked();
        Map<LeaseKey, Integer> indexes = new HashMap<>();
        all.forEach(one -> indexes.put(one.request().key(), indexes.size()));
        List<BitSet> reach = new ArrayList<>();
        for (Blocked from : all) {
            BitSet next = new BitSet();
            from.waitsFor().stream().map(indexes::get).filter(Objects::nonNull).forEach(next::set);
            reach.add(next);
        }
        for (int via = 0; via < all.size(); via++) {
            for (BitSet from : reach) {
                if (from.get(via)) {
                    from.or(reach.get(via));
                }
            }
        }
        // Two waits that reach themselves and the same set of waits also reach each other.
        Map<BitSet, List<Blocked>> cycles = new LinkedHashMap<>();
        IntStream.range(0, all.size())
                .filter(one -> reach.get(one).get(one))
                .forEach(one -> cycles.computeIfAbsent(reach.get(one), first -> new ArrayList<>())
                        .add(all.get(one)));
        return List.copyOf(cycles.values());
    }

    private void reduce() {
        Map<String, LockName> names = byLock.keySet().stream().collect(Collectors.toMap(LockName::value, name -> name));
        Set<LockName> due = new LinkedHashSet<>(byLock.keySet());
        while (!due.isEmpty()) {
            LockName lock = due.iterator().next();
            due.remove(lock);
            Map<LeaseKey, Blocked> here = blockedAt(Objects.requireNonNull(locks.get(lock)));
            blocked.put(lock, List.copyOf(here.values()));
            for (NestedWait wait : byLock.getOrDefault(lock, List.of())) {
                if (!here.containsKey(wait.request().key())
                        && stuck.remove(wait.request().key()) != null) {
                    wait.holding().stream()
                            .map(held -> names.get(held.lock()))
                            .filter(Objects::nonNull)
                            .forEach(due::add);
                }
            }
        }
    }

    private Map<LeaseKey, Blocked> blockedAt(LockView lock) {
        List<HeldLease> held =
                lock.holders().stream().map(LockView.Holder::lease).toList();
        List<HeldLease> pinned = Holders.of(held.stream()
                .filter(lease -> waitsPinning(lease).findAny().isPresent())
                .toList());
        Set<LeaseKey> pinning = pinned.stream().flatMap(this::waitsPinning).collect(Collectors.toSet());
        Map<GrantId, String> holders = pinned.stream().collect(Collectors.toMap(HeldLease::id, this::holderOf));
        Map<LeaseKey, Blocked> found = new LinkedHashMap<>();
        for (LockView.Waiter waiter : lock.waiters()) {
            LeaseRequest request = waiter.request();
            if (found.isEmpty() && !Holders.haveRoomFor(pinned, request)) {
                found.put(request.key(), new Blocked(request, waiter.waitedMillis(), pinned, pinning, holders));
            } else if (!found.isEmpty() && stuck.containsKey(request.key())) {
                found.put(
                        request.key(),
                        new Blocked(
                                request,
                                waiter.waitedMillis(),
                                List.of(),
                                Set.of(found.keySet().iterator().next()),
                                Map.of()));
            }
        }
        // The view shows only the head of a long queue, so check the known waits too. A wait that
        // is among the holders is not blocked: its grant is in flight.
        Set<LeaseKey> granted = held.stream().map(HeldLease::key).collect(Collectors.toSet());
        for (NestedWait wait : byLock.getOrDefault(lock.lock(), List.of())) {
            if (!granted.contains(wait.request().key()) && !Holders.haveRoomFor(pinned, wait.request())) {
                found.put(
                        wait.request().key(),
                        new Blocked(wait.request(), wait.waitedMillis(), pinned, pinning, holders));
            }
        }
        return found;
    }

    /** The stuck waits that pin a lease. A wait can pin only leases of its own subject. */
    private Stream<LeaseKey> waitsPinning(HeldLease lease) {
        return lease.isInMinimumHold() || broken.contains(lease.id())
                ? Stream.empty()
                : pinnedBy.getOrDefault(asHeld(lease), List.of()).stream()
                        .map(NestedWait::request)
                        .filter(request ->
                                request.subject().equals(lease.request().subject()))
                        .map(LeaseRequest::key)
                        .filter(stuck::containsKey);
    }

    private String holderOf(HeldLease lease) {
        // Prefer the holder text of the wait, to which a blocking acquire adds its thread.
        String own = lease.request().holder();
        return waitsPinning(lease)
                .map(key -> Objects.requireNonNull(stuck.get(key)).request().holder())
                .filter(text -> text.startsWith(own))
                .findFirst()
                .orElse(own);
    }

    private static LockOptions.Held asHeld(HeldLease lease) {
        return new LockOptions.Held(lease.key().lock().value(), lease.token().value());
    }
}
