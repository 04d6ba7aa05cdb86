package dev.carabiner.internal.holder.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller's time limit holds without a connection or without service, at each step of an acquire. */
final class OutageTest {
    private static final LockOptions TRY = LockOptions.defaults().withTtl(Duration.ofSeconds(10));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("tester");

    private void assertFailsAfter(long millis, Future<?> acquiring) {
        time.passMillis(millis - 1);
        assertThat(acquiring.isComplete()).isFalse();
        time.passMillis(2);
        assertThat(ServiceErrors.is(ErrorCode.UNAVAILABLE, acquiring.cause()))
                .as("%s", acquiring)
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 200, 5_000})
    void acquire_endsTwoSecondsAfterItsWait_andALateGrantIsReleased(long waitMillis) {
        link.disconnect();
        time.passMillis(30_000);

        assertFailsAfter(waitMillis + 2_000, locks.acquire("jobs", TRY.waitingFor(Duration.ofMillis(waitMillis))));

        link.reconnect();
        ScriptedLink.Asked late = link.take("lock.acquire");
        link.grant(late, 7);
        assertThat(link.take("lock.cancel").leaseId()).isEqualTo(late.leaseId());
        assertThat(link.take("lock.release").leaseId()).isEqualTo(late.leaseId());
    }

    @Test
    void acquire_thatConfirmsItsGrant_endsTwoSecondsAfterTheLoss() {
        Future<Lease> acquiring = locks.acquire("jobs", TRY);
        time.passMillis(6_000);
        link.grant(link.take("lock.acquire"), 7);
        link.take("lock.renew");
        link.disconnect();

        assertFailsAfter(2_000, acquiring);
    }

    @Test
    void acquire_thatWaitsForItsCancel_endsTwoSecondsAfterTheLoss() {
        Future<Lease> acquiring = locks.acquire("jobs", TRY);
        time.passMillis(2_000);
        link.fail(link.take("lock.acquire"), ErrorCode.UNAVAILABLE);
        link.take("lock.cancel");
        link.disconnect();

        assertFailsAfter(2_000, acquiring);
    }

    @Test
    void set_doesNotWaitForWhatItGivesBack() {
        Future<LeaseSet> acquiring = locks.acquireAll(List.of("a", "b"), TRY);
        link.grant(link.take("lock.acquire"), 7);
        link.disconnect();

        assertFailsAfter(2_000, acquiring);
        assertThat(link.count("lock.release")).isOne();
    }

    @Test
    void set_whoseWaitHasTimedOut_makesNoLastTry() {
        Future<LeaseSet> acquiring = locks.acquireAll(List.of("a"), TRY.waitingFor(Duration.ofSeconds(5)));
        link.fail(link.take("lock.acquire"), ErrorCode.UNAVAILABLE);
        time.passMillis(5_000);
        link.fail(link.take("lock.acquire"), ErrorCode.TIMEOUT);
        link.disconnect();
        time.passMillis(2_001);

        assertThat(ServiceErrors.is(ErrorCode.TIMEOUT, acquiring.cause())).isTrue();
    }

    @Test
    void acquire_atASilentMember_doesNotNoticeTheFailover() {
        Future<Lease> acquiring = locks.acquire("jobs", TRY.withTtl(Duration.ofMinutes(1)));
        time.passMillis(3_000);
        link.disconnect();
        time.passMillis(100);
        link.reconnect();
        time.passMillis(3_000);
        link.grant(link.take("lock.acquire"), 7);

        assertThat(acquiring.succeeded()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 200, 60_000})
    void acquire_thatNoMemberServes_endsInTimeWhateverFailovers_andALateGrantIsReleased(long waitMillis) {
        link.markServed();
        Future<Lease> acquiring = locks.acquire("jobs", TRY.waitingFor(Duration.ofMillis(waitMillis)));
        time.passMillis(waitMillis);
        for (int failover = 0; failover < 4; failover++) {
            link.disconnect();
            time.passMillis(100);
            link.reconnect();
            time.passMillis(900);
        }

        assertFailsAfter(800, acquiring);

        ScriptedLink.Asked late = link.take("lock.acquire");
        link.grant(late, 7);
        assertThat(link.take("lock.cancel").leaseId()).isEqualTo(late.leaseId());
        assertThat(link.take("lock.release").leaseId()).isEqualTo(late.leaseId());
    }

    @Test
    void acquire_whoseCancelNoMemberServes_endsInTime() {
        link.markServed();
        Future<Lease> acquiring = locks.acquire("jobs", TRY);
        time.passMillis(2_000);
        link.fail(link.take("lock.acquire"), ErrorCode.UNAVAILABLE);
        link.take("lock.cancel");

        assertFailsAfter(2_800, acquiring);
    }

    @Test
    void set_thatNoMemberServes_countsTheTimeOnce() {
        Future<LeaseSet> acquiring = locks.acquireAll(List.of("a", "b", "c"), TRY.waitingFor(Duration.ofSeconds(1)));
        link.grant(link.take("lock.acquire"), 7);
        link.markServed();

        assertFailsAfter(5_800, acquiring);
        assertThat(link.count("lock.release")).isOne();
    }

    @Test
    void acquire_behindRequestsThatAreServed_goesOn() {
        Future<Lease> acquiring = locks.acquire("jobs", TRY.withTtl(Duration.ofMinutes(1)));
        for (int second = 0; second < 9; second += 3) {
            link.markServed();
            time.passMillis(3_000);
        }
        link.grant(link.take("lock.acquire"), 7);

        assertThat(acquiring.succeeded()).isTrue();
    }

    @Test
    void acquire_whoseProcessWasPaused_getsTheResponseThatHasArrived() {
        link.markServed();
        Future<Lease> acquiring = locks.acquire("jobs", TRY.withTtl(Duration.ofMinutes(1)));
        ScriptedLink.Asked asked = link.take("lock.acquire");
        time.pauseMillis(6_000);
        time.passMillis(10);
        link.grant(asked, 7);

        assertThat(acquiring.succeeded()).isTrue();
    }

    @Test
    void wait_withoutEnd_lasts() {
        link.disconnect();
        Future<Lease> acquiring = locks.acquire("jobs", TRY.waitingForEver());
        time.passMillis(600_000);

        assertThat(acquiring.isComplete()).isFalse();
    }
}
