package dev.carabiner.internal.lock.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which holders are told that a lease is lost. */
final class LossSubscriptionsTest {
    private static final LeaseKey A = LockTestCluster.key("a");
    private static final LeaseKey B = LockTestCluster.key("b");
    private static final FencingToken SEVEN = new FencingToken(7);

    private final ManualTime time = new ManualTime();
    private final LossSubscriptions subscriptions = new LossSubscriptions("m1", time);
    private final List<String> told = new ArrayList<>();
    private final LossSubscriptions.Holder holder = holder("one");

    private LossSubscriptions.Holder holder(String name) {
        return subscriptions.open(loss -> told.add(name + " lost " + loss.key().leaseId() + " " + loss.loss()));
    }

    private void lose(LeaseKey key, long token) {
        subscriptions.lost(new Push.LeaseLost("m1", key, new FencingToken(token), Push.Loss.EXPIRED, ""));
    }

    private static void renew(LossSubscriptions.Holder caller, LeaseKey key) {
        caller.renewed(key, caller.onRequest(key), SEVEN, 10_000);
    }

    private static void acquireToClose(LossSubscriptions.Holder caller, LeaseKey key) {
        caller.granted(key, caller.onRequest(key), SEVEN, 10_000, true);
    }

    @Test
    void leave_whileAGrantWasOnItsWayAnotherCallerAsked_sparesTheLease() {
        LossSubscriptions.Holder other = holder("other");
        acquireToClose(holder, A);
        long repeat = holder.onRequest(A);
        var _ = other.onRequest(A);
        holder.granted(A, repeat, SEVEN, 10_000, true);
        assertThat(holder.leave()).isEmpty();
    }

    @Test
    void leave_ofACallerThatAcquiredAgain_hasTheLeaseOfTheEarlierCaller() {
        LossSubscriptions.Holder reconnected = holder("reconnected");
        acquireToClose(holder, A);
        acquireToClose(reconnected, A);
        assertThat(holder.leave()).isEmpty(); // The member notices the end of the first connection only now.
        holder.close();
        assertThat(reconnected.leave()).containsOnlyKeys(A);
    }

    /** A connection that was replaced may still deliver what its client sent before. */
    @Test
    void leave_afterALateAcquireOverAReplacedConnection_sparesTheLease() {
        LossSubscriptions.Holder replaced = holder("replaced");
        acquireToClose(holder, A);
        acquireToClose(replaced, A); // Sent before the client connected again, and late.
        assertThat(replaced.leave()).isEmpty();
    }

    @Test
    void leave_onceNoOtherCallerCanCountOnTheLease_hasIt() {
        LossSubscriptions.Holder silent = holder("silent");
        acquireToClose(silent, A);
        time.passMillis(5_000);
        acquireToClose(holder, A);
        time.passMillis(4_999);
        acquireToClose(holder, A);
        assertThat(holder.leave()).isEmpty();
        time.passMillis(1);
        assertThat(holder.leave()).containsOnlyKeys(A);
    }

    @Test
    void leave_afterManyOthersHaveAsked_sparesTheLease() {
        acquireToClose(holder, A);
        for (int i = 0; i < 100; i++) {
            var _ = holder("other").onRequest(A);
        }
        time.passMillis(10_000);
        assertThat(holder.leave()).isEmpty();
    }

    @Test
    void granted_afterAnotherCallerHasRenewed_leavesTheLeaseToThatCaller() {
        LossSubscriptions.Holder other = holder("other");
        acquireToClose(holder, A);
        long repeat = holder.onRequest(A);
        renew(other, A);
        holder.granted(A, repeat, SEVEN, 10_000, true); // Repeated on the way, and answered late.
        assertThat(holder.leave()).isEmpty();
        lose(A, 7);
        assertThat(told).containsExactly("other lost a EXPIRED");
    }

    @Test
    void leave_afterAnotherCallerWasRefused_hasTheLease() {
        LossSubscriptions.Holder stranger = holder("stranger");
        acquireToClose(holder, A);
        long asked = stranger.onRequest(A);
        assertThat(holder.leave()).isEmpty();
        stranger.refused(A, asked);
        assertThat(holder.leave()).containsOnlyKeys(A);
    }

    @Test
    void lost_isToldToItsHolderOnce() {
        renew(holder, A);
        renew(holder, B);
        lose(A, 7);
        lose(A, 7);
        assertThat(told).containsExactly("one lost a EXPIRED");
        assertThat(subscriptions.size()).isEqualTo(1);
    }

    @Test
    void lost_afterAnEnd_isNotTold() {
        renew(holder, A);
        holder.ended(A, SEVEN);
        lose(A, 7);
        renew(holder, B);
        holder.close();
        lose(B, 7);
        renew(holder, A);
        assertThat(told).isEmpty();
        assertThat(subscriptions.size()).isZero();
    }

    @Test
    void lost_anEarlierLeaseOfThatId_saysNothingOfThisOne() {
        renew(holder, A);
        lose(A, 6);
        assertThat(told).isEmpty();
        lose(A, 7);
        assertThat(told).hasSize(1);
    }

    @Test
    void holds_byAnother_takesItOver() {
        LossSubscriptions.Holder other = holder("other");
        renew(holder, A);
        renew(other, A);
        holder.close();
        lose(A, 7);
        assertThat(told).containsExactly("other lost a EXPIRED");
    }

    @Test
    void ended_byAnother_isToldToTheOneThatHoldsIt() {
        LossSubscriptions.Holder other = holder("other");
        renew(other, A);
        holder.ended(A, new FencingToken(6)); // A repeated release of an earlier grant.
        assertThat(told).isEmpty();
        holder.ended(A, SEVEN);
        assertThat(told).containsExactly("other lost a RELEASED");
        assertThat(subscriptions.size()).isZero();
    }

    @Test
    void leave_hasWhatNoOtherCallerHasAskedForSince() {
        LossSubscriptions.Holder other = holder("other");
        acquireToClose(holder, A);
        holder.granted(B, holder.onRequest(B), SEVEN, 10_000, false);
        renew(holder, A);
        assertThat(holder.leave()).containsOnlyKeys(A);
        long asked = other.onRequest(A); // The answer to this caller may come after the holder has closed.
        assertThat(holder.leave()).isEmpty();
        other.renewed(A, asked, SEVEN, 10_000);
        assertThat(other.leave()).isEmpty();
        acquireToClose(other, A);
        assertThat(other.leave()).containsOnlyKeys(A);
    }

    @Test
    void holds_forACallerThatNeverCloses_isForgottenAfterTwiceItsTimeAndTenSeconds() {
        for (int i = 0; i < 1_000; i++) {
            renew(holder, LockTestCluster.key("old" + i));
        }
        time.passMillis(29_999);
        for (int i = 0; i < 2_000; i++) {
            renew(holder, LockTestCluster.key("new" + i));
        }
        assertThat(subscriptions.size()).isEqualTo(3_000);
        time.passMillis(1);
        // After as many additions as there are entries, all entries have been checked.
        for (int i = 0; i < 3_001; i++) {
            renew(holder, A);
        }
        assertThat(subscriptions.size()).isEqualTo(2_001);
        lose(LockTestCluster.key("old1"), 7);
        assertThat(told).isEmpty();
    }
}
