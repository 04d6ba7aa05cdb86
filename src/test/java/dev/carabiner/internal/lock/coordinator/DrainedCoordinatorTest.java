package dev.carabiner.internal.lock.coordinator;

import static dev.carabiner.internal.lock.service.LockTestCluster.code;
import static dev.carabiner.internal.lock.service.LockTestCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens to a wait whose coordinator leaves in order. A caller of m1, the owner, holds
 * {@code a}; {@code b} waits at m2, which leaves, and {@code c} behind it at m3. A ring that does
 * not name m2 at all is one that m2 has left.
 */
final class DrainedCoordinatorTest {
    private final LockTestCluster cluster = LockTestCluster.served("m2", "m3");

    private Future<Grant> b = Promise.<Grant>promise().future();
    private Future<Grant> c = b;

    private void queue() {
        cluster.hold("m1", "a");
        b = cluster.acquire("m2", "b", 60_000);
        cluster.time.passMillis(50);
        c = cluster.acquire("m3", "c", 60_000);
        cluster.time.passMillis(50);
        assertThat(b.isComplete() || c.isComplete()).isFalse();
    }

    private void m2LetsGo() {
        cluster.member("m2").coordinator().reclaimer().reclaimAll();
        cluster.time.passMillis(10);
        cluster.member("m2").coordinator().redirect(key("b"), b);
    }

    private void m2IsGone() {
        cluster.kill("m2");
        cluster.ring(2, List.of("m1"), List.of("m3"));
        cluster.time.passMillis(10);
    }

    private static boolean withdraws(MemberMessage message) {
        return message instanceof Commands ask
                && ask.items().stream().anyMatch(item -> item.command() instanceof LockCommand.Withdraw);
    }

    @Test
    void letGo_queued_isUnavailableAndWithdrawnNowhere() {
        queue();
        m2LetsGo();
        cluster.time.passMillis(100);
        assertThat(code(b)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.sent).noneMatch(DrainedCoordinatorTest::withdraws);
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
    }

    @Test
    void letGo_askedForAtAnotherCoordinatorAfterTheMemberIsGone_keepsThePlace() {
        queue();
        m2LetsGo();
        m2IsGone();
        cluster.time.passMillis(3_500);
        Future<Grant> back = cluster.acquire("m3", "b", 60_000);
        cluster.time.passMillis(50);
        cluster.now(cluster.release("m1", "a"));
        assertThat(back.succeeded()).isTrue();
        assertThat(c.isComplete()).isFalse();
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void letGo_askedForElsewhereBeforeTheMemberIsGone_keepsThePlace() {
        queue();
        m2LetsGo();
        Future<Grant> back = cluster.acquire("m3", "b", 60_000);
        cluster.time.passMillis(50);
        m2IsGone();
        cluster.time.passMillis(8_000); // Longer than an unreclaimed wait lasts, shorter than a's lease.
        cluster.now(cluster.release("m1", "a"));
        assertThat(back.succeeded()).isTrue();
        assertThat(c.isComplete()).isFalse();
    }

    @Test
    void letGo_grantedWhileTheCallerIsOnItsWay_isTheirsOnArrival() {
        queue();
        m2LetsGo();
        m2IsGone();
        cluster.now(cluster.release("m1", "a"));
        assertThat(cluster.holders()).containsExactly("b");
        Future<Grant> back = cluster.acquire("m3", "b", 60_000);
        cluster.time.passMillis(100);
        assertThat(back.succeeded()).isTrue();
        // The lease lasts for its whole time to live, not just for the rest of an
        // unconfirmed grant.
        cluster.time.passMillis(9_000);
        assertThat(cluster.holders()).containsExactly("b");
    }

    @Test
    void letGo_callerNeverComesBack_delaysTheNextForThreeSecondsAtMost() {
        queue();
        m2LetsGo();
        m2IsGone();
        cluster.now(cluster.release("m1", "a"));
        cluster.time.passMillis(3_100);
        assertThat(c.succeeded()).isTrue();
    }

    @Test
    void letGo_callerNeverComesBackWhileTheLockIsHeld_leavesTheQueueAfterSixSeconds() {
        queue();
        m2LetsGo();
        m2IsGone();
        cluster.now(cluster.renew("m1", "a"));
        cluster.time.passMillis(6_200);
        cluster.now(cluster.release("m1", "a"));
        assertThat(c.succeeded()).isTrue();
    }

    @Test
    void letGo_shardMovesMeanwhile_keepsThePlace() {
        queue();
        m2LetsGo();
        m2IsGone();
        cluster.ring(3, List.of("m3"), List.of("m1"));
        cluster.time.passMillis(1_000);
        Future<Grant> back = cluster.acquire("m3", "b", 60_000);
        cluster.time.passMillis(50);
        cluster.now(cluster.release("m1", "a"));
        assertThat(back.succeeded()).isTrue();
        assertThat(c.isComplete()).isFalse();
    }

    @Test
    void letGo_whileItIsBeingAskedFor_isLetGoOnceItIsQueued() {
        cluster.hold("m1", "a");
        b = cluster.acquire("m2", "b", 60_000);
        cluster.member("m2").coordinator().redirect(key("b"), b);
        assertThat(b.isComplete()).isFalse();
        cluster.time.passMillis(50);
        assertThat(code(b)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.sent).noneMatch(DrainedCoordinatorTest::withdraws);
        c = cluster.acquire("m3", "c", 60_000);
        cluster.time.passMillis(50);
        Future<Grant> back = cluster.acquire("m3", "b", 60_000);
        cluster.time.passMillis(50);
        cluster.now(cluster.release("m1", "a"));
        assertThat(back.succeeded()).isTrue();
        assertThat(c.isComplete()).isFalse();
    }

    @Test
    void letGo_grantOnItsWay_isDelivered() {
        queue();
        cluster.lose((to, message) -> to.equals("m2") && message instanceof MemberMessage.Replies);
        cluster.now(cluster.release("m1", "a"));
        cluster.member("m2").coordinator().redirect(key("b"), b);
        cluster.loseNothing();
        cluster.time.passMillis(1_100);
        assertThat(b.succeeded()).isTrue();
    }

    @Test
    void letGo_ofAnotherCallersFuture_changesNothing() {
        queue();
        Future<Grant> again = cluster.acquire("m2", "b", 60_000);
        cluster.member("m2").coordinator().redirect(key("b"), b);
        cluster.now(cluster.release("m1", "a"));
        assertThat(again.succeeded()).isTrue();
    }

    @Test
    void giveUpAll_leavesNothingBehind() {
        queue();
        cluster.member("m2").coordinator().giveUpAll();
        cluster.time.passMillis(50);
        assertThat(code(b)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(cluster.member("m2").coordinator().waiting()).isZero();
        cluster.now(cluster.release("m1", "a"));
        assertThat(c.succeeded()).isTrue();
    }

    @Test
    void deathOfAMemberThatWasNotLeaving_forgetsItsWaitsAtOnce() {
        RingView leaving = ManualRing.viewOf(2, List.of("m1"), List.of("m2", "m3"));
        List<Member> active =
                ManualRing.viewOf(2, List.of("m1", "m2", "m3"), List.of()).members();
        cluster.ring("m1", new RingView(2, active, leaving.ring()));
        queue();
        cluster.kill("m2");
        cluster.ring(3, List.of("m1"), List.of("m3"));
        cluster.time.passMillis(10);
        cluster.now(cluster.release("m1", "a"));
        assertThat(c.succeeded()).isTrue();
    }
}
