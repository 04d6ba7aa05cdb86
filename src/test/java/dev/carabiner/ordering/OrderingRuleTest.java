package dev.carabiner.ordering;

import static dev.carabiner.ordering.LeaseOp.ACQUIRE;
import static dev.carabiner.ordering.LeaseOp.CANCEL;
import static dev.carabiner.ordering.LeaseOp.DOWNGRADE;
import static dev.carabiner.ordering.LeaseOp.RELEASE;
import static dev.carabiner.ordering.LeaseOp.RENEW;
import static dev.carabiner.ordering.LeaseOp.RENEW_ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.carabiner.client.ClientQueues;
import dev.carabiner.internal.gateway.ws.SocketQueue;
import dev.carabiner.internal.holder.HolderQueues;
import dev.carabiner.internal.lock.coordinator.RouterQueue;
import dev.carabiner.internal.lock.owner.InboxQueues;
import dev.carabiner.internal.operations.MemberQueues;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The contract of every queue in which an acquire can wait: a renewal or release passes acquires,
 * but never an earlier request for its own lease. See "Flow control" on the page Architecture.
 */
final class OrderingRuleTest {
    private static final LeaseKey X = LeaseOp.key("a", "x");
    private static final LeaseKey Y = LeaseOp.key("b", "y");
    private static final LeaseOp ACQUIRE_X = new LeaseOp(ACQUIRE, X, false);

    private static final LeaseOp CANCEL_X = new LeaseOp(CANCEL, X, false);

    private static final List<LeaseOp> REQUESTS = List.of(
            ACQUIRE_X,
            new LeaseOp(RENEW, X, false),
            new LeaseOp(RENEW, X, true),
            new LeaseOp(RENEW_ALL, List.of(X, Y), true),
            new LeaseOp(RELEASE, X, false),
            new LeaseOp(RELEASE, X, true),
            CANCEL_X,
            new LeaseOp(DOWNGRADE, X, true),
            new LeaseOp(RENEW, Y, false),
            new LeaseOp(RELEASE, Y, true));

    /** Acquires of other leases. Each shares either its lock or its lease id with {@link #X}. */
    private static final List<LeaseOp> CROWD = IntStream.range(0, 12)
            .mapToObj(i -> i % 2 == 0 ? LeaseOp.key("other/" + i, "x") : LeaseOp.key("a", "other" + i))
            .map(key -> new LeaseOp(ACQUIRE, key, false))
            .toList();

    static Stream<Named<CongestedQueue>> queuesOfRequests() {
        return Stream.of(
                named("SendWindow", CongestedQueue.of(ClientQueues::sendWindow)),
                named("SendWindow in JavaScript", ClientQueues.inJavaScript("SendWindow")),
                named("SocketBacklog", SocketQueue.withRate(OptionalInt.empty())),
                named("SocketBacklog beyond the rate limit", SocketQueue.withRate(OptionalInt.of(1))),
                named("RequestPacer", CongestedQueue.of(MemberQueues::requestPacer)),
                named("AcquireBacklog", CongestedQueue.of(MemberQueues::acquireBacklog)),
                named("UnsentCalls", CongestedQueue.of(RouterQueue::drain)),
                named("LaneInbox", CongestedQueue.of(InboxQueues::inbox)),
                named("LaneInbox of a new owner", CongestedQueue.of(InboxQueues::ofANewOwner)),
                named("LaneInbox after a failed batch", CongestedQueue.of(InboxQueues::afterAFailedBatch)));
    }

    static Stream<Named<CongestedQueue>> queuesOfHolders() {
        return Stream.of(
                named("HolderFlow", CongestedQueue.of(HolderQueues::holderFlow)),
                named("RetryQueue", CongestedQueue.of(HolderQueues::retryQueue)),
                named("RetryQueue in JavaScript", ClientQueues.inJavaScript("RetryQueue")));
    }

    /** Tries each request alone, each pair, and each pair behind an acquire. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("queuesOfRequests")
    void requests_inACongestedQueue_followTheRule(CongestedQueue queue) throws Exception {
        List<List<LeaseOp>> sequences = new ArrayList<>();
        for (LeaseOp first : REQUESTS) {
            sequences.add(List.of(first));
            for (LeaseOp second : REQUESTS) {
                sequences.add(List.of(first, second));
                sequences.add(List.of(ACQUIRE_X, first, second));
            }
        }
        assertThat(violations(queue, sequences)).isEmpty();
    }

    /**
     * A holder can cancel its acquire, and can make the other requests only once it has the lease.
     */
    @ParameterizedTest
    @MethodSource("queuesOfHolders")
    @Tag("slow")
    void holder_withACongestedQueue_followsTheRule(CongestedQueue queue) throws Exception {
        List<List<LeaseOp>> sequences = List.of(
                List.of(ACQUIRE_X, CANCEL_X),
                List.of(new LeaseOp(RENEW, X, true)),
                List.of(new LeaseOp(DOWNGRADE, X, true)),
                List.of(new LeaseOp(RELEASE, X, true)));

        assertThat(violations(queue, sequences)).isEmpty();
    }

    @Test
    void contract_ofWrongQueues_namesEachMistake() throws Exception {
        List<List<LeaseOp>> release = List.of(List.of(new LeaseOp(RELEASE, X, true)));
        List<List<LeaseOp>> cycle = List.of(List.of(ACQUIRE_X, new LeaseOp(RELEASE, X, true)));
        CongestedQueue lastInFirstOut = CongestedQueue.of(arrivals -> {
            List<LeaseOp> reversed = new ArrayList<>(arrivals);
            Collections.reverse(reversed);
            return reversed;
        });

        assertThat(violations(scenarios -> scenarios, release))
                .singleElement()
                .asString()
                .contains("waited behind");
        assertThat(violations(lastInFirstOut, cycle)).hasSize(2).allMatch(text -> text.contains("passed"));
        assertThat(violations(CongestedQueue.of(arrivals -> CROWD), cycle))
                .hasSize(2)
                .allMatch(text -> text.contains("never left"));
    }

    private static List<String> violations(CongestedQueue queue, List<List<LeaseOp>> sequences) throws Exception {
        List<List<LeaseOp>> scenarios = new ArrayList<>();
        for (List<LeaseOp> sequence : sequences) {
            // The crowd arrives before the first request, or before the second.
            for (int position = 0; position < Math.min(2, sequence.size()); position++) {
                List<LeaseOp> arrivals = new ArrayList<>(sequence);
                arrivals.addAll(position, CROWD);
                scenarios.add(arrivals);
            }
        }
        List<List<LeaseOp>> departures = queue.drainEach(scenarios);
        return IntStream.range(0, scenarios.size())
                .mapToObj(i -> violation(byLease(scenarios.get(i)), byLease(departures.get(i)))
                        .map(what -> "\n" + what + " in "
                                + scenarios.get(i).stream()
                                        .filter(request -> !CROWD.contains(request))
                                        .toList()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Splits bulk renewals, because a queue may do so too. */
    private static List<LeaseOp> byLease(List<LeaseOp> requests) {
        return requests.stream()
                .flatMap(request -> request.leases().stream()
                        .map(lease ->
                                new LeaseOp(request.is(RENEW_ALL) ? RENEW : request.op(), lease, request.hasToken())))
                .toList();
    }

    private static Optional<String> violation(List<LeaseOp> offered, List<LeaseOp> left) {
        List<LeaseOp> arrived = withoutDroppedAcquires(offered, left);
        Optional<String> found = violation(offered, arrived, left);
        if (found.isPresent()
                && Collections.frequency(left, ACQUIRE_X) == 1
                && Collections.frequency(arrived, ACQUIRE_X) == 2) {
            // The retry of an acquire may replace it, and then leaves at its own place.
            arrived.remove(ACQUIRE_X);
            return violation(offered, arrived, left);
        }
        return found;
    }

    private static Optional<String> violation(List<LeaseOp> offered, List<LeaseOp> arrived, List<LeaseOp> left) {
        List<Integer> leftAt = positions(arrived, left);
        int lastOfCrowd = arrived.indexOf(CROWD.get(CROWD.size() - 1));
        for (int i = 0; i < arrived.size(); i++) {
            LeaseOp request = arrived.get(i);
            if (leftAt.get(i) < 0 && !isNeedless(arrived, i, offered, left)) {
                return Optional.of(request + " never left");
            }
            if (leftAt.get(i) < 0 || request.is(ACQUIRE)) {
                continue;
            }
            for (int earlier = 0; earlier < i; earlier++) {
                if (arrived.get(earlier).lease().equals(request.lease()) && leftAt.get(earlier) > leftAt.get(i)) {
                    return Optional.of(request + " passed " + arrived.get(earlier));
                }
            }
            if (!offered.contains(ACQUIRE_X) && leftAt.get(i) > leftAt.get(lastOfCrowd)) {
                return Optional.of(request + " waited behind the acquires of other leases");
            }
        }
        return Optional.empty();
    }

    /** Returns where each arrival left, or -1. Equal requests are matched in their order. */
    private static List<Integer> positions(List<LeaseOp> arrived, List<LeaseOp> left) {
        List<Integer> positions = new ArrayList<>();
        for (LeaseOp request : arrived) {
            positions.add(IntStream.range(0, left.size())
                    .filter(at -> left.get(at).equals(request) && !positions.contains(at))
                    .findFirst()
                    .orElse(-1));
        }
        return positions;
    }

    /** A queue may drop the acquires that a cancel finds in it. */
    private static List<LeaseOp> withoutDroppedAcquires(List<LeaseOp> offered, List<LeaseOp> left) {
        int cancel = offered.lastIndexOf(CANCEL_X);
        List<LeaseOp> kept = new ArrayList<>(offered);
        if (cancel >= 0
                && Collections.frequency(left, ACQUIRE_X)
                        <= Collections.frequency(offered.subList(cancel, offered.size()), ACQUIRE_X)) {
            kept.subList(0, cancel).removeIf(ACQUIRE_X::equals);
        }
        return kept;
    }

    /**
     * A queue may merge an acquire with its retry, or refuse one whose lease id was cancelled. A
     * holder need not cancel an acquire that it never sent.
     */
    private static boolean isNeedless(List<LeaseOp> arrived, int index, List<LeaseOp> offered, List<LeaseOp> left) {
        return arrived.get(index).equals(ACQUIRE_X)
                ? !Collections.disjoint(arrived.subList(0, index), List.of(ACQUIRE_X, CANCEL_X))
                : arrived.get(index).equals(CANCEL_X) && offered.contains(ACQUIRE_X) && !left.contains(ACQUIRE_X);
    }
}
