package dev.carabiner.campaigns;

import static dev.carabiner.campaigns.RollingApplication.CONFIRMED;
import static dev.carabiner.campaigns.RollingApplication.FAILED;
import static dev.carabiner.campaigns.RollingApplication.FAULTS;
import static dev.carabiner.campaigns.RollingApplication.HANDLED;
import static dev.carabiner.campaigns.RollingApplication.PARTITIONS;
import static dev.carabiner.campaigns.RollingApplication.RUNNING;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.ReleasedJar;
import dev.carabiner.StandingLease;
import dev.carabiner.cluster.upgrade.RollingCluster;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rolls three members of each release with the latest format, with data directories, to this build,
 * back, and forward again. Meanwhile a client takes locks, and the members run partitions, host
 * entities and send to them.
 */
@ExtendWith(VertxExtension.class)
final class RollCampaign {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("dev.carabiner.ReleasedJar#ofLatestFormat")
    void release_withEntitiesAndPartitions_rollsThroughAndBack_withoutALossOrAFailure(ReleasedJar jar, Vertx vertx)
            throws Throwable {
        Files.createDirectory(folder.resolve(RUNNING));
        for (String file : List.of(HANDLED, CONFIRMED, FAILED, FAULTS)) {
            Files.createFile(folder.resolve(file));
        }
        try (RollingCluster cluster = new RollingCluster(vertx, folder)) {
            cluster.run(RollingApplication.class);
            cluster.giveDirectories(0, 1, 2);
            StandingLease standing = cluster.form(3, RollingCluster.release(jar));
            awaitWork();

            cluster.whileAClientWorks(() -> {
                cluster.preventSwitch();
                cluster.roll(RollingCluster.THIS, jar.format());
                StandingLease written = StandingLease.acquire(cluster.member(1), "written");
                awaitWork();

                cluster.roll(RollingCluster.release(jar), jar.format());
                written.assertHeldAt(cluster.member(2));
                awaitWork();

                cluster.allowSwitch();
                cluster.roll(RollingCluster.THIS, jar.format());
                cluster.awaitNewestFormat();
                awaitWork();
            });

            standing.assertHeldAt(cluster.member(0));
            System.out.println("roll: " + lines(CONFIRMED).size() + " messages to entities were confirmed");
            assertThat(lines(FAILED)).isEmpty();
            assertThat(lines(FAULTS)).isEmpty();
            cluster.stopInTurn(ChildProcess::close);
        }
        assertThat(lines(HANDLED).size() - lines(CONFIRMED).size())
                .as("messages handled twice, or in flight at the end")
                .isBetween(0, 3 * RollingApplication.SENDERS);
    }

    private void awaitWork() {
        int before = lines(CONFIRMED).size();
        awaitUntil("messages", () -> lines(CONFIRMED).size() > before + 2_000);
        awaitUntil("all partitions", () -> IntStream.range(0, PARTITIONS)
                .allMatch(partition -> Files.exists(folder.resolve(RUNNING).resolve("partition-" + partition))));
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(folder.resolve(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
