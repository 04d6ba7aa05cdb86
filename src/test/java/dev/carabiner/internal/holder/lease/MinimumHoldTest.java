package dev.carabiner.internal.holder.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import dev.carabiner.internal.holder.ScriptedLink.Asked;
import dev.carabiner.internal.holder.TestVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a holder never frees a lock before its minimum hold is over. */
final class MinimumHoldTest {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(9)).heldAtLeast(Duration.ofSeconds(30));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("tester");

    @CanIgnoreReturnValue
    private Lease acquired(LockOptions options) {
        Future<Lease> lease = locks.acquire("jobs", options);
        link.grant(link.take("lock.acquire"), 7);
        return lease.result();
    }

    @CanIgnoreReturnValue
    private Asked releaseWithAfter(long millis) {
        Asked asked = link.take("lock.release");
        assertThat(asked.args().getLong("after")).isEqualTo(millis);
        return asked;
    }

    @Test
    void release_asksForTheRemainder_andARetryForLess() {
        Lease lease = acquired(OPTIONS);
        time.passMillis(1_000);

        Future<Void> released = lease.release();
        link.fail(releaseWithAfter(29_000), ErrorCode.UNAVAILABLE);
        time.passMillis(50);
        link.answer(releaseWithAfter(28_950), new JsonObject());

        time.passMillis(60_000);
        assertThat(released.succeeded()).isTrue();
        assertThat(link.isQuiet()).isTrue();
        assertThat(lease.lost().isComplete()).isFalse();
    }

    @Test
    void release_whenTheHoldIsOver_isAPlainOne() {
        Lease lease = acquired(OPTIONS.heldAtLeast(Duration.ofSeconds(1)));
        time.passMillis(1_000);

        lease.close();

        assertThat(link.take("lock.release").args().fieldNames()).doesNotContain("after");
    }

    @Test
    void close_keepsTheLockToo() {
        acquired(OPTIONS);

        var _ = locks.close();

        releaseWithAfter(30_000);
    }

    @Test
    void close_underWorkThatDoesNotEnd_leavesTheLeaseToExpireAfterTheHold() {
        var _ = locks.withLock(
                "jobs",
                OPTIONS.withTtl(Duration.ofMinutes(1)).heldAtLeast(Duration.ofMinutes(5)),
                lease -> Promise.promise().future());
        link.grant(link.take("lock.acquire"), 7);

        Future<Void> closed = locks.close();
        time.passMillis(10_000);

        Asked renewal = link.take("lock.renew");
        assertThat(renewal.args().getLong("ttl")).isEqualTo(290_000);
        assertThat(closed.isComplete()).isFalse();
        link.renew(renewal, 7, 290_000);
        assertThat(closed.succeeded()).isTrue();
        assertThat(link.count("lock.release")).isZero();
    }

    @Test
    void close_underWorkWhoseLeaseOutlastsTheHold_sendsNothing() {
        var _ = locks.withLock(
                "jobs",
                OPTIONS.withTtl(Duration.ofMinutes(1)),
                lease -> Promise.promise().future());
        link.grant(link.take("lock.acquire"), 7);

        Future<Void> closed = locks.close();
        time.passMillis(10_000);

        assertThat(closed.succeeded()).isTrue();
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void renew_withAShorterTimeToLive_isAskedForOnlyWithoutAutomaticRenewal() {
        var _ = ((HolderLease) acquired(OPTIONS)).renewHere(1_000);
        assertThat(link.take("lock.renew").args().getLong("ttl")).isEqualTo(9_000);

        var _ = ((HolderLease) acquired(OPTIONS.withoutRenewal())).renewHere(1_000);
        assertThat(link.take("lock.renew").args().getLong("ttl")).isEqualTo(1_000);
    }

    @Test
    void downgrade_countsAsDoneUnlessItIsRefusedForCertain() {
        HolderLease lease = (HolderLease) acquired(LockOptions.defaults());

        var _ = lease.downgrade();
        link.fail(link.take("lock.downgrade"), ErrorCode.CONFLICT);
        assertThat(lease.isDowngraded()).isFalse();

        var _ = lease.downgrade();
        link.fail(link.take("lock.downgrade"), ErrorCode.UNAVAILABLE);
        assertThat(lease.isDowngraded()).isTrue();
    }

    @Test
    void undeploy_keepsTheLockToo() {
        TestVerticle verticle = new TestVerticle("Billing");
        Lease unusedLease = time.as(verticle, () -> acquired(OPTIONS.endingWithVerticle()));

        var _ = verticle.stopped();

        releaseWithAfter(30_000);
    }

    @Test
    void cancel_afterTheGrant_keepsNothing() {
        LockRequest request = locks.request("jobs", OPTIONS);
        link.grant(link.take("lock.acquire"), 7);

        var _ = request.cancel();

        assertThat(link.take("lock.release").args().fieldNames()).doesNotContain("after");
    }

    @Test
    void acquire_withAHoldBeyondTheLimit_isRefusedAndHoldsNothing() {
        LockOptions tooLong = OPTIONS.heldAtLeast(Duration.ofHours(25));

        List<Future<?>> refused = List.of(locks.acquire("jobs", tooLong), locks.acquireAll(List.of("a", "b"), tooLong));

        link.take("lock.acquire");
        link.take("lock.acquire");
        link.answer(link.take("lock.cancel"), new JsonObject());
        link.answer(link.take("lock.cancel"), new JsonObject());
        assertThat(refused)
                .map(failed -> failed.cause().getMessage())
                .containsOnly("atLeast: 25h (expected: at most 24h, the members' locks.ttl.max)");
    }

    @Test
    void acquire_withAHoldThatWasAllowedBefore_doesNotAskAgain() {
        acquired(OPTIONS);
        acquired(OPTIONS);

        assertThat(link.holdChecks()).isOne();
    }

    @Test
    void release_forLongerThanMembersAllow_failsAndNeverReleasesPlainly() {
        Future<Void> released = acquired(OPTIONS).release();

        link.fail(releaseWithAfter(30_000), ErrorCode.BAD_REQUEST, "after: 30000 (expected: 0 to 10000)");

        time.passMillis(60_000);
        assertThat(((LockException) released.cause()).code()).isEqualTo("bad_request");
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void downgrade_thatIsRefused_leavesTheLeaseHeld_unlessItIsLost() {
        Lease lease = acquired(LockOptions.defaults());

        Future<Void> refused = lease.downgrade();
        link.fail(link.take("lock.downgrade"), ErrorCode.CONFLICT);
        assertThat(((LockException) refused.cause()).code()).isEqualTo("conflict");
        assertThat(lease.isHeld()).isTrue();

        Future<Void> late = lease.downgrade();
        link.fail(link.take("lock.downgrade"), ErrorCode.LOST);
        assertThat(((LockException) late.cause()).code()).isEqualTo("lost");
        assertThat(lease.lost().result()).isEqualTo(Lease.Loss.GONE);
    }
}
