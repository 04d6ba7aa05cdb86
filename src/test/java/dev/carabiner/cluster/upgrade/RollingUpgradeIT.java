package dev.carabiner.cluster.upgrade;

import static dev.carabiner.cluster.upgrade.RollingCluster.THIS;
import static dev.carabiner.cluster.upgrade.RollingCluster.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.ReleasedJar;
import dev.carabiner.StandingLease;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.released.MixedClients;
import dev.carabiner.released.OutdatedGreeting;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rolls this build through a cluster of each compatible release, and back, while a client works. The
 * tests hold whether this build has the format of that release or the next one.
 *
 * <p>An outdated release has no format in common with this build, and so shares no cluster with it.
 * But the clients of each work with the other, and this build opens its data directories.
 */
@ExtendWith(VertxExtension.class)
final class RollingUpgradeIT {
    private static final ReleasedJar OUTDATED = ReleasedJar.latestOf(Format.OLDEST - 1);
    private static final List<Path> JARS =
            Stream.of(ReleasedJar.values()).map(ReleasedJar::path).toList();

    @TempDir
    private Path folder;

    private RollingCluster cluster;

    @BeforeEach
    void start(Vertx vertx) {
        cluster = new RollingCluster(vertx, folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void recordedJars_areThoseThatTheseTestsRun() throws IOException {
        try (Stream<Path> recorded = Files.list(ReleasedJar.FOLDER)) {
            assertThat(recorded).containsExactlyInAnyOrderElementsOf(JARS);
        }
    }

    static Stream<ReleasedJar> compatibleReleases() {
        return Stream.of(ReleasedJar.values()).filter(jar -> jar.format() >= Format.OLDEST);
    }

    @ParameterizedTest
    @MethodSource("compatibleReleases")
    void release_withDirectories_rollsBackAndThrough_withoutALossOrAFailure(ReleasedJar jar) throws Throwable {
        cluster.giveDirectories(0, 1, 2);
        StandingLease standing = cluster.form(3, release(jar));
        cluster.stopInTurn(ChildProcess::terminate);

        cluster.assertAllRollBack(jar);
        cluster.whileAClientWorks(() -> {
            cluster.replace(0, THIS);
            cluster.replace(0, release(jar));
            cluster.roll(THIS, jar.format());
            cluster.awaitNewestFormat();
        });

        standing.assertHeldAt(cluster.member(0));
    }

    /** Three rolls take long, so this runs only the release whose upgrade ends with a switch of the format. */
    @Test
    void release_withoutDirectories_rollsThroughAndBack_andGetsThem_withoutALossOrAFailure() throws Throwable {
        ReleasedJar jar = ReleasedJar.latestOf(Format.OLDEST);
        StandingLease standing = cluster.form(3, release(jar));

        cluster.whileAClientWorks(() -> {
            cluster.preventSwitch();
            cluster.roll(THIS, jar.format());
            StandingLease written = StandingLease.acquire(cluster.member(1), "written");
            cluster.roll(release(jar), jar.format());
            written.assertHeldAt(cluster.member(2));

            cluster.allowSwitch();
            cluster.giveDirectories(0, 1, 2);
            cluster.roll(THIS, jar.format());
            cluster.awaitNewestFormat();
        });
        cluster.restartAll(ChildProcess::close, THIS);

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void outdatedCluster_refusesAMemberOfThisBuild_andLeavesDirectoriesThatOpen() throws Throwable {
        cluster.giveDirectories(0, 1, 2);
        StandingLease standing = cluster.form(3, release(OUTDATED));
        cluster.whileAClientWorks(this::assertFurtherMemberIsRefused);
        cluster.stopInTurn(ChildProcess::terminate);

        cluster.restartAll(ChildProcess::terminate, THIS);
        cluster.awaitNewestFormat();

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void counters_besideMembersOf040_workThroughANewMember_andFailWithTheReasonAtAnOldOne(Vertx vertx)
            throws Exception {
        StandingLease unused = cluster.form(3, release(ReleasedJar.V0_4_0));
        cluster.replace(0, THIS);
        JsonObject args = JsonObject.of("counter", "mixed", "delta", 1);
        CarabinerClient ofNew = TestCluster.await(CarabinerClient.connect(vertx, ClientOptions.of(cluster.url(0))));
        CarabinerClient ofOld = TestCluster.await(CarabinerClient.connect(vertx, ClientOptions.of(cluster.url(1))));

        assertThat(TestCluster.await(
                        ofOld.call("counter.add", args).map("served").otherwise(Throwable::toString)))
                .contains("a release without counter operations");
        assertThat(TestCluster.await(ofNew.call("counter.add", args)).getLong("value"))
                .isEqualTo(1);

        TestCluster.await(ofNew.close().eventually(ofOld::close));
    }

    @Test
    void member_ofFormat3_servesTheClientsOfThisBuild(Vertx vertx) throws Exception {
        StandingLease standing = cluster.form(1, release(ReleasedJar.SNAPSHOT_49E6137));

        new MixedClients(vertx, cluster.url(0)).assertOldMemberServesNewClients();

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void member_ofThisBuild_servesTheClientsOfAllReleases_andRefusesAnOutdatedMember(Vertx vertx) throws Exception {
        StandingLease standing = cluster.form(1, THIS);

        for (Path jar : JARS) {
            new MixedClients(vertx, cluster.url(0)).assertOldCommandsWork(jar, folder);
        }
        OutdatedGreeting.assertRefused(cluster.name(), cluster.meshPort(0));

        standing.assertHeldAt(cluster.member(0));
    }

    private void assertFurtherMemberIsRefused() throws InterruptedException {
        try (ChildProcess early = cluster.startFurtherMember()) {
            assertThat(early.awaitExit(RollingCluster.START_TIMEOUT)).isEqualTo(1);
            early.awaitError("carabiner: data.dir: set, but member node-", Duration.ZERO);
            early.awaitError(
                    " runs an older release (expected: this release on all members first; then give each one its"
                            + " directory)",
                    Duration.ZERO);
        }
    }
}
