package dev.carabiner.internal.lock.coordinator;

import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static dev.carabiner.internal.lock.service.LockTestCluster.key;
import static dev.carabiner.internal.lock.service.LockTestCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Tests callers of {@code m2}, whose coordinator talks to {@code m1}, the owner. In most tests a
 * caller of m1 holds {@code a}.
 */
final class LockCoordinatorTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2");

    private static boolean asks(MemberMessage message, Predicate<LockCommand> which) {
        return message instanceof Commands ask && ask.items().stream().anyMatch(item -> which.test(item.command()));
    }

    private static boolean isConfirmation(MemberMessage message) {
        return asks(message, command -> command instanceof LockCommand.Confirm);
    }

    private static boolean isWithdrawal(MemberMessage message) {
        return asks(message, command -> command instanceof LockCommand.Withdraw);
    }

    private static boolean isAcquire(MemberMessage message) {
        return asks(message, command -> command instanceof LockCommand.Acquire);
    }

    private Future<Grant> queued(String id, long waitMillis) {
        Future<Grant> waiting = cluster.acquire("m2", id, waitMillis);
        cluster.time.passMillis(50);
        assertThat(waiting.isComplete()).isFalse();
        return waiting;
    }

    @Test
    void acquire_queued_isGrantedConfirmedAndDelivered() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 30_000);
        cluster.now(cluster.release("m1", "a"));
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.sent).filteredOn(LockCoordinatorTest::isConfirmation).hasSize(1);
        // The lease is confirmed for its ttl, not for three seconds.
        cluster.time.passMillis(9_000);
        assertThat(cluster.holders()).containsExactly("b");
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
    }

    @Test
    void acquire_try_isHeldAtOnce() {
        cluster.hold("m1", "a");
        Future<Grant> refused = cluster.acquire("m2", "b", 0);
        cluster.time.passMillis(50);
        assertThat(code(refused)).isEqualTo(ErrorCode.HELD);
    }

    @Test
    void wait_shorterThanARoundTrip_getsAFreeLock() {
        cluster.delay(Duration.ofMillis(60));
        Future<Grant> waiting = cluster.acquire("m2", "b", 1);
        cluster.time.passMillis(130);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void wait_shorterThanARoundTrip_timesOutOnAHeldLockAndLeavesNoWait() {
        cluster.hold("m1", "a");
        cluster.delay(Duration.ofMillis(60));
        Future<Grant> waiting = cluster.acquire("m2", "b", 1);
        cluster.time.passMillis(250);
        assertThat(code(waiting)).isEqualTo(ErrorCode.TIMEOUT);
        assertThat(cluster.member("m1").stats().queued()).isZero();
    }

    /** Kills the owner. The next one, m3, then waits in vain for the reclaims of m4. */
    private static void failOver(LockTestCluster cluster) {
        cluster.kill("m1");
        cluster.kill("m4");
        cluster.ring(2, List.of("m3"), List.of("m2", "m4"));
    }

    @Test
    void wait_endsInTheReclaimPeriod_getsAFreeLockBeforeALaterTry() {
        LockTestCluster four = LockTestCluster.served("m2", "m3", "m4");
        failOver(four);
        Future<Grant> waiting = four.acquire("m2", "b", 1);
        four.time.passMillis(100);
        Future<Grant> tried = four.acquire("m3", "c", 0);
        four.time.passMillis(1_000);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(code(tried)).isEqualTo(ErrorCode.HELD);
    }

    @Test
    void wait_whoseHeldBackGrantLapses_asksAgainLikeATry() {
        LockTestCluster four = LockTestCluster.served("m2", "m3", "m4");
        failOver(four);
        four.lose((to, message) -> isConfirmation(message));
        Future<Grant> waiting = four.member("m2").coordinator().acquire(request("b", 500), 1, "connection");
        four.time.passMillis(1_000);
        four.loseNothing();
        four.time.passMillis(500);
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void wait_endsInTheReclaimPeriod_overtakesNoOlderWait() {
        LockTestCluster four = LockTestCluster.served("m2", "m3", "m4");
        four.hold("m1", "a");
        Future<Grant> older = four.acquire("m2", "b", 60_000);
        four.time.passMillis(50);
        failOver(four);
        Future<Grant> newer = four.acquire("m3", "c", 1);
        Future<LockReply> released = four.release("m3", "a");
        four.time.passMillis(1_000);
        assertThat(released.succeeded()).isTrue();
        assertThat(older.succeeded()).isTrue();
        assertThat(code(newer)).isEqualTo(ErrorCode.TIMEOUT);
    }

    @Test
    void wait_endsInAGraceThatATryOutlasts_getsAFreeLock() {
        LockTestCluster cold = coldStart(1_500);
        Future<Grant> waiting = cold.acquire("m2", "b", 1);
        cold.time.passMillis(1_700);
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void wait_endsInAGraceThatNoTryOutlasts_timesOutAtOnce() {
        LockTestCluster cold = coldStart(30_000);
        Future<Grant> waiting = cold.acquire("m2", "b", 1);
        cold.time.passMillis(100);
        assertThat(code(waiting)).isEqualTo(ErrorCode.TIMEOUT);
    }

    private static LockTestCluster coldStart(long graceMillis) {
        LockTestCluster cold = LockTestCluster.of("m2");
        cold.add("m1", LockLimits.DEFAULT, Duration.ofMillis(graceMillis));
        cold.ring(1, List.of("m1"), List.of("m2"));
        return cold;
    }

    @Test
    void grant_pushIsLost_isRecoveredWithinTwoSecondsByPresenting() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 30_000);
        cluster.lose((to, message) -> message instanceof MemberMessage.Pushed);
        cluster.now(cluster.release("m1", "a"));
        cluster.loseNothing();
        assertThat(waiting.isComplete()).isFalse();
        cluster.time.passMillis(2_000);
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void grant_confirmationsAreLostUntilItLapsed_theWaitGoesBackAndIsGrantedAgain() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 30_000);
        cluster.lose((to, message) -> isConfirmation(message) || isAcquire(message));
        cluster.now(cluster.release("m1", "a"));
        cluster.time.passMillis(4_000);
        assertThat(cluster.holders()).isEmpty();
        cluster.loseNothing();
        cluster.time.passMillis(2_500);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void wait_over_isATimeoutOnlyOnceTheOwnerHasAcknowledgedIt() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 1_000);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.time.passMillis(1_500);
        assertThat(waiting.isComplete()).isFalse();
        cluster.loseNothing();
        cluster.time.passMillis(1_000);
        assertThat(code(waiting)).isEqualTo(ErrorCode.TIMEOUT);
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
    }

    @Test
    void wait_overAndNeverAcknowledged_isUnavailableWithinTwoSecondsAndTheWithdrawalGoesOn() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 1_000);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.time.passMillis(2_950);
        assertThat(code(waiting)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.member("m2").coordinator().waiting()).isEqualTo(1);
        cluster.time.passMillis(60_000);
        assertThat(cluster.member("m2").coordinator().waiting()).isEqualTo(1);
        cluster.loseNothing();
        cluster.time.passMillis(1_100);
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
    }

    @Test
    void acquire_ownerIsSilent_isUnavailableWithinTwoSecondsAndUndone() {
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        Future<Grant> tried = cluster.acquire("m2", "b", 0);
        cluster.time.passMillis(1_999);
        assertThat(code(tried)).isEqualTo(ErrorCode.UNAVAILABLE);
        cluster.time.passMillis(500);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void callerGone_waiting_isWithdrawn() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 30_000);
        cluster.member("m2").coordinator().callerGone(key("b"), waiting);
        cluster.now(cluster.release("m1", "a"));
        assertThat(cluster.holders()).isEmpty();
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
    }

    @Test
    void callerGone_grantOnItsWay_isUndone() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 30_000);
        cluster.lose((to, message) -> to.equals("m2") && message instanceof MemberMessage.Replies);
        cluster.now(cluster.release("m1", "a"));
        assertThat(cluster.sent).filteredOn(LockCoordinatorTest::isConfirmation).isNotEmpty();
        cluster.member("m2").coordinator().callerGone(key("b"), waiting);
        cluster.loseNothing();
        cluster.time.passMillis(100);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void callerGone_anotherCallersFuture_changesNothing() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        Future<Grant> second = cluster.acquire("m2", "b", 30_000);
        cluster.member("m2").coordinator().callerGone(key("b"), first);
        cluster.now(cluster.release("m1", "a"));
        assertThat(code(first)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(second.succeeded()).isTrue();
    }

    @Test
    void repeat_whileWaiting_theNewCallerGetsTheGrant() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        Future<Grant> second = cluster.acquire("m2", "b", 30_000);
        assertThat(code(first)).isEqualTo(ErrorCode.UNAVAILABLE);
        cluster.now(cluster.release("m1", "a"));
        assertThat(second.succeeded()).isTrue();
    }

    @Test
    void repeat_otherArguments_isAConflict() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        Future<Grant> second = cluster.member("m2").coordinator().acquire(request("b", 77), 30_000, "connection");
        assertThat(code(second)).isEqualTo(ErrorCode.CONFLICT);
        assertThat(first.isComplete()).isFalse();
    }

    @Test
    void repeat_waitedCountsFromTheCallerThatGetsTheAnswer() {
        cluster.hold("m1", "a");
        cluster.now(cluster.renew("m1", "a"));
        Future<Grant> first = queued("b", 60_000);
        cluster.time.passMillis(5_000);
        long asked = cluster.time.nanoTime();
        Future<Grant> second = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(1_000);
        cluster.now(cluster.release("m1", "a"));
        assertThat(code(first)).isEqualTo(ErrorCode.UNAVAILABLE);
        // If the caller adds this duration to the time of its request, the result must not be later
        // than the sending of the confirmation.
        long countsFrom = asked + second.result().waitedMillis() * 1_000_000;
        assertThat(countsFrom).isLessThanOrEqualTo(cluster.time.nanoTime() - 90_000_000);
    }

    @Test
    void repeat_whileTheConfirmationIsOnItsWay_neverCountsFromAfterIt() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 60_000);
        cluster.delay(java.time.Duration.ofMillis(200));
        cluster.release("m1", "a").onComplete(ignored -> {});
        cluster.time.passMillis(410); // Released at 201 ms, pushed until 402 ms, confirmed from then on.
        assertThat(cluster.sent).filteredOn(LockCoordinatorTest::isConfirmation).hasSize(1);
        long asked = cluster.time.nanoTime();
        int before = cluster.sent.size();
        Future<Grant> second = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(1_000);
        assertThat(code(first)).isEqualTo(ErrorCode.UNAVAILABLE);
        long countsFrom = asked + second.result().waitedMillis() * 1_000_000;
        // Either the answer is to a message sent after the new caller came, or the lease counts
        // from a time before that.
        boolean sentSince = cluster.sent.subList(before, cluster.sent.size()).stream()
                .anyMatch(message -> isConfirmation(message) || isAcquire(message));
        assertThat(sentSince || countsFrom < asked).isTrue();
    }

    @Test
    void repeat_aTryOnItsWayThatMayNowWait_waits() {
        cluster.hold("m1", "a");
        Future<Grant> first = cluster.acquire("m2", "b", 0);
        Future<Grant> second = cluster.acquire("m2", "b", 30_000);
        cluster.time.passMillis(100);
        assertThat(first.failed()).isTrue();
        assertThat(second.isComplete()).isFalse();
        cluster.now(cluster.release("m1", "a"));
        assertThat(second.succeeded()).isTrue();
    }

    @Test
    void repeat_whileBeingWithdrawn_answersTheFormerCallerToo() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 1_000);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.time.passMillis(1_200);
        Future<Grant> second = cluster.acquire("m2", "b", 30_000);
        assertThat(second.isComplete()).isFalse();
        cluster.loseNothing();
        cluster.time.passMillis(2_000);
        assertThat(first.isComplete()).isTrue();
        assertThat(code(first)).isEqualTo(ErrorCode.TIMEOUT);
        cluster.now(cluster.release("m1", "a"));
        assertThat(second.succeeded()).isTrue();
    }

    /**
     * A wait in shared mode, whose caller has gone, has just been granted when the same id asks for
     * an exclusive lock.
     */
    private Future<Grant> askOtherwiseWhileGranted(LeaseRequest shared, LeaseRequest exclusive) {
        cluster.hold("m1", "a");
        Future<Grant> former = cluster.member("m2").coordinator().acquire(shared, 30_000, "connection");
        cluster.time.passMillis(50);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.member("m2").coordinator().callerGone(shared.key(), former);
        Future<LockReply> released = cluster.release("m1", "a");
        Future<Grant> next = cluster.member("m2").coordinator().acquire(exclusive, 30_000, "connection");
        cluster.time.passMillis(20);
        assertThat(released.succeeded()).isTrue();
        cluster.loseNothing();
        cluster.time.passMillis(5_000);
        return next;
    }

    private ErrorCode refusal(LeaseRequest request) {
        Future<Grant> tried = cluster.member("m1").coordinator().acquire(request, 0, "connection");
        cluster.time.passMillis(50);
        return code(tried);
    }

    @Test
    void acquire_withAnotherModeWhileTheLastRequestIsUndone_holdsWhatItIsTold() {
        Future<Grant> next = askOtherwiseWhileGranted(LockTestCluster.shared("b"), LockTestCluster.request("b"));
        assertThat(next.result().request().mode()).isEqualTo(LockMode.EXCLUSIVE);
        assertThat(cluster.held("b").request()).isEqualTo(next.result().request());
        assertThat(refusal(LockTestCluster.shared("c"))).isEqualTo(ErrorCode.HELD);
    }

    @Test
    void acquire_withMorePermitsWhileTheLastRequestIsUndone_neverExceedsTheLimit() {
        Future<Grant> next =
                askOtherwiseWhileGranted(LockTestCluster.permits("b", 1, 5), LockTestCluster.permits("b", 5, 5));
        assertThat(next.result().request().permits()).isEqualTo(5);
        assertThat(cluster.held("b").request().permits()).isEqualTo(5);
        assertThat(refusal(LockTestCluster.permits("c", 1, 5))).isEqualTo(ErrorCode.HELD);
    }

    @Test
    void acquire_withYetOtherArgumentsBehindThat_isAConflict() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        cluster.lose((to, message) -> isWithdrawal(message));
        cluster.member("m2").coordinator().callerGone(key("b"), first);
        Future<Grant> second =
                cluster.member("m2").coordinator().acquire(LockTestCluster.shared("b"), 1_000, "connection");
        assertThat(code(cluster.acquire("m2", "b", 1_000))).isEqualTo(ErrorCode.CONFLICT);
        Future<Grant> third =
                cluster.member("m2").coordinator().acquire(LockTestCluster.shared("b"), 1_000, "connection");
        assertThat(code(second)).isEqualTo(ErrorCode.UNAVAILABLE);
        cluster.time.passMillis(2_900);
        assertThat(code(third)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void grantFromQueue_ownerDiesBeforeTheConfirmation_isUndoneByItsCoordinator() {
        LockTestCluster three = LockTestCluster.served("m2", "m3");
        three.hold("m1", "a");
        Future<Grant> waiting =
                three.member("m2").coordinator().acquire(LockTestCluster.request("b", 3_600_000), 30_000, "connection");
        Future<Grant> behind = three.acquire("m3", "c", 30_000);
        three.time.passMillis(50);
        three.lose((to, message) -> message instanceof MemberMessage.Pushed);
        three.now(three.release("m1", "a"));
        assertThat(three.holders()).containsExactly("b");
        three.kill("m1");
        three.member("m2").coordinator().callerGone(key("b"), waiting);
        three.loseNothing();
        three.ring(2, List.of("m3"), List.of("m2"));
        three.time.passMillis(3_000);
        assertThat(behind.succeeded()).isTrue();
        assertThat(three.holders()).containsExactly("c");
    }

    /**
     * Seed 7128830: the lock stayed free for seconds while a client waited for it, behind another
     * that had come later and wanted it in another mode.
     */
    @Test
    void grantFromQueue_thatLapses_goesBackToItsPlaceThoughItsAnswerWasLost() {
        cluster.hold("m1", "a");
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies && to.equals("m2"));
        Future<Grant> early = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(10);
        Future<Grant> late = cluster.acquire("m1", "c", 60_000);
        cluster.time.passMillis(10);
        cluster.lose((to, message) ->
                message instanceof Commands ask && ask.coordinator().equals("m2"));
        cluster.now(cluster.release("m1", "a"));
        cluster.time.passMillis(3_000); // The grant lapses, and goes to c.
        assertThat(late.succeeded()).isTrue();
        Future<Grant> last = cluster.acquire("m1", "d", 60_000);
        cluster.time.passMillis(10);
        cluster.loseNothing();
        cluster.time.passMillis(2_000);
        cluster.now(cluster.release("m1", "c"));
        assertThat(early.succeeded()).isTrue();
        assertThat(last.isComplete()).isFalse();
    }

    @Test
    void reclaim_aWaitWhoseTimeIsOver_isLeftOut() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 1_000);
        int before = cluster.sent.size();
        // The member was paused, so all its timers are due at once, the one for the reclaim first.
        cluster.time.standStillMillis(5_000);
        cluster.time.passMillis(100);
        assertThat(waiting.failed()).isTrue();
        assertThat(cluster.sent.subList(before, cluster.sent.size()))
                .noneMatch(message -> asks(
                        message,
                        command -> command instanceof LockCommand.Reclaim reclaim
                                && !reclaim.waits().isEmpty()));
    }

    @Test
    void acquire_afterClosing_isRefused() {
        cluster.member("m2").close();
        assertThat(code(cluster.acquire("m2", "b", 1_000))).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void reclaim_moreThanOneMessageCarries_goesInPartsAndMovesAllOver() {
        LockTestCluster many = LockTestCluster.served("m2", "m3");
        many.hold("m1", "a");
        for (int i = 0; i < 1_000; i++) {
            many.acquire("m2", "w" + i, 60_000);
        }
        many.time.passMillis(50);
        many.kill("m1");
        many.ring(2, List.of("m3"), List.of("m2"));
        many.time.passMillis(1_000);
        assertThat(many.sent)
                .allMatch(message -> !(message instanceof Commands ask)
                        || ask.items().stream()
                                .allMatch(item -> !(item.command() instanceof LockCommand.Reclaim reclaim)
                                        || reclaim.waits().size() <= LockLimits.DEFAULT.bulk()));
        assertThat(many.member("m3").stats().queued()).isEqualTo(1_000);
    }

    @Test
    void repeat_fromWithinTheFailureOfTheFirst_isAnsweredToo() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        List<Future<Grant>> third = new ArrayList<>();
        first.onFailure(ignored -> third.add(cluster.acquire("m2", "b", 30_000)));
        Future<Grant> second = cluster.acquire("m2", "b", 30_000);
        cluster.now(cluster.release("m1", "a"));
        cluster.time.passMillis(3_000);
        assertThat(second.isComplete()).isTrue();
        assertThat(third.get(0).succeeded()).isTrue();
    }

    @Test
    void unanswered_repeatFromWithinTheFailure_isANewInvocation() {
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies);
        List<Future<Grant>> again = new ArrayList<>();
        cluster.acquire("m2", "b", 0).onFailure(ignored -> again.add(cluster.acquire("m2", "b", 10_000)));
        cluster.time.passMillis(1_900);
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        assertThat(again.get(0).succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void waitEnded_ofAnOlderInvocation_isIgnored() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 30_000);
        cluster.member("m2").coordinator().callerGone(key("b"), first);
        cluster.time.passMillis(50);
        Future<Grant> second = queued("b", 30_000);
        cluster.member("m2")
                .coordinator()
                .onWaitEnded(new Push.WaitEnded(new InvocationId("m2", 1), key("b"), Refusal.LOST, "late"));
        assertThat(second.isComplete()).isFalse();
        cluster.member("m2")
                .coordinator()
                .onWaitEnded(new Push.WaitEnded(new InvocationId("m2", 2), key("b"), Refusal.LOST, "true"));
        assertThat(code(second)).isEqualTo(ErrorCode.LOST);
    }

    @Test
    void waitEnded_whileItIsBeingAskedFor_leavesItToTheAnswer() {
        cluster.hold("m1", "a");
        cluster.lose((to, message) -> message instanceof MemberMessage.Replies && to.equals("m2"));
        Future<Grant> asking = cluster.acquire("m2", "b", 30_000);
        cluster.time.passMillis(50);
        // This answers an earlier reclaim; the current request may still be granted.
        cluster.member("m2")
                .coordinator()
                .onWaitEnded(new Push.WaitEnded(new InvocationId("m2", 1), key("b"), Refusal.TOO_MANY, "old"));
        assertThat(asking.isComplete()).isFalse();
        cluster.loseNothing();
        cluster.time.passMillis(1_500);
        cluster.now(cluster.release("m1", "a"));
        assertThat(asking.succeeded()).isTrue();
    }

    @Test
    void delivered_countsFromTheAttemptThatWasAnswered() {
        cluster.lose((to, message) -> isAcquire(message));
        long asked = cluster.time.nanoTime();
        Future<Grant> tried = cluster.acquire("m2", "b", 0);
        cluster.time.passMillis(500);
        cluster.loseNothing();
        cluster.time.passMillis(600);
        assertThat(tried.result().waitedMillis()).isEqualTo(1_000);
        assertThat(cluster.time.nanoTime() - asked).isEqualTo(1_100_000_000L);
    }

    @Test
    void delivered_firstAnswerComesLate_countsFromTheFirstAttempt() {
        cluster.delay(java.time.Duration.ofMillis(600));
        Future<Grant> tried = cluster.acquire("m2", "b", 0);
        cluster.time.passMillis(1_300);
        assertThat(tried.result().waitedMillis()).isZero();
    }

    @Test
    void ownerOverloaded_earlierAttemptMayHaveBeenTaken_isUndone() {
        cluster.lose((to, message) -> to.equals("m2") && message instanceof MemberMessage.Replies);
        Future<Grant> tried = cluster.acquire("m2", "b", 10_000);
        cluster.time.passMillis(900);
        assertThat(cluster.holders()).containsExactly("b");
        cluster.loseNothing();
        // The first attempt was granted but its answer was lost; the second finds the owner's
        // inbox full.
        long number = cluster.sent.stream()
                .filter(LockCoordinatorTest::isAcquire)
                .mapToLong(message ->
                        ((Commands) message).items().get(0).command().origin().number())
                .max()
                .orElseThrow();
        LockReply refused = new LockReply.Refused(Refusal.UNAVAILABLE, "full", java.util.Optional.empty());
        cluster.replay(
                "m2", new MemberMessage.Replies(1, List.of(new MemberMessage.Replies.AttemptReply(number, refused))));
        cluster.time.passMillis(500);
        assertThat(code(tried)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void tryRefused_anotherCopyIsUnderWay_isUndoneAndNeverGranted() {
        cluster.hold("m1", "a");
        cluster.delay(java.time.Duration.ofMillis(600));
        Future<Grant> tried = cluster.acquire("m2", "b", 0);
        // The second attempt is sent after a second, before the answer to the first has arrived.
        cluster.time.passMillis(1_150);
        Future<LockReply> released = cluster.release("m1", "a");
        cluster.time.passMillis(5_000);
        assertThat(released.succeeded()).isTrue();
        assertThat(code(tried)).isEqualTo(ErrorCode.HELD);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void ownerChanges_whileWaiting_keepsThePlace() {
        cluster.hold("m1", "a");
        Future<Grant> first = queued("b", 60_000);
        Future<Grant> second = cluster.acquire("m1", "c", 60_000);
        cluster.time.passMillis(50);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(1_000);
        cluster.now(cluster.release("m1", "a"));
        assertThat(first.succeeded()).isTrue();
        assertThat(second.isComplete()).isFalse();
    }

    @Test
    void ownerDies_whileWaiting_theWaitMovesOver() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 60_000);
        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(1_000);
        assertThat(waiting.isComplete()).isFalse();
        cluster.time.passMillis(9_500);
        assertThat(waiting.succeeded()).isTrue();
    }

    @Test
    void ownerDies_beforeItsGrantWasConfirmed_theConfirmationFindsTheNext() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 60_000);
        cluster.lose((to, message) -> isConfirmation(message));
        cluster.now(cluster.release("m1", "a"));
        cluster.kill("m1");
        cluster.loseNothing();
        cluster.ring(2, List.of("m2"), List.of());
        cluster.time.passMillis(1_500);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void acquire_beyondTheBoundOfTheMember_isTooMany() {
        cluster.hold("m1", "a");
        for (int i = 0; i < 1_000; i++) {
            cluster.acquire("m2", "w" + i, 60_000);
        }
        Future<Grant> refused = cluster.acquire("m2", "x", 60_000);
        assertThat(code(refused)).isEqualTo(ErrorCode.TOO_MANY);
    }

    @Test
    void close_waiting_failsEveryCaller() {
        cluster.hold("m1", "a");
        Future<Grant> waiting = queued("b", 60_000);
        cluster.member("m2").close();
        assertThat(code(waiting)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void clientBackAtAnotherCoordinator_theOldCoordinatorsWithdrawalFreesNothing() {
        cluster.hold("m1", "a");
        Future<Grant> old = queued("b", 60_000);
        Future<Grant> back = cluster.acquire("m1", "b", 60_000);
        cluster.time.passMillis(100);
        cluster.member("m2").coordinator().callerGone(key("b"), old);
        cluster.now(cluster.release("m1", "a"));
        assertThat(back.succeeded()).isTrue();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void lateCopyOfATimedOutAcquire_revivesNothing() {
        cluster.hold("m1", "a");
        MemberMessage[] acquire = new MemberMessage[1];
        cluster.lose((to, message) -> {
            if (isAcquire(message) && acquire[0] == null) {
                acquire[0] = message;
            }
            return false;
        });
        Future<Grant> waiting = queued("b", 1_000);
        cluster.time.passMillis(1_200);
        assertThat(code(waiting)).isEqualTo(ErrorCode.TIMEOUT);
        cluster.now(cluster.release("m1", "a"));
        cluster.replay("m1", acquire[0]);
        cluster.time.passMillis(100);
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void reclaim_inSeveralMessages_leavesOutAWaitThatEndsMeanwhile() {
        LockTestCluster small = LockTestCluster.of("m1");
        small.add("m2", TestLimits.withBulk(LockLimits.DEFAULT, 1), Duration.ZERO);
        small.ring(1, List.of("m1"), List.of("m2"));
        small.time.passMillis(1_000);
        small.hold("m1", "holder");
        small.acquire("m2", "stays", 60_000);
        small.acquire("m2", "ends", 60_000);
        small.time.passMillis(100);
        small.sent.clear();

        small.member("m2").coordinator().reclaimer().reclaimAll();
        small.member("m2").coordinator().onCancelled(LockTestCluster.key("ends"), Principal.ANYBODY);
        small.time.passMillis(100);

        assertThat(small.sent)
                .filteredOn(MemberMessage.Commands.class::isInstance)
                .flatExtracting(message -> ((MemberMessage.Commands) message).items())
                .flatExtracting(item -> ((LockCommand.Reclaim) item.command()).waits())
                .extracting(wait -> wait.request().key())
                .containsExactly(LockTestCluster.key("stays"));
    }
}
