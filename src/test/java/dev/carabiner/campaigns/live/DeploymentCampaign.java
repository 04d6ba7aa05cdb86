package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a Vert.x application as Kubernetes does: as pods that DNS finds, with a new address at each
 * start. No lock may have two holders, no count may repeat, and a rolling update must keep the shared
 * map. Not part of the build: run it as root with {@code -Dit.test=DeploymentCampaign}. It writes
 * {@code target/deployment/report.md} row by row, and leaves the logs of the pods beside it.
 *
 * <p>Its properties begin with {@code carabiner.deployment}:
 *
 * <ul>
 *   <li>{@code .modes=remote,stateful}: patterns for the names in {@link PodMode} (all)
 *   <li>{@code .rows=start,cut_.*}: patterns for the names in {@link DeploymentEvent} (all)
 * </ul>
 */
@Tag("alone")
final class DeploymentCampaign {
    private final SoftAssertions softly = new SoftAssertions();
    private @Nullable Deployment deployment;

    @BeforeAll
    static void requirePrograms() {
        Programs.require("ip");
        Programs.require("nft");
        Programs.require("curl");
    }

    @AfterEach
    void stopAndJudge() {
        endDeployment();
        softly.assertAll();
    }

    @Test
    void events_inEachMode_keepItsPromises() throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "deployment").toAbsolutePath());
        Path report = Files.writeString(folder.resolve("report.md"), DeploymentTrial.TABLE_HEAD);
        for (PodMode mode : selected("modes", PodMode.values())) {
            for (DeploymentEvent event : selected("rows", DeploymentEvent.values())) {
                if (event.isInTableOf(mode)) {
                    play(mode, event, report);
                }
            }
            endDeployment();
        }
    }

    private static <E extends Enum<E>> List<E> selected(String property, E[] all) {
        String patterns = System.getProperty("carabiner.deployment." + property, ".*");
        List<E> selected = Stream.of(all)
                .filter(one -> one.name().matches("(?i)" + patterns.replace(',', '|')))
                .toList();
        assertThat(selected)
                .as("%s: %s (expected: some of %s)", property, patterns, List.of(all))
                .isNotEmpty();
        return selected;
    }

    /** Goes on with the deployment of the last row if it can, because starts take most of the time. */
    private void play(PodMode mode, DeploymentEvent event, Path report) throws IOException {
        if (deployment == null) {
            String name = (mode + "-" + event + "-").toLowerCase(Locale.ROOT);
            deployment = new Deployment(mode, Files.createTempDirectory(report.resolveSibling(""), name));
        }
        DeploymentTrial trial = new DeploymentTrial(deployment, event);
        trial.play();

        String row = trial.row();
        System.out.print(row);
        Files.writeString(report, row, StandardOpenOption.APPEND);
        softly.assertThat(trial.hasWorked()).as("every pod works: %s", row).isTrue();
        softly.assertThat(trial.isClean())
                .as("one holder, and a counter that only rises: %s", row)
                .isTrue();
        if (event.mustKeepEntries()) {
            softly.assertThat(trial.lostEntries())
                    .as("lost entries of the shared map: %s", row)
                    .isZero();
        }
        if (trial.leavesTraces()) {
            endDeployment();
        }
    }

    private void endDeployment() {
        if (deployment != null) {
            deployment.close();
            deployment = null;
        }
    }
}
