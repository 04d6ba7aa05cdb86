package dev.carabiner;

import static dev.carabiner.RollingCluster.THIS;
import static dev.carabiner.RollingCluster.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.cli.ChildProcess;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rolls this build through a cluster of the latest release, and back, while a client works. The tests
 * hold whether this build has the format of that release or the next one.
 */
@ExtendWith(VertxExtension.class)
final class RollingUpgradeIT {
    /** The format of the latest release, 0.2.0. */
    private static final int RELEASED = 5;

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
        try (Stream<Path> recorded = Files.list(RollingCluster.RELEASES)) {
            assertThat(recorded)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.of(FormatFourUpgradeIT.OUTDATED, FormatFourUpgradeIT.FORMAT, RELEASED)
                                    .mapToObj(format -> release(format).orElseThrow())
                                    .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void release_rollsThroughAndBack_withoutALossOrAFailure(boolean directories) throws Throwable {
        if (directories) {
            cluster.giveDirectories(0, 1, 2);
        }
        StandingLease standing = cluster.form(3, release(RELEASED));

        cluster.whileAClientWorks(() -> {
            cluster.preventSwitch();
            cluster.roll(THIS, RELEASED);
            StandingLease written = StandingLease.acquire(cluster.member(1), "written");
            cluster.roll(release(RELEASED), RELEASED);
            written.assertHeldAt(cluster.member(2));
            switchToNextFormat();
        });

        standing.assertHeldAt(cluster.member(0));
    }

    @Test
    void release_whoseMembersEndedInTurn_leavesDirectoriesThatOpen_andOpensThemAgain() throws Exception {
        cluster.giveDirectories(0, 1, 2);
        StandingLease standing = cluster.form(3, release(RELEASED));
        cluster.stopInTurn(ChildProcess::terminate);

        cluster.assertAllRollBack(RELEASED);

        standing.assertHeldAt(cluster.member(0));
    }

    /** Rolls forward again and waits for the switch, if this build has a newer format than the release. */
    private void switchToNextFormat() throws InterruptedException {
        if (cluster.format() < Format.NEWEST) {
            cluster.allowSwitch();
            cluster.roll(THIS, RELEASED);
            cluster.awaitNewestFormat();
        }
    }
}
