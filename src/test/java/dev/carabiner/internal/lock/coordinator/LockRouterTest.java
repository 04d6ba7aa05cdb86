package dev.carabiner.internal.lock.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.messages.MemberMessage.Replies;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests attempts, their numbers, and where they are sent; the test acts as the owners. */
final class LockRouterTest {
    private static final LockReply REPLY = new LockReply.Released(FencingToken.NONE);

    private final ManualTime time = new ManualTime();
    private final ManualRing ring = new ManualRing();
    private final List<String> receivers = new ArrayList<>();
    private final List<Commands> asks = new ArrayList<>();
    private Distances distances = Distances.NONE;
    private final LockRouter router = new LockRouter(
            new LockPorts(
                    "me",
                    time,
                    time,
                    new ScriptedBus(),
                    shard -> new ScriptedRegister(time),
                    () -> distances,
                    () -> Reach.NONE,
                    LockObserver.NONE),
            ring,
            new LockSettings(2, true, Duration.ZERO, Duration.ZERO, LockLimits.DEFAULT, 1, 1, 0),
            this::sent,
            () -> 0);

    private void sent(String to, MemberMessage message) {
        receivers.add(to);
        asks.add((Commands) message);
    }

    private Call call(long millis) {
        Call call = router.call(
                CallTarget.of(0),
                Duration.ofMillis(millis),
                from -> new LockCommand.Get(from, LockTestCluster.LOCK),
                () -> true);
        time.settle();
        return call;
    }

    private long number(int ask) {
        return asks.get(ask).items().get(0).command().origin().number();
    }

    private void answer(long number, LockReply reply) {
        router.outbox().onReplies(List.of(new Replies.AttemptReply(number, reply)));
    }

    private void close(String member) {
        router.connectionClosed(member);
        time.settle();
    }

    private void owner(long version, String id) {
        ring.show(ManualRing.viewOf(version, List.of(id), List.of()));
        router.ringChanged();
        time.settle();
    }

    @Test
    void answers_ofOneMessage_reachAllCallersThoughOneThrows() {
        owner(1, "m1");
        Call first = call(5_000);
        Call second = call(5_000);
        first.future().onComplete(answered -> {
            throw new IllegalStateException("a bug in the first caller");
        });
        router.outbox()
                .onReplies(List.of(
                        new Replies.AttemptReply(number(0), REPLY), new Replies.AttemptReply(number(1), REPLY)));
        assertThat(second.future().succeeded()).isTrue();
    }

    @Test
    void call_answered_endsWithTheSendingTimeOfThatAttempt() {
        owner(1, "m1");
        Call call = call(5_000);
        long first = time.nanoTime();
        time.passMillis(1_500);
        assertThat(asks).hasSize(2);
        answer(number(0), REPLY);
        assertThat(call.future().result()).isEqualTo(new Call.Result(REPLY, first, true));
        assertThat(router.pendingLike(CallTarget.of(0))).isZero();
        answer(number(1), REPLY);
        time.passMillis(5_000);
        assertThat(asks).hasSize(2);
    }

    @Test
    void call_noAnswer_isUnansweredAtItsDeadline() {
        owner(1, "m1");
        Call call = call(2_500);
        time.passMillis(2_499);
        assertThat(call.future().isComplete()).isFalse();
        time.passMillis(2);
        assertThat(call.future().cause()).isInstanceOf(Call.NoReply.class);
        assertThat(asks).hasSize(3);
    }

    @Test
    void close_endsCallsUnansweredAndThoseThatComeLater() {
        owner(1, "m1");
        List<Future<Call.Result>> calls =
                List.of(call(5_000).future(), call(5_000).future());
        router.close();
        Future<Call.Result> later = call(5_000).future();

        assertThat(calls).allSatisfy(call -> assertThat(call.cause()).isInstanceOf(Call.NoReply.class));
        assertThat(later.cause()).isInstanceOf(Call.NoReply.class);
        assertThat(router.pendingLike(CallTarget.of(0))).isZero();
        time.passMillis(5_000);
        assertThat(asks).as("no more than one of each").hasSize(2);
    }

    @Test
    void call_shardWithoutAnOwner_isSentOnceThereIsOne() {
        Call call = call(5_000);
        time.passMillis(500);
        assertThat(asks).isEmpty();
        owner(1, "m1");
        assertThat(receivers).containsExactly("m1");
        answer(number(0), REPLY);
        assertThat(call.future().succeeded()).isTrue();
    }

    @Test
    void call_moved_isAskedAgainAfterAPause() {
        owner(1, "m1");
        Call call = call(5_000);
        answer(number(0), new LockReply.Moved(1));
        time.passMillis(24);
        assertThat(asks).hasSize(1);
        time.passMillis(1);
        assertThat(asks).hasSize(2);
        assertThat(call.future().isComplete()).isFalse();
        assertThat(number(1)).isGreaterThan(number(0));
    }

    @Test
    void ringChanged_ownerMoved_isSentThereAtOnce() {
        owner(1, "m1");
        Call call = call(5_000);
        owner(2, "m2");
        assertThat(receivers).containsExactly("m1", "m2");
        // The old owner may still have accepted the attempt, so its answer counts as long as the
        // attempt is open.
        answer(number(0), REPLY);
        assertThat(call.future().succeeded()).isTrue();
    }

    @Test
    void connectionClosed_callIsAskedAgainAtOnceAndTheLostAttemptStaysOpen() {
        owner(1, "m1");
        Call call = call(5_000);
        long first = time.nanoTime();
        time.passMillis(100);
        close("m1");
        assertThat(asks).hasSize(2);
        assertThat(asks.get(1).closedBelow()).as("the lowest open attempt").isEqualTo(number(0));
        // The owner had carried the first attempt out, and its answer comes over the
        // new connection.
        answer(number(0), REPLY);
        assertThat(call.future().result()).isEqualTo(new Call.Result(REPLY, first, true));
    }

    @Test
    void connectionClosed_again_isAskedAgainAfterAPause() {
        owner(1, "m1");
        var _ = call(5_000);
        for (int i = 0; i < 100; i++) {
            close("m1");
        }
        assertThat(asks).hasSize(1);
        time.passMillis(24);
        assertThat(asks).hasSize(1);
        time.passMillis(1);
        assertThat(asks).hasSize(2);
        // A member that cannot be reached: each attempt ends as soon as it is made.
        for (int i = 0; i < 1_000; i++) {
            close("m1");
            time.passMillis(1);
        }
        assertThat(asks).hasSizeBetween(35, 42);
    }

    @Test
    void connectionClosed_toAnotherMember_changesNothing() {
        owner(1, "m1");
        var _ = call(5_000);
        time.passMillis(100);
        close("m2");
        time.passMillis(899);
        assertThat(asks).hasSize(1);
        time.passMillis(1);
        assertThat(asks).hasSize(2);
    }

    @Test
    void connectionClosed_afterTheDeadline_endsTheCallUnanswered() {
        owner(1, "m1");
        Call call = call(500);
        time.passMillis(490);
        close("m1");
        assertThat(asks).hasSize(2);
        close("m1");
        time.passMillis(11);
        assertThat(call.future().cause()).isInstanceOf(Call.NoReply.class);
        close("m1");
        assertThat(asks).hasSize(2);
    }

    @Test
    void connectionClosed_oneCallsEndAbandonsAnother_whichIsNotAskedAgain() {
        owner(1, "m1");
        Call unwanted = router.call(
                CallTarget.of(0),
                Duration.ofSeconds(5),
                from -> new LockCommand.Get(from, LockTestCluster.LOCK),
                asks::isEmpty);
        Call other = call(5_000);
        unwanted.future().onComplete(unanswered -> other.abandon());
        time.passMillis(50);
        close("m1");
        assertThat(unwanted.future().failed()).isTrue();
        assertThat(asks).hasSize(1);
        assertThat(router.pendingLike(CallTarget.of(0))).isZero();
    }

    @Test
    void ackedBelow_risesOnlyOverCallsThatAreOver() {
        owner(1, "m1");
        Call first = call(60_000);
        call(60_000).abandon();
        assertThat(asks.get(1).closedBelow()).isEqualTo(number(0));
        first.abandon();
        call(60_000).abandon();
        assertThat(asks.get(2).closedBelow()).isEqualTo(number(2));
    }

    @Test
    void ackedBelow_manyAttemptsOfOneCall_closesTheOldest() {
        owner(1, "m1");
        Call call = call(60_000);
        time.passMillis(6_000);
        assertThat(asks).hasSize(7);
        assertThat(asks.get(6).closedBelow()).isEqualTo(number(3));
        answer(number(0), REPLY);
        assertThat(call.future().isComplete()).isFalse();
        answer(number(3), REPLY);
        assertThat(call.future().succeeded()).isTrue();
    }

    @Test
    void call_ofOneTurn_ridesInOneMessage() {
        owner(1, "m1");
        for (int i = 0; i < 10; i++) {
            Call _ = router.call(
                    CallTarget.of(0),
                    Duration.ofSeconds(1),
                    from -> new LockCommand.Get(from, LockTestCluster.LOCK),
                    () -> true);
        }
        time.settle();
        assertThat(asks).hasSize(1);
        assertThat(asks.get(0).items()).hasSize(10);
    }

    private List<LockCommand> commands() {
        return asks.stream()
                .flatMap(ask -> ask.items().stream())
                .map(Commands.ShardCommand::command)
                .toList();
    }

    private void call(CallTarget target, String name) {
        long deadlineNanos = time.nanoTime() + 60_000_000_000L;
        var _ = router.call(new Call.Plan(
                target, from -> new LockCommand.Get(from, new LockName(name)), () -> deadlineNanos, () -> true));
        time.settle();
    }

    @Test
    void calls_toASlowOwner_areNotRepeatedButForOneProbeASecond() {
        owner(1, "m1");
        IntStream.range(0, 100).forEach(i -> call(CallTarget.of(0), "a"));
        time.passMillis(3_000);
        assertThat(commands()).hasSize(103);

        LongStream.rangeClosed(1, 103).forEach(number -> answer(number, REPLY));
        time.passMillis(3_000);
        assertThat(commands()).hasSize(103);
    }

    @Test
    void bulkRenewal_behindAFloodOfReleases_takesTheCallOfItsLeaseAlong() {
        owner(1, "m1");
        LeaseKey own = LockTestCluster.key("own");
        IntStream.range(0, 2_000).forEach(i -> call(CallTarget.release(0, LockTestCluster.key("r" + i)), "flood"));
        int sent = commands().size();

        call(CallTarget.release(0, own), "downgrade");
        call(CallTarget.renewal(0, List.of(LockTestCluster.key("other"), own)), "renewal");
        time.settle();

        assertThat(commands().subList(sent, commands().size()))
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .containsExactly("downgrade", "renewal");
    }

    @Test
    void smallRenewal_passesLargeOnes_butNoneOfItsOwnLease() {
        owner(1, "m1");
        List<LeaseKey> many = IntStream.range(0, 100)
                .mapToObj(i -> LockTestCluster.key("k" + i))
                .toList();
        IntStream.range(0, 100).forEach(i -> call(CallTarget.renewal(0, many), "large"));
        call(CallTarget.renewal(0, many.subList(0, 1)), "one of those");
        call(CallTarget.renewal(0, List.of(LockTestCluster.key("other"))), "small");

        assertThat(commands())
                .as("before any reply")
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .endsWith("large", "small")
                .hasSizeLessThan(100)
                .doesNotContain("one of those");
    }

    @Test
    void calls_thatWereLost_areRepeatedWhenTheProbeIsAnswered() {
        owner(1, "m1");
        IntStream.range(0, 100).forEach(i -> call(CallTarget.of(0), "a"));
        time.passMillis(1_000);

        answer(101, REPLY);
        time.settle();

        assertThat(commands()).hasSize(200);
    }

    @Test
    void calls_beyondTheWindow_waitAndLetRenewalsOfOtherLeasesPass() {
        owner(1, "m1");
        IntStream.range(0, LockRouter.WINDOW_FACTOR * LockLimits.DEFAULT.window())
                .forEach(i -> call(CallTarget.of(0), "a"));
        asks.clear();
        call(CallTarget.release(0, LockTestCluster.key("z")), "release z");
        call(CallTarget.release(0, LockTestCluster.key("x")), "release x");
        call(CallTarget.renewal(0, List.of(LockTestCluster.key("x"))), "renew x");
        call(CallTarget.renewal(0, List.of(LockTestCluster.key("y"))), "renew y");
        call(CallTarget.of(1), "another shard");

        LongStream.rangeClosed(1, 4).forEach(number -> answer(number, REPLY));
        time.settle();

        assertThat(commands())
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .containsExactly("release x", "renew x", "renew y", "another shard", "release z");
    }

    @Test
    void release_behindTheFloodOfAnotherConnection_takesTurnsWithIt() {
        owner(1, "m1");
        IntStream.range(0, 2_000)
                .forEach(i ->
                        call(CallTarget.release(0, LockTestCluster.key("r" + i)).from("crowd"), "flood"));
        asks.clear();
        call(CallTarget.release(0, LockTestCluster.key("own")).from("bystander"), "own");

        LongStream.rangeClosed(1, 3).forEach(number -> answer(number, REPLY));
        time.settle();

        assertThat(commands())
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .containsExactly("flood", "own", "flood");
    }

    @Test
    void acquire_behindManyReleases_passesAllButThoseOfItsLock() {
        owner(1, "m1");
        IntStream.range(0, 588).forEach(i -> call(CallTarget.release(0, LockTestCluster.key("r" + i)), "release"));
        asks.clear();
        call(CallTarget.acquire(0, LockTestCluster.key("a")), "same lock");
        call(CallTarget.acquire(0, new LeaseKey(new LockName("other"), new LeaseId("a"))), "other lock");

        LongStream.rangeClosed(1, 100).forEach(number -> answer(number, REPLY));
        time.settle();

        assertThat(commands())
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .startsWith("release", "release", "release", "other lock")
                .endsWith("release", "same lock");
    }

    @Test
    void ackedBelow_betweenThePartsOfAReclaim_leavesItOpen() {
        owner(1, "m1");
        AttemptId reclaim = router.outbox().openOneWay();
        call(60_000).abandon();
        router.outbox().closeOneWay(reclaim);
        call(60_000).abandon();

        assertThat(asks).extracting(Commands::closedBelow).containsExactly(reclaim.number(), number(1));
    }

    @Test
    void renewals_besideAFullWindow_haveABoundedReserve() {
        assertBoundedReserve(8, 2);
    }

    @Test
    void smallRenewals_besideAFullWindow_haveABoundedReserve() {
        assertBoundedReserve(1, 1);
    }

    private void assertBoundedReserve(int leases, int weight) {
        owner(1, "m1");
        IntStream.range(0, 2_000).forEach(i -> call(CallTarget.release(0, LockTestCluster.key("r" + i)), "flood"));
        int sent = commands().size();

        IntStream.range(0, 2_000)
                .mapToObj(i -> Collections.nCopies(leases, LockTestCluster.key("k" + i)))
                .forEach(keys -> call(CallTarget.renewal(0, keys), "renewal"));
        answer(sent + 1, REPLY);
        time.settle();

        assertThat(commands()).hasSize(sent + LockLimits.DEFAULT.window() / weight + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"moved", "claimed", "closed", "gone"})
    void calls_stayWithALeavingOwner_untilItHasHandedOver(String sign) {
        owner(1, "m1");
        ring.show(ManualRing.viewOf(2, List.of("m2"), List.of("m1")));
        router.ringChanged();
        call(CallTarget.of(0), "first");
        call(CallTarget.of(0), "second");
        time.settle();
        assertThat(receivers).containsOnly("m1");

        switch (sign) {
            case "moved" -> answer(2, new LockReply.Moved(2));
            case "claimed" -> router.onClaimed(new MemberMessage.Claimed(2, 0, 2, "m2"));
            case "closed" -> close("m1");
            default -> owner(3, "m2");
        }
        time.settle();

        assertThat(receivers).endsWith("m2").containsOnlyOnce("m2");
        assertThat(commands())
                .extracting(command -> ((LockCommand.Get) command).lock().value())
                .containsExactly("first", "second", "first", "second");
    }

    @Test
    void calls_stayWithAnOwnerThatStays_whileAnotherMemberLeaves() {
        owner(1, "m1");
        ring.show(ManualRing.viewBesideALeave(2, "m2", "m1", "m3"));
        router.ringChanged();
        call(CallTarget.of(0), "first");
        assertThat(receivers).containsExactly("m1");

        answer(1, new LockReply.Moved(2));
        time.settle();

        assertThat(receivers).containsExactly("m1", "m2");
    }

    @Test
    void moved_fromAFormerOwner_repeatsNothingAtTheNewOne() {
        owner(1, "m1");
        var _ = call(5_000);
        owner(2, "m2");

        answer(number(0), new LockReply.Moved(2));
        time.passMillis(500);

        assertThat(receivers).containsExactly("m1", "m2");
    }

    @ParameterizedTest
    @CsvSource({"360, 1024", "600, 128"})
    void window_ofReleases_growsWithDistance_andShrinksWithSlowReplies(long replyMillis, int size) {
        distances = new Distances(Map.of("m1", Duration.ofMillis(360)), Duration.ZERO, Map.of());
        owner(1, "m1");

        IntStream.range(0, 3_000).forEach(i -> call(CallTarget.release(0, LockTestCluster.key("r" + i)), "flood"));

        time.passMillis(replyMillis);
        LongStream.rangeClosed(1, 512).forEach(number -> answer(number, REPLY));
        time.settle();

        assertThat(commands()).hasSize(512 + size);
    }
}
