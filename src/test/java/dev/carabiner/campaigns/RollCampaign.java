package dev.carabiner.campaigns;

import static dev.carabiner.campaigns.RollingApplication.CONFIRMED;
import static dev.carabiner.campaigns.RollingApplication.FAILED;
import static dev.carabiner.campaigns.RollingApplication.FAULTS;
import static dev.carabiner.campaigns.RollingApplication.HANDLED;
import static dev.carabiner.campaigns.RollingApplication.PARTITIONS;
import static dev.carabiner.campaigns.RollingApplication.RUNNING;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ReleasedJar;
import dev.carabiner.StandingLease;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls three members with data directories from the {@link ReleasedJar} to this build, back, and
 * forward again. Meanwhile a client takes locks, and the members run partitions, host entities and
 * send to them.
 */
@ExtendWith(VertxExtension.class)
final class RollCampaign {
    @TempDir
    private Path folder;

    @Test
    void release_withEntitiesAndPartitions_rollsThroughAndBack_withoutALossOrAFailure(Vertx vertx) throws Throwable {
        Optional<Path> release = ReleasedJar.path();
        Files.createDirectory(folder.resolve(RUNNING));
        for (String file : List.of(HANDLED, CONFIRMED, FAILED, FAULTS)) {
            Files.createFile(folder.resolve(file));
        }
        try (RollingCluster cluster = new RollingCluster(vertx, folder)) {
            StandingLease standing = cluster.form(release);
            awaitWork();

            cluster.whileAClientWorks(() -> {
                cluster.roll(RollingCluster.THIS);
                StandingLease written = StandingLease.acquire(cluster.member(1), "written");
                awaitWork();

                cluster.roll(release);
                written.assertHeldAt(cluster.member(2));
                awaitWork();

                cluster.roll(RollingCluster.THIS);
                awaitWork();
            });

            standing.assertHeldAt(cluster.member(0));
            System.out.println("roll: " + lines(CONFIRMED).size() + " messages to entities were confirmed");
            assertThat(lines(FAILED)).isEmpty();
            assertThat(lines(FAULTS)).isEmpty();
        }
        assertThat(lines(HANDLED).size() - lines(CONFIRMED).size())
                .as("messages handled twice, or in flight at the end")
                .isBetween(0, 3 * RollingApplication.SENDERS);
    }

    private void awaitWork() {
        int before = lines(CONFIRMED).size();
        awaitUntil("messages", () -> lines(CONFIRMED).size() > before + 2_000);
        awaitUntil(
                "all partitions",
                () -> IntStream.range(0, PARTITIONS)
                        .allMatch(partition ->
                                Files.exists(folder.resolve(RUNNING).resolve("partition-" + partition))));
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(folder.resolve(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
