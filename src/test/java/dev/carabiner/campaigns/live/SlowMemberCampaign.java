package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.Platform;
import dev.carabiner.SlowDisk;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes members slow, in a fresh cluster of three with data directories for each case. Not part of
 * the build: run it with {@code -Dit.test=SlowMemberCampaign} on a quiet machine. It writes
 * {@code target/slow-member/report.md}, and leaves the logs of the members beside it.
 *
 * <p>Its properties begin with {@code carabiner.slow}:
 *
 * <ul>
 *   <li>{@code .cases=leader-900,follower-.*}: patterns for the names of cases (all)
 *   <li>{@code .jar=PATH}: the members' jar ({@code target/carabiner.jar})
 *   <li>{@code .seconds=N}: how long a fault lasts, more than 10 (25)
 * </ul>
 */
@Tag("alone")
final class SlowMemberCampaign {
    private static final Path FOLDER = Path.of("target", "slow-member");
    private static final Path REPORT = FOLDER.resolve("report.md");
    private static final Path JAR = Path.of(System.getProperty("carabiner.slow.jar", "target/carabiner.jar"));
    private static final String CASES =
            System.getProperty("carabiner.slow.cases", ".*").replace(',', '|');
    private static final Duration MEDIAN_LIMIT = Duration.ofMillis(100);

    private final Vertx vertx = Vertx.vertx();
    private final SoftAssertions softly = new SoftAssertions();
    private String name = "";
    private List<LiveMember> members = List.of();
    private @Nullable LiveCluster cluster;

    @BeforeAll
    static void beginReport() throws IOException {
        Platform.assumeSignals();
        Files.createDirectories(FOLDER);
        Files.writeString(REPORT, "# Slow members of " + JAR + "\n\n" + SlowTrial.TABLE_HEAD);
    }

    @AfterEach
    void stopAndJudge() {
        vertx.close().await();
        if (cluster != null) {
            cluster.close();
        }
        softly.assertAll();
    }

    @ParameterizedTest(name = "leader-{0}")
    @ValueSource(ints = {300, 900, 3_000})
    void slowDisk_ofTheLeader_slowsNobodyAndIsNamed(int millis) throws IOException {
        LiveMember leader = startForSlowDisks("leader-" + millis);

        SlowTrial trial = trial(List.of(leader), () -> {
            Slowness.stall(without(leader).get(0));
            return Slowness.delaySyncs(List.of(leader), Duration.ofMillis(millis));
        });

        assertThat(trial.leader()).as("%s: the leader after the warm-up", name).isEqualTo(leader);
        expectNamedAndHarmless(trial);
    }

    @ParameterizedTest(name = "follower-{0}")
    @ValueSource(ints = {300, 900, 3_000})
    void slowDisk_ofAFollower_slowsNobodyAndIsNamed(int millis) throws IOException {
        LiveMember leader = startForSlowDisks("follower-" + millis);

        // The leader may rely on one of them, so each takes its turn.
        for (LiveMember follower : without(leader)) {
            List<LiveMember> slow = List.of(follower);
            expectNamedAndHarmless(trial(slow, () -> Slowness.delaySyncs(slow, Duration.ofMillis(millis))));
        }
    }

    @ParameterizedTest(name = "all-{0}")
    @ValueSource(ints = {300, 900})
    void slowDisks_ofAllMembers_changeTheLeaderAtMostOnce(int millis) throws IOException {
        startForSlowDisks("all-" + millis);

        SlowTrial trial = trial(members, () -> Slowness.delaySyncs(members, Duration.ofMillis(millis)));

        softly.assertThat(trial.leaderChanges()).as("%s: leader changes", name).isLessThanOrEqualTo(1);
    }

    @Test
    void lossyLinks_ofTheLeader_neverGiveTwoHolders() throws IOException {
        Network network = prepare("lossy", true).network();
        assumeTrue(network.canLose(), "needs network namespaces and nft, but has " + network.description());
        LiveMember leader = start();

        trial(List.of(leader), () -> Slowness.losePackets(network, leader, without(leader)));
    }

    @ParameterizedTest(name = "starved-{0}")
    @ValueSource(ints = {200, 1_000})
    void starvation_ofTheLeader_neverGivesTwoHolders(int periodMillis) throws IOException {
        prepare("starved-" + periodMillis, false);
        LiveMember leader = start();

        trial(List.of(leader), () -> Slowness.starve(leader, Duration.ofMillis(periodMillis)));
    }

    private LiveMember startForSlowDisks(String caseName) throws IOException {
        prepare(caseName, false);
        assumeTrue(SlowDisk.isPossible(), SlowDisk.NEED);
        return start();
    }

    private LiveCluster prepare(String caseName, boolean namespaces) throws IOException {
        assumeTrue(caseName.matches(CASES), caseName + " is not among carabiner.slow.cases");
        name = caseName;
        Path logs = Files.createDirectories(FOLDER.resolve(name));
        cluster =
                LiveCluster.of(new LiveSettings(0, Duration.ZERO, 3, 3, 0, 0, namespaces, false, List.of(), logs), JAR);
        members = cluster.members();
        return cluster;
    }

    /** Starts the members, and returns their leader. */
    private LiveMember start() {
        members.forEach(LiveMember::start);
        SlowStatus status = new SlowStatus(members, new MemberGateway());
        status.awaitWhole();
        return status.awaitCalm();
    }

    private List<LiveMember> without(LiveMember one) {
        return members.stream().filter(member -> member != one).toList();
    }

    /** Runs and reports a trial, and expects what must hold under every fault. */
    private SlowTrial trial(List<LiveMember> slow, Supplier<Runnable> fault) throws IOException {
        SlowTrial trial = SlowTrial.run(vertx, members, slow, fault);
        System.out.print(trial.row(name));
        Files.writeString(REPORT, trial.row(name), StandardOpenOption.APPEND);
        assertThat(trial.violations()).as("%s: violations", name).isEmpty();

        return trial;
    }

    private void expectNamedAndHarmless(SlowTrial trial) {
        String which = name + " at " + trial.slow();
        softly.assertThat(trial.lostLeases()).as("%s: lost leases", which).containsOnly(0L);
        softly.assertThat(trial.medianNanos())
                .as("%s: median acquire, in nanoseconds", which)
                .allMatch(nanos -> nanos < MEDIAN_LIMIT.toNanos());
        softly.assertThat(trial.everSlow())
                .as("%s: called slow", which)
                .containsExactly(trial.slow().get(0).name());
        softly.assertThat(trial.namedAfter()).as("%s: named by all", which).isPresent();
        softly.assertThat(trial.clearedAfter()).as("%s: cleared", which).isPresent();
    }
}
