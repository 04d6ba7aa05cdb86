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
 * Runs a Vert.x application as a Deployment of Kubernetes does: as pods without volumes, found by
 * DNS, with a new address at each start. With Carabiner, it scales from 3 to 10 three times, and a
 * rolling update must keep the shared map. Not part of the build: run it as root with
 * {@code -Dit.test=DeploymentCampaign}. It writes {@code report.md} in {@code target/deployment/events}
 * and {@code target/deployment/starts} row by row, and leaves the logs of the pods beside it.
 *
 * <p>Its properties begin with {@code carabiner.deployment}:
 *
 * <ul>
 *   <li>{@code .modes=bare,remote}: patterns for the names in {@link PodMode} (all)
 *   <li>{@code .rows=start,cut_.*}: patterns for the names in {@link DeploymentEvent} (all)
 *   <li>{@code .starts=N}: the number of starts beside a busy core, which ignore the other two (20)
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
    }

    @AfterEach
    void stopAndJudge() {
        endDeployment();
        softly.assertAll();
    }

    @Test
    void events_inEachMode_keepItsPromises() throws IOException {
        Path report = beginReport("events");
        for (PodMode mode : selected("modes", PodMode.values())) {
            for (DeploymentEvent event : selected("rows", DeploymentEvent.values())) {
                for (int time = 0; event.isInTableOf(mode) && time < event.timesIn(mode); time++) {
                    play(mode, event, report);
                }
            }
            endDeployment();
        }
    }

    @Test
    void starts_ofTheBareLineBesideABusyCore_areClean() throws IOException {
        Path report = beginReport("starts");
        int starts = Integer.getInteger("carabiner.deployment.starts", 20);
        Thread busy = new Thread(DeploymentCampaign::spin, "busy-core");
        busy.start();
        try {
            for (int start = 0; start < starts; start++) {
                endDeployment();
                play(PodMode.BARE, DeploymentEvent.START, report);
            }
            play(PodMode.BARE, DeploymentEvent.TO_EIGHT, report);
        } finally {
            busy.interrupt();
        }
    }

    private static Path beginReport(String name) throws IOException {
        Path folder =
                Files.createDirectories(Path.of("target", "deployment", name).toAbsolutePath());
        return Files.writeString(folder.resolve("report.md"), DeploymentTrial.TABLE_HEAD);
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

        String row = trial.row(mode);
        System.out.print(row);
        Files.writeString(report, row, StandardOpenOption.APPEND);
        softly.assertThat(trial.hasWorked()).as("every pod works: %s", row).isTrue();
        if (event.mustBeCleanIn(mode)) {
            softly.assertThat(trial.isClean())
                    .as("one holder, and a counter that only rises: %s", row)
                    .isTrue();
        }
        if (event.mustKeepEntriesIn(mode)) {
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

    private static void spin() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }
}
