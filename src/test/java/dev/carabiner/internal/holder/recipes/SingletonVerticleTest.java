package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.Leadership;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.SingletonOptions;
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

/** Tests when a singleton verticle starts and stops, and when it gives its lease back. */
final class SingletonVerticleTest {
    private static final SingletonOptions OPTIONS =
            SingletonOptions.defaults().within(Duration.ofSeconds(10), Duration.ofSeconds(3));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("here");
    private final Stage stage = new Stage();
    private final SingletonDeployment singleton = locks.deploySingleton("cron", OPTIONS, stage);

    /** Deploys nothing, but records when it should. */
    private final class Stage implements Deployer {
        private final List<Leadership> terms = new ArrayList<>();
        private final List<String> undeployed = new ArrayList<>();
        private Promise<String> starting = Promise.promise();
        private Promise<Void> stopping = Promise.promise();

        @Override
        public Future<String> deploy(Leadership leadership) {
            terms.add(leadership);
            starting = Promise.promise();
            stopping = Promise.promise();
            return starting.future();
        }

        @Override
        public Future<Void> undeploy(String id) {
            undeployed.add(id);
            return stopping.future();
        }

        @Override
        public Future<Void> undeployed(String id) {
            return stopping.future();
        }

        void started(String id) {
            starting.complete(id);
            time.settle();
        }

        void failed() {
            starting.fail(new IllegalStateException("no database"));
            time.settle();
        }

        void stopped() {
            stopping.complete();
            time.settle();
        }
    }

    @CanIgnoreReturnValue
    private String elected(long term) {
        ScriptedLink.Asked campaign = link.take("lock.acquire");
        assertThat(campaign.args().getString("lock")).isEqualTo("election/cron");
        assertThat(campaign.args().getString("holder")).isEqualTo("here");
        link.grant(campaign, term);
        return campaign.leaseId();
    }

    /** Lets time pass while the service renews the lease. */
    private void passRenewed(long millis) {
        for (long passed = 0; passed < millis; passed += 10) {
            time.passMillis(10);
            if (!link.isQuiet()) {
                link.renew(link.take("lock.renew"), 1, 10_000);
            }
        }
    }

    /** Lets time pass while the service answers renewals with {@code unavailable}. */
    private void passUnavailable(long millis) {
        for (long passed = 0; passed < millis; passed += 10) {
            time.passMillis(10);
            while (!link.isQuiet()) {
                link.fail(link.take("lock.renew"), ErrorCode.UNAVAILABLE);
            }
        }
    }

    @Test
    void verticle_isDeployedOnceElectedAndKnowsItsTerm() {
        assertThat(stage.terms).isEmpty();
        elected(41);
        assertThat(stage.terms).singleElement().satisfies(leadership -> {
            assertThat(leadership.term()).isEqualTo(41);
            assertThat(leadership.election()).isEqualTo("cron");
        });
        assertThat(singleton.leadership()).isEmpty();
        stage.started("id");

        assertThat(singleton.leadership()).contains(stage.terms.get(0));
        passRenewed(60_000);
        assertThat(stage.undeployed).isEmpty();
    }

    @Test
    void leaseThatCannotBeRenewed_stopsTheVerticleInGoodTime() {
        elected(1);
        stage.started("id");
        passUnavailable(9_880 - 3_000 - 20);
        assertThat(stage.undeployed).isEmpty();
        passUnavailable(20);

        assertThat(stage.undeployed).containsExactly("id");
        assertThat(singleton.leadership()).isEmpty();
        assertThat(stage.terms.get(0).lease().remaining())
                .isBetween(Duration.ofMillis(2_900), Duration.ofMillis(3_001));
    }

    @Test
    void leaseRenewedWhileTheVerticleStops_isGivenBackOnlyWhenItHasStopped() {
        elected(1);
        stage.started("id");
        passUnavailable(7_000);
        assertThat(stage.undeployed).containsExactly("id");
        passRenewed(60_000); // The verticle hangs.
        assertThat(link.count("lock.release")).isZero();
        stage.stopped();
        link.answer(link.take("lock.release"), new JsonObject());
        time.passMillis(1_000);

        elected(2);
        assertThat(stage.terms).hasSize(2);
    }

    @Test
    void leaseLost_stopsTheVerticleAtOnceAndStandsAgain() {
        String leaseId = elected(1);
        stage.started("id");
        link.lost(leaseId, "broken");
        assertThat(stage.undeployed).containsExactly("id");
        stage.stopped();
        assertThat(link.isQuiet()).isTrue();
        time.passMillis(1_000);

        elected(2);
        assertThat(stage.terms).hasSize(2);
    }

    @Test
    void leaseLost_whileTheVerticleStarts_stopsItOnceItHasStarted() {
        String leaseId = elected(1);
        link.lost(leaseId, "broken");
        assertThat(stage.undeployed).isEmpty();
        stage.started("id");

        assertThat(stage.undeployed).containsExactly("id");
        assertThat(singleton.leadership()).isEmpty();
    }

    @Test
    void verticleThatFailsToStart_leavesItsPlaceToOthersAndIsTriedLaterAndLater() {
        for (long pause : List.of(1_000, 2_000, 4_000)) {
            elected(1);
            stage.failed();
            link.answer(link.take("lock.release"), new JsonObject());
            time.passMillis(pause - 1);
            assertThat(link.isQuiet()).isTrue();
            time.passMillis(1);
        }
        elected(4);
        stage.started("id");

        assertThat(singleton.leadership()).isPresent();
        assertThat(stage.undeployed).isEmpty();
    }

    @Test
    void close_stopsTheVerticleBeforeItReleasesItsPlace() {
        elected(1);
        stage.started("id");
        Future<Void> closing = singleton.close();
        time.settle();
        assertThat(stage.undeployed).containsExactly("id");
        passRenewed(20_000);
        assertThat(link.count("lock.release")).isZero();
        assertThat(closing.isComplete()).isFalse();
        stage.stopped();
        link.answer(link.take("lock.release"), new JsonObject());

        assertThat(closing.succeeded()).isTrue();
        time.passMillis(100_000);
        assertThat(link.isQuiet()).isTrue();
        assertThat(time.pending()).isZero();
    }

    @Test
    void close_ofOneThatStandsForElection_withdrawsIt() {
        ScriptedLink.Asked campaign = link.take("lock.acquire");
        Future<Void> closing = singleton.close();
        ScriptedLink.Asked cancel = link.take("lock.cancel");
        assertThat(cancel.leaseId()).isEqualTo(campaign.leaseId());
        link.answer(cancel, new JsonObject());

        assertThat(closing.succeeded()).isTrue();
        assertThat(time.pending()).isZero();
    }

    @Test
    void close_whileTheVerticleStarts_waitsForItsStartAndStop() {
        elected(1);
        Future<Void> closing = singleton.close();
        time.settle();
        stage.started("id");
        stage.stopped();
        link.answer(link.take("lock.release"), new JsonObject());

        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void closeOfTheLocks_withAVerticleThatIsSlowToStop_renewsItsLeaseUntilItHas() {
        elected(1);
        stage.started("id");
        Future<Void> begun = locks.beginToClose();
        passRenewed(5_010);
        assertThat(begun.succeeded()).isTrue();
        Future<Void> closing = locks.close();

        passRenewed(60_000);

        assertThat(closing.isComplete()).isFalse();
        assertThat(stage.undeployed).containsExactly("id");
        assertThat(stage.terms.get(0).lease().isHeld()).isTrue();
        stage.stopped();
        link.answer(link.take("lock.release"), new JsonObject());
        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void closeOfTheLocks_withAVerticleThatNeverStarts_tellsItAndLeavesItsLeaseToExpire() {
        elected(1);
        Future<Void> closing = locks.close();

        passRenewed(10_010);

        assertThat(closing.succeeded()).isTrue();
        assertThat(stage.terms.get(0).lost().isComplete()).isTrue();
        time.passMillis(60_000);
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void verticleThatOtherCodeUndeploys_countsAsAFailedStart() {
        for (long pause : List.of(1_000, 2_000, 4_000)) {
            elected(1);
            stage.started("id");
            stage.stopped();
            assertThat(singleton.leadership()).isEmpty();
            link.answer(link.take("lock.release"), new JsonObject());
            time.passMillis(pause - 1);
            assertThat(link.isQuiet()).isTrue();
            time.passMillis(1);
        }
        assertThat(stage.undeployed).isEmpty();
    }

    @Test
    void close_fromTheStopOfItsOwnVerticle_doesNotWaitForThat() {
        elected(1);
        stage.started("id");
        TestVerticle own = new TestVerticle("id");
        TestVerticle other = new TestVerticle("other");
        own.beginToStop();
        other.beginToStop();

        Future<Void> fromOwn = time.as(own, singleton::close);
        Future<Void> fromOther = time.as(other, singleton::close);

        assertThat(link.isQuiet()).isTrue();
        assertThat(fromOwn.succeeded()).isTrue();
        assertThat(fromOther.isComplete()).isFalse();
    }

    @Test
    void singleton_ofAVerticleThatIsUndeployed_endsWithIt() {
        elected(1);
        Stage second = new Stage();
        TestVerticle parent = new TestVerticle("parent");
        var _ = time.as(parent, () -> locks.deploySingleton("second", OPTIONS, second));
        link.grant(link.take("lock.acquire"), 2);
        second.started("child");

        Future<Void> undeployed = parent.stopped();

        assertThat(link.isQuiet()).isTrue();
        assertThat(undeployed.succeeded()).isTrue();
        assertThat(second.undeployed).containsExactly("child");
        second.stopped();
        assertThat(link.take("lock.release").args().getString("lock")).isEqualTo("election/second");
    }

    @Test
    void singleton_deployedWhileTheMemberShutsDown_neverCampaigns() {
        Future<Void> begun = locks.beginToClose();
        var _ = link.take("lock.acquire");
        link.answer(link.take("lock.cancel"), new JsonObject());
        assertThat(begun.succeeded()).isTrue();

        Future<Void> closed =
                locks.deploySingleton("late", OPTIONS, new Stage()).close();

        assertThat(link.isQuiet()).isTrue();
        assertThat(closed.succeeded()).isTrue();
    }

    @Test
    void closeOfTheLocks_stopsTheVerticleFirst() {
        elected(1);
        stage.started("id");
        Future<Void> closing = locks.close();
        time.settle();
        stage.stopped();
        link.answer(link.take("lock.release"), new JsonObject());

        assertThat(closing.succeeded()).isTrue();
    }

    @Test
    void options_withMoreThanHalfOfTheTimeForStopping_areRefused() {
        assertThatThrownBy(() -> OPTIONS.within(Duration.ofSeconds(10), Duration.ofSeconds(6)))
                .hasMessage("stopping: PT6S (expected: zero to half of ttl, PT5S)");
    }
}
