package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the graph with a model that tries every order of grants and releases. */
final class WaitGraphTest {
    private final Map<LockName, LockView> locks = new LinkedHashMap<>();
    private final List<HeldLease> leases = new ArrayList<>();
    private final List<LeaseRequest> queued = new ArrayList<>();
    private final List<NestedWait> nested = new ArrayList<>();
    private int ids;

    @Test
    @Tag("heavy")
    void anyTable_isStuckExactlyWhereTheModelIs_andTheNamedBreaksFreeAll() {
        int deadlocked = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            draw(new Random(seed * 0x9E3779B97F4A7C15L));
            Set<LeaseKey> stuck = neverGranted(Set.of());
            WaitGraph graph = new WaitGraph(nested, locks, Set.of());

            assertThat(graph.blocked().stream().map(wait -> wait.request().key()))
                    .as("seed %d", seed)
                    .isSubsetOf(stuck);
            assertThat(nested)
                    .as("seed %d", seed)
                    .allMatch(wait -> stuck.contains(wait.request().key())
                            == graph.blocked().stream()
                                    .anyMatch(found -> found.request().equals(wait.request())));
            Map<LockName, LockView> narrowed = new LinkedHashMap<>(locks);
            narrowed.replaceAll((lock, view) -> WaitGraph.narrowingTo(nested).apply(view));
            assertThat(new WaitGraph(nested, narrowed, Set.of()).blocked())
                    .as("seed %d", seed)
                    .isEqualTo(graph.blocked());
            assertThat(narrowed.values().stream().flatMap(view -> view.holders().stream()))
                    .allMatch(holder ->
                            nested.stream().anyMatch(wait -> wait.holding().contains(held(holder.lease()))));
            assertThat(graph.cycles().isEmpty()).as("seed %d", seed).isEqualTo(stuck.isEmpty());

            Set<GrantId> broken = new HashSet<>();
            graph.cycles()
                    .forEach(cycle -> Deadlock.of(cycle, some -> new WaitGraph(nested, locks, some))
                            .toBreak()
                            .forEach(lease -> broken.add(lease.id())));
            assertThat(neverGranted(broken))
                    .as("seed %d, after the breaks", seed)
                    .isEmpty();
            deadlocked += stuck.isEmpty() ? 0 : 1;
        }
        assertThat(deadlocked).isBetween(500, 4_500);
    }

    /** Draws two read-write locks and a semaphore. All callers have the same name, as threads of a process do. */
    private void draw(Random random) {
        Stream.of(leases, queued, nested).forEach(List::clear);
        for (int number = 0; number < 3; number++) {
            List<LockView.Holder> holders = new ArrayList<>();
            List<LockView.Waiter> waiters = new ArrayList<>();
            LockName lock = new LockName("lock-" + number);
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                LockMode mode =
                        number == 0 ? LockMode.PERMIT : random.nextBoolean() ? LockMode.SHARED : LockMode.EXCLUSIVE;
                LeaseRequest request = new LeaseRequest(
                        new LeaseKey(lock, new LeaseId("id-" + ++ids)),
                        mode,
                        number == 0 ? 1 + random.nextInt(2) : 1,
                        number == 0 ? 2 + random.nextInt(3) : 1,
                        1,
                        "same",
                        "{}",
                        "",
                        number == 0);
                if (waiters.isEmpty()
                        && fits(request, leases.stream().map(HeldLease::request).toList())) {
                    leases.add(new HeldLease(request, new FencingToken(ids), 1, random.nextInt(100), List.of()));
                    holders.add(new LockView.Holder(leases.get(leases.size() - 1), 1, 0));
                } else {
                    queued.add(request);
                    waiters.add(new LockView.Waiter(request, 0));
                }
            }
            locks.put(
                    lock, new LockView(lock, Optional.empty(), 1, FencingToken.NONE, holders, waiters, waiters.size()));
        }
        for (LeaseRequest request : queued) {
            List<LockOptions.Held> holding = leases.stream()
                    .filter(lease -> random.nextInt(
                                    lease.key().lock().equals(request.key().lock()) ? 12 : 3)
                            == 0)
                    .map(WaitGraphTest::held)
                    .toList();
            if (!holding.isEmpty()) {
                nested.add(new NestedWait("m", ++ids, request, holding, 0));
            }
        }
    }

    private static LockOptions.Held held(HeldLease lease) {
        return new LockOptions.Held(lease.key().lock().value(), lease.token().value());
    }

    private static boolean fits(LeaseRequest request, Collection<LeaseRequest> holders) {
        List<LeaseRequest> all = Stream.concat(Stream.of(request), holders.stream())
                .filter(one -> one.key().lock().equals(request.key().lock()))
                .toList();
        int taken = all.stream().mapToInt(LeaseRequest::permits).sum();
        return all.stream().allMatch(one -> one.mode() == LockMode.SHARED || taken <= one.limit());
    }

    private record State(List<LeaseRequest> holding, List<LeaseRequest> waiting) {}

    private Set<LeaseKey> neverGranted(Set<GrantId> broken) {
        Set<LeaseKey> never = queued.stream().map(LeaseRequest::key).collect(Collectors.toCollection(HashSet::new));
        explore(
                new State(
                        leases.stream()
                                .filter(lease -> !broken.contains(lease.id()))
                                .map(HeldLease::request)
                                .toList(),
                        queued),
                new HashSet<>(),
                never);
        return never;
    }

    private void explore(State state, Set<State> seen, Set<LeaseKey> never) {
        if (never.isEmpty() || !seen.add(state)) {
            return;
        }
        Set<LockName> heads = new HashSet<>();
        for (LeaseRequest wait : state.waiting()) {
            if (heads.add(wait.key().lock()) && fits(wait, state.holding())) {
                never.remove(wait.key());
                explore(
                        new State(
                                Stream.concat(state.holding().stream(), Stream.of(wait))
                                        .toList(),
                                without(state.waiting(), wait)),
                        seen,
                        never);
            }
        }
        for (LeaseRequest holder : state.holding()) {
            boolean kept = leases.stream()
                    .filter(lease -> lease.request().equals(holder))
                    .anyMatch(lease -> nested.stream()
                            .anyMatch(wait -> state.waiting().contains(wait.request())
                                    && wait.holding().contains(held(lease))));
            if (!kept) {
                explore(new State(without(state.holding(), holder), state.waiting()), seen, never);
            }
        }
    }

    private static List<LeaseRequest> without(List<LeaseRequest> all, LeaseRequest one) {
        return all.stream().filter(other -> !other.equals(one)).toList();
    }
}
