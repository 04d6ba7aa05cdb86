package dev.carabiner;

import static dev.carabiner.RollingCluster.THIS;
import static dev.carabiner.RollingCluster.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.cli.ChildProcess;
import dev.carabiner.released.FormatThree;
import dev.carabiner.released.OutdatedGreeting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rolls this build through a cluster of the release with format 4, and back, while a client works. The
 * members have data directories from the start, or get them at the end.
 *
 * <p>The change that begins format 6 ends the support of format 4. It deletes these rolls, and moves the
 * checks of the outdated release to {@link RollingUpgradeIT}.
 */
@ExtendWith(VertxExtension.class)
final class FormatFourUpgradeIT {
    static final int FORMAT = 4;
    /** The format of a release that shares no cluster with this build. The clients of each work with the other. */
    static final int OUTDATED = 3;

    @TempDir
    private Path folder;

    private Vertx vertx;
    private RollingCluster cluster;

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
        cluster = new RollingCluster(vertx, folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void release_withDirectories_rollsBackAndThrough_withoutALossOrAFailure() throws Throwable {
        cluster.giveDirectories(0, 1, 2);
        StandingLease standing = cluster.form(3, release(FORMAT));

        cluster.assertAllRollBack(FORMAT);
        cluster.whileAClientWorks(() -> {
            cluster.replace(0, THIS);
            cluster.replace(0, release(FORMAT));
            cluster.roll(THIS, FORMAT);
            cluster.awaitNewestFormat();
        });

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void release_withoutDirectories_rollsThroughAndGetsThem_withoutALossOrAFailure() throws Throwable {
        StandingLease standing = cluster.form(3, release(FORMAT));

        cluster.whileAClientWorks(() -> {
            cluster.roll(THIS, FORMAT);
            cluster.awaitNewestFormat();
            new FormatThree(vertx, cluster.url(0))
                    .assertOldCommandsWork(release(OUTDATED).orElseThrow(), folder);
            OutdatedGreeting.assertRefused(cluster.name(), cluster.meshPort(0));
            cluster.giveDirectories(0, 1, 2);
            cluster.roll(THIS, Format.NEWEST);
        });

        cluster.restartAll(ChildProcess::close, THIS);
        for (int i = 0; i < 3; i++) {
            standing.assertHeldAt(cluster.member(i));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void release_whoseMembersEndedInTurn_leavesDirectoriesThatOpen(boolean killed) throws Exception {
        cluster.giveDirectories(0, 1, 2);
        StandingLease standing = cluster.form(3, release(FORMAT));
        Consumer<ChildProcess> stop = killed ? ChildProcess::close : ChildProcess::terminate;
        cluster.stopInTurn(stop);

        cluster.restartAll(stop, THIS);

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void outdatedMember_servesTheClientOfThisRelease_andRefusesItsMember() throws Exception {
        StandingLease standing = cluster.form(1, release(OUTDATED));

        new FormatThree(vertx, cluster.url(0)).assertOldMemberServesNewClients();
        assertDirectoryIsRefused();

        standing.assertHeldAt(cluster.member(0));
    }

    private void assertDirectoryIsRefused() throws InterruptedException {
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
