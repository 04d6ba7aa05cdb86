package dev.carabiner.campaigns.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.ReleasedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads fresh clusters with a crowd. Not part of the build: run it with {@code -Dit.test=CrowdCampaign}
 * on a quiet machine. Each run adds a line to {@code target/crowd/report.md}, and leaves its logs beside it.
 *
 * <p>Its properties begin with {@code carabiner.crowd}:
 *
 * <ul>
 *   <li>{@code .cases=BURST,HELD_KILL}: names of {@link Case} (all)
 *   <li>{@code .rounds=N} (3)
 *   <li>{@code .jar=PATH}: the product ({@code target/carabiner.jar})
 *   <li>{@code .jvm=FLAGS}: further flags for all processes
 *   <li>{@code .scale=0.05}: shrinks loads and rests, to try the campaign itself
 * </ul>
 *
 * <p>The baseline is the {@link ReleasedJar}. It sets the bystander's limit in a burst with a fault, and
 * processor time is compared with it.
 */
final class CrowdCampaign {
    private static final Path FOLDER = Path.of("target", "crowd");
    private static final Path JAR = Path.of(Setup.property("jar", "target/carabiner.jar"));
    private static final Path BASELINE = ReleasedJar.path().orElse(JAR);
    private static final int ROUNDS = Integer.parseInt(Setup.property("rounds", "3"));

    /** The bystander may wait twice as long as with the baseline: above the noise, and below a threefold regression. */
    private static final int WAIT_FACTOR = 2;

    @Test
    void cases_inEveryRound_areRight(@TempDir Path directories) throws IOException, InterruptedException {
        Platform.assumeSignals();
        List<Case> chosen =
                Setup.words("cases", ",").stream().map(Case::valueOf).toList();
        List<Path> wrong = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Case load : chosen.isEmpty() ? List.of(Case.values()) : chosen) {
                Duration waitLimit = waitLimit(load, directories);
                Setup setup = new Setup(load, JAR, newLogs(load.name()), directories);
                String verdict = new CrowdRun(setup, waitLimit).run();
                report(setup, verdict);
                if (!verdict.startsWith("right")) {
                    wrong.add(setup.logs());
                }
            }
        }
        assertThat(wrong).as("the runs that went wrong").isEmpty();
    }

    @Test
    void processorTime_ofKeptLeases_isReported(@TempDir Path directories) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            for (Path jar : List.of(BASELINE, JAR)) {
                Setup setup = new Setup(Case.HELD_SIGTERM, jar, newLogs("KEPT"), directories);
                try (Processes processes = new Processes(setup)) {
                    report(setup, measure(processes));
                } catch (IOException | RuntimeException | AssertionError failure) {
                    report(setup, "not measured: %.200s".formatted(failure).replace('\n', ' '));
                }
            }
        }
    }

    private static Duration waitLimit(Case load, Path directories) throws IOException, InterruptedException {
        if (load.bystanderWaitLimit().isPresent()) {
            return load.bystanderWaitLimit().get();
        }
        Setup setup = new Setup(load, BASELINE, newLogs(load.name() + "-baseline"), directories);
        CrowdRun baseline = new CrowdRun(setup, Application.WAIT);
        report(setup, baseline.run());
        return baseline.longestWait().multipliedBy(WAIT_FACTOR);
    }

    private static String measure(Processes processes) throws IOException, InterruptedException {
        processes.start();
        int leader = processes.awaitLeader();
        processes.take("warm-up", leader, "crowd");
        processes.take("hold", leader, "crowd");
        Setup.sustain(CrowdRun.REST);
        String cold = cores(processes);
        Setup.sustain(Duration.ofSeconds(65)); // The JIT compilers are still busy.
        return "%s; after 2 minutes %s; crowd %s"
                .formatted(cold, cores(processes), processes.state("crowd").orElseThrow());
    }

    private static String cores(Processes processes) throws InterruptedException {
        Map<String, Double> cores = new TreeMap<>();
        long startNanos = System.nanoTime();
        processes.running().forEach((name, child) -> cores.put(name, processorNanos(child)));
        Setup.sustain(Duration.ofSeconds(30)); // Three renewals of each lease.
        long nanos = System.nanoTime() - startNanos;
        cores.replaceAll((name, before) -> (processorNanos(processes.named(name)) - before) / nanos);
        return String.format(
                Locale.ROOT,
                "%.3f cores %s; leader n%d",
                cores.values().stream().mapToDouble(Double::doubleValue).sum(),
                cores.entrySet().stream()
                        .map(each -> String.format(Locale.ROOT, "%s %.3f", each.getKey(), each.getValue()))
                        .toList(),
                processes.awaitLeader());
    }

    private static double processorNanos(ChildProcess child) {
        return (double) child.process().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static Path newLogs(String name) throws IOException {
        int number = 1;
        while (Files.exists(FOLDER.resolve(name + "-" + number))) {
            number++;
        }
        return Files.createDirectories(FOLDER.resolve(name + "-" + number));
    }

    private static void report(Setup setup, String result) throws IOException {
        String line = "- %s (%d, %s): %s%n".formatted(setup.logs().getFileName(), setup.size(), setup.jar(), result);
        System.out.print(line);
        Files.writeString(FOLDER.resolve("report.md"), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
