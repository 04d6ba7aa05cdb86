package dev.carabiner.internal.holder.scope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.Warnings;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import dev.carabiner.internal.holder.TestVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a lease lasts as long as its holder's work, and no longer. */
final class CallerScopesTest {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(3)).waitingFor(Duration.ofMinutes(10));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("tester");
    private final TestVerticle verticle = new TestVerticle("Billing");
    private final Promise<String> work = Promise.promise();
    private final List<Lease> working = new ArrayList<>();

    private Future<String> beginWork() {
        Future<String> done = time.as(
                verticle,
                () -> locks.withLock("jobs", OPTIONS, lease -> {
                    working.add(lease);
                    return work.future();
                }));
        link.grant(link.take("lock.acquire"), 7);
        return done;
    }

    private Lease acquired(LockOptions options) {
        Future<Lease> acquiring = time.as(verticle, () -> locks.acquire("plain", options));
        link.grant(link.take("lock.acquire"), 8);
        return acquiring.result();
    }

    /** Lets time pass, in which the holder must send nothing but renewals. */
    private void passRenewed(long millis) {
        for (long passed = 0; passed < millis; passed += 10) {
            time.passMillis(10);
            while (!link.isQuiet()) {
                link.renew(link.take("lock.renew"), 7, 3_000);
            }
        }
    }

    private void confirm(String op) {
        link.answer(link.take(op), new JsonObject());
    }

    private static String code(Future<?> failed) {
        return ((LockException) failed.cause()).code();
    }

    @Test
    void close_whileWorkRuns_renewsItsLeaseAndReleasesItAfterTheWork() {
        Future<String> done = beginWork();
        Future<Void> closing = locks.close();

        passRenewed(9_000);
        assertThat(closing.isComplete()).isFalse();
        work.complete("done");
        confirm("lock.release");

        assertThat(done.result()).isEqualTo("done");
        assertThat(closing.succeeded()).isTrue();
        assertThat(working.get(0).lost().isComplete()).isFalse();
        assertThat(verticle.hooks()).isZero();
    }

    @Test
    void close_withWorkThatDoesNotEnd_tellsItAndLeavesItsLeaseToExpire() {
        Future<String> done = beginWork();
        Future<Void> closing = locks.close();

        passRenewed(10_000);

        assertThat(working.get(0).lost().result()).isEqualTo(Lease.Loss.GONE);
        assertThat(closing.succeeded()).isTrue();
        time.passMillis(60_000);
        assertThat(link.isQuiet()).isTrue();
        work.complete("late");
        confirm("lock.release");
        assertThat(code(done)).isEqualTo("lost");
    }

    @Test
    void close_withAPlainLease_keepsItForTheWorkAndTellsItsHolderBeforeTheRelease() {
        var _ = beginWork();
        Lease plain = acquired(OPTIONS);
        List<Long> releasesWhenTold = new ArrayList<>();
        plain.lost().onSuccess(how -> releasesWhenTold.add(link.sent("lock.release", plain.leaseId())));
        Future<Void> closing = locks.close();
        passRenewed(4_000);
        assertThat(plain.isHeld()).isTrue();

        work.complete("done");

        confirm("lock.release");
        assertThat(closing.isComplete()).isFalse();
        confirm("lock.release");
        assertThat(releasesWhenTold).containsExactly(0L);
        assertThat(plain.lost().result()).isEqualTo(Lease.Loss.GONE);
        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void close_whileWorkRuns_servesItsVerticleAloneAndUntilThatWorkEnds() {
        var _ = beginWork();
        Future<Lease> earlier = time.as(verticle, () -> locks.acquire("earlier", OPTIONS));
        ScriptedLink.Asked unanswered = link.take("lock.acquire");
        Future<Void> closing = locks.close();
        confirm("lock.cancel");
        assertThat(code(earlier)).isEqualTo("unavailable");
        assertThat(link.sent("lock.cancel", unanswered.leaseId())).isOne();

        Future<Lease> outside = locks.acquire("other", OPTIONS);
        Future<Lease> newcomer = time.as(new TestVerticle("New"), () -> locks.acquire("other", OPTIONS));
        Future<Lease> nested = time.as(verticle, () -> locks.acquire("nested", OPTIONS));
        assertThat(link.take("lock.acquire").args().getString("lock")).isEqualTo("nested");
        assertThat(List.of(code(outside), code(newcomer))).containsOnly("unavailable");
        work.complete("done");

        confirm("lock.cancel"); // Before the release, which could grant the wait.
        confirm("lock.release");
        assertThat(code(nested)).isEqualTo("unavailable");
        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void shutdown_withdrawsTheEarlierWaitsOfAVerticleWhenItBeginsToStop() {
        var _ = locks.beginToClose();
        Future<Lease> earlier = time.as(verticle, () -> locks.acquire("jobs", OPTIONS));
        ScriptedLink.Asked asked = link.take("lock.acquire");
        time.passMillis(1_000);
        assertThat(link.isQuiet()).isTrue();

        verticle.beginToStop();
        Future<Lease> inStop = time.as(verticle, () -> locks.acquire("tidying", OPTIONS));
        ScriptedLink.Asked tidying = link.take("lock.acquire");
        time.passMillis(100);

        confirm("lock.cancel");
        assertThat(link.sent("lock.cancel", asked.leaseId())).isOne();
        assertThat(code(earlier)).isEqualTo("unavailable");
        time.passMillis(1_000);
        link.grant(tidying, 8);
        assertThat(inStop.succeeded()).isTrue();
    }

    @Test
    void undeploy_withdrawsWaitsAndCampaignsAndRefusesLaterRequests() {
        Future<Lease> waiting = time.as(verticle, () -> locks.acquire("jobs", OPTIONS));
        Future<Leadership> campaign =
                time.as(verticle, () -> locks.election("cron").campaign("me"));
        Future<Lease> ofAnother = locks.acquire("jobs", OPTIONS);
        List<ScriptedLink.Asked> asked =
                List.of(link.take("lock.acquire"), link.take("lock.acquire"), link.take("lock.acquire"));

        Future<Void> undeployed = verticle.stopped();

        confirm("lock.cancel");
        assertThat(undeployed.isComplete()).isFalse();
        confirm("lock.cancel");
        assertThat(undeployed.succeeded()).isTrue();
        assertThat(waiting.cause()).hasMessageContaining("verticle Billing is undeployed");
        assertThat(code(campaign)).isEqualTo("unavailable");
        assertThat(ofAnother.isComplete()).isFalse();
        link.grant(asked.get(1), 9); // It crossed the cancel.
        confirm("lock.release");
        Future<Lease> late = time.as(verticle, () -> locks.acquire("jobs", OPTIONS));
        assertThat(link.isQuiet()).isTrue();
        assertThat(code(late)).isEqualTo("unavailable");
    }

    @Test
    void undeploy_withWorkThatNeverEnds_doesNotWaitAndStopsRenewingAfterTheBound() {
        var _ = beginWork();

        Future<Void> undeployed = verticle.stopped();

        passRenewed(9_990);
        assertThat(undeployed.succeeded()).isTrue();
        assertThat(working.get(0).isHeld()).isTrue();
        passRenewed(10);
        assertThat(working.get(0).lost().result()).isEqualTo(Lease.Loss.GONE);
        time.passMillis(60_000);
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void undeploy_endsALeadershipAndALeaseThatEndsWithIt() {
        Lease lease = acquired(OPTIONS.endingWithVerticle().shared());
        Future<Leadership> campaign =
                time.as(verticle, () -> locks.election("cron").campaign("me"));
        link.grant(link.take("lock.acquire"), 9);

        Future<Void> undeployed = verticle.stopped();

        confirm("lock.release");
        confirm("lock.release");
        assertThat(undeployed.succeeded()).isTrue();
        assertThat(lease.lost().result()).isEqualTo(Lease.Loss.GONE);
        assertThat(campaign.result().lost().result()).isEqualTo(Lease.Loss.GONE);
        assertThat(time.pending()).isZero();
    }

    @Test
    void undeploy_keepsAPlainLeaseWithOneWarningUntilTheLocksClose() {
        Lease lease = acquired(OPTIONS);
        try (Warnings warnings = Warnings.open()) {
            Future<Void> undeployed = verticle.stopped();
            passRenewed(60_000);

            assertThat(undeployed.succeeded()).isTrue();
            assertThat(lease.isHeld()).isTrue();
            assertThat(warnings.with("stays held")).singleElement().asString().contains("plain", "Billing");
        }
        Future<Void> closing = locks.close();
        confirm("lock.release");
        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void grant_thatReachesAVerticleWhichIsGone_beginsNoWork() {
        Future<String> done = time.as(verticle, () -> locks.withLock("jobs", OPTIONS, lease -> work.future()));
        ScriptedLink.Asked asked = link.take("lock.acquire");
        asked.answer().complete(JsonObject.of("token", 7, "ttl", 3_000, "waited", 0));

        var _ = verticle.stopped();

        confirm("lock.release");
        assertThat(code(done)).isEqualTo("unavailable");
    }

    @Test
    void cancel_ofAWait_endsWhenTheServiceHasConfirmedIt() {
        LockRequest request = locks.request("jobs", OPTIONS);
        ScriptedLink.Asked asked = link.take("lock.acquire");

        Future<Void> cancelled = request.cancel();

        link.fail(link.take("lock.cancel"), ErrorCode.UNAVAILABLE);
        assertThat(code(request.granted())).isEqualTo("timeout");
        assertThat(cancelled.isComplete()).isFalse();
        time.passMillis(50);
        assertThat(link.sent("lock.cancel", asked.leaseId())).isEqualTo(2);
        confirm("lock.cancel");
        assertThat(cancelled.succeeded()).isTrue();
    }

    @Test
    void cancel_afterTheGrant_tellsTheHolderAndReleases() {
        LockRequest request = locks.request("jobs", OPTIONS);
        link.grant(link.take("lock.acquire"), 7);

        Future<Void> cancelled = request.cancel();
        Future<Void> again = request.cancel();

        ScriptedLink.Asked release = link.take("lock.release");
        assertThat(request.granted().result().lost().result()).isEqualTo(Lease.Loss.GONE);
        assertThat(cancelled.isComplete()).isFalse();
        link.answer(release, new JsonObject());
        assertThat(List.of(cancelled.succeeded(), again.succeeded())).containsOnly(true);
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void cancel_ofARequestThatWasRefused_sendsNothing() {
        LockRequest request = locks.request("..", OPTIONS);

        Future<Void> cancelled = request.cancel();

        assertThat(link.isQuiet()).isTrue();
        assertThat(code(request.granted())).isEqualTo("bad_request");
        assertThat(cancelled.succeeded()).isTrue();
    }
}
