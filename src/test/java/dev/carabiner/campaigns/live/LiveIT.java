package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests three members of the built jar on loopback, under the faults that need no permission to
 * change the network.
 */
class LiveIT {
    private static final LiveSettings SETTINGS = new LiveSettings(
            1,
            Duration.ZERO,
            3,
            3,
            20,
            200,
            false,
            true,
            List.of(Fault.KILL_OWNER, Fault.PAUSE, Fault.DRAIN),
            Path.of("target", "live-it"));

    private static final LiveSettings CRASHES = new LiveSettings(
            1,
            Duration.ZERO,
            3,
            3,
            20,
            200,
            false,
            false,
            List.of(Fault.FULL_CRASH, Fault.DAMAGE_FILE),
            Path.of("target", "live-it-crashes"));

    @Test
    @Tag("alone")
    void killPauseAndRestart_noPromiseIsBrokenAndAllServeAgain()
            throws InterruptedException, IOException, TimeoutException {
        Platform.assumeSignals();
        LiveOutcome outcome = LiveRun.once(SETTINGS);

        assertThat(outcome.violations()).as("violations").isEmpty();
        assertThat(outcome.strikes())
                .as("faults after which all served again, and all Raft members were back: %s", outcome.notes())
                .hasSize(3)
                .allMatch(strike ->
                        strike.servedNanos().isPresent() && strike.wholeNanos().isPresent());
        assertThat(outcome.grantCount()).as("grants").isGreaterThan(1_000);
        assertThat(outcome.history().checking().tally().accepted())
                .as("writes under a lock")
                .isGreaterThan(100);
    }

    @Test
    void killAllAndDamageAJournal_noLeaseIsLost() throws InterruptedException, IOException, TimeoutException {
        LiveOutcome outcome = LiveRun.once(CRASHES);

        assertThat(outcome.violations()).as("violations").isEmpty();
        assertThat(outcome.strikes()).as("faults: %s", outcome.notes()).hasSize(2);
        assertThat(outcome.durability().confirmed())
                .as("sentinels found unchanged")
                .isPositive();
    }
}
