package dev.carabiner.internal.lock.coordinator;

import static dev.carabiner.internal.lock.service.LockTestCluster.LOCK;
import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static dev.carabiner.internal.lock.service.LockTestCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the confirmation that travels with a release. m1 owns the lock, and a caller of m2 holds it as {@code a}. */
final class EarlyConfirmationTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2", "m3");
    private final LockCoordinator coordinator = cluster.member("m2").coordinator();

    EarlyConfirmationTest() {
        cluster.hold("m2", "a");
    }

    private Future<Grant> queued(String member, String id) {
        Future<Grant> waiting = cluster.acquire(member, id, 60_000);
        cluster.time.passMillis(50);
        assertThat(waiting.isComplete()).isFalse();
        return waiting;
    }

    private Future<LockReply> release() {
        Future<LockReply> released = cluster.release("m2", "a");
        coordinator.onReleaseSent(LOCK);
        return released;
    }

    @Test
    void release_withTheNextWaitAtTheSameMember_handsOverInOneRoundForTheWholeTtl() {
        Future<Grant> b = queued("m2", "b");
        Future<Grant> c = queued("m2", "c");
        cluster.sent.clear();

        cluster.now(release());

        assertThat(cluster.sent)
                .filteredOn(MemberMessage.Commands.class::isInstance)
                .hasSize(1);
        assertThat(b.result().waitedMillis()).as("counts from the release").isEqualTo(100);
        cluster.time.passMillis(9_000);
        assertThat(cluster.holders()).containsExactly("b");
        assertThat(c.isComplete()).isFalse();
    }

    @Test
    void release_withAnOlderWaitElsewhere_keepsTheOrder() {
        Future<Grant> b = queued("m3", "b");
        Future<Grant> c = queued("m2", "c");

        cluster.now(release());
        assertThat(b.succeeded()).isTrue();
        assertThat(c.isComplete()).isFalse();

        cluster.now(cluster.release("m3", "b"));
        assertThat(c.succeeded()).isTrue();
    }

    @Test
    void grant_toTheSameLeaseIdAtADeadMember_isNotConfirmedByAnotherOne() {
        Future<Grant> here = queued("m2", "b");
        Future<Grant> there = queued("m3", "b");
        cluster.kill("m3");

        cluster.now(release());

        assertThat(there.failed()).isTrue();
        assertThat(here.isComplete()).as("m3 may still withdraw that grant").isFalse();
    }

    @Test
    void letGo_beforeTheAnswer_stillDeliversTheLease() {
        Future<Grant> b = queued("m2", "b");
        Future<LockReply> released = release();

        coordinator.redirect(key("b"), b);
        cluster.now(released);

        assertThat(b.succeeded()).isTrue();
    }

    @Test
    void letGo_afterAllAnswersWereLost_leavesNoLeaseWithoutAHolder() {
        Future<Grant> b = queued("m2", "b");
        Future<Grant> c = queued("m3", "c");
        cluster.lose((to, message) -> to.equals("m2"));
        var _ = release();
        cluster.time.passMillis(1_900);

        coordinator.redirect(key("b"), b);
        cluster.time.passMillis(1_900);

        assertThat(code(b)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(c.succeeded()).isTrue();
    }

    @Test
    void repeat_afterTheConfirmationLeft_getsTheAnswerToALaterOne() {
        Future<Grant> first = queued("m2", "b");
        cluster.delay(Duration.ofMillis(300));
        var _ = release();
        cluster.time.passMillis(500);

        Future<Grant> repeat = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(200);
        assertThat(repeat.isComplete())
                .as("its lease would count from too late")
                .isFalse();
        cluster.time.passMillis(1_000);

        assertThat(first.failed()).isTrue();
        assertThat(repeat.succeeded()).isTrue();
    }

    @Test
    void letGo_afterOneAnswerWasLost_findsTheLease() {
        Future<Grant> b = queued("m2", "b");
        cluster.lose((to, message) -> to.equals("m2"));
        var _ = release();
        cluster.time.passMillis(1_900);
        cluster.loseNothing();

        coordinator.redirect(key("b"), b);

        assertThat(cluster.now(b).token()).isEqualTo(cluster.held("b").token());
    }

    @Test
    void letGo_afterAConfirmationThatCameTooEarly_keepsThePlace() {
        Future<Grant> b = queued("m3", "b");
        Future<Grant> c = queued("m2", "c");
        Future<Grant> d = queued("m3", "d");
        cluster.now(release());

        coordinator.redirect(key("c"), c);
        assertThat(code(c)).as("needs no answer of the owner").isEqualTo(ErrorCode.UNAVAILABLE);
        Future<Grant> again = queued("m3", "c");
        cluster.now(cluster.release("m3", "b"));

        assertThat(b.succeeded()).isTrue();
        assertThat(again.succeeded()).isTrue();
        assertThat(d.isComplete()).isFalse();
    }

    @Test
    void wait_thatEndsWhileItsConfirmationIsUnderWay_isToldAtOnce() {
        Future<Grant> b = queued("m2", "b");
        cluster.lose((to, message) -> to.equals("m2")); // The notice of the cancel comes below.
        cluster.now(cluster.call(
                "m3", origin -> new LockCommand.Cancel(origin, key("b"), Optional.empty(), Principal.ANYBODY)));
        cluster.loseNothing();
        cluster.delay(Duration.ofMillis(10));
        assertThat(b.isComplete()).isFalse();

        coordinator.onReleaseSent(LOCK);
        coordinator.onWaitEnded(new Push.WaitEnded(new InvocationId("m2", 2), key("b"), Refusal.LOST, "cancelled"));
        cluster.time.passMillis(100);

        assertThat(code(b)).isEqualTo(ErrorCode.LOST);
    }
}
