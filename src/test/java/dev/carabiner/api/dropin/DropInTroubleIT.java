package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Warnings;
import dev.carabiner.client.ClientHealth.Status;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.hazelcast.ClusterMember;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an application which is a member waits where it must, and says why. */
final class DropInTroubleIT {
    @AutoClose
    private final HazelcastApplications applications = new HazelcastApplications();

    @AutoClose
    private final Warnings warnings = Warnings.open();

    @Test
    void application_thatCannotReachItsVoter_waitsAndSaysSo_untilThatIsThere() {
        CarabinerClusterManager voter = applications.onInstance(0, Map.of()); // Only its Hazelcast runs.
        CarabinerClusterManager manager = applications.manager(1, Map.of());
        Vertx second = applications.start(manager);

        assertThatThrownBy(() -> await(second.sharedData().getLockWithTimeout("shared", 100)))
                .hasMessageContainingAll("Timed out waiting to get lock shared", "waiting for the voters");
        assertThat(await(manager.checkHealth()).status()).isEqualTo(Status.DOWN);

        applications.start(voter);
        await(second.sharedData().getLockWithTimeout("shared", 30_000)).release();
        awaitUntil("health", () -> await(manager.checkHealth()).status() == Status.UP);
    }

    @Test
    void getLock_afterTheQuorumIsLost_timesOutAndNamesTheMissingMember() {
        ClusterMember voter = ClusterMember.of(applications.start(applications.manager(0, Map.of())));
        CarabinerClusterManager manager = applications.manager(1, Map.of());
        Vertx other = applications.start(manager);
        await(other.sharedData().getLockWithTimeout("shared", 30_000)).release();

        await(voter.mesh().close()); // Its port refuses now, as a firewall would.

        assertThatThrownBy(() -> await(other.sharedData().getLockWithTimeout("shared", 12_000)))
                .cause()
                .isInstanceOf(VertxException.class)
                .hasMessageStartingWith("Timed out waiting to get lock shared after 12000 ms")
                .hasMessageContaining(voter.clusterAddress());
        assertThat(await(manager.checkHealth()).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void hazelcastMembers_withoutCarabiner_holdNobodyUp() {
        var _ = applications.instance(0);
        applications.start(new HazelcastClusterManager(applications.instance(1)));
        CarabinerClusterManager manager = applications.manager(2, Map.of());
        assertThat(await(manager.checkHealth()).status()).isEqualTo(Status.DOWN);

        Vertx ours = applications.start(manager);

        awaitUntil(
                "health before the first lock",
                () -> await(manager.checkHealth()).status() == Status.UP);
        await(ours.close());
        assertThat(await(manager.checkHealth()).status()).isEqualTo(Status.DOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manager_withOptionsBesideAClusterXml_warns(boolean reloads, @TempDir Path classes) throws Exception {
        Files.writeString(classes.resolve("cluster.xml"), "not even read");
        Thread here = Thread.currentThread();
        ClassLoader usual = here.getContextClassLoader();
        CarabinerClusterManager manager;
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
            here.setContextClassLoader(application);
            manager = new PlainMembers(1, Map.of()).manager(Map.of());
        } finally {
            here.setContextClassLoader(usual);
        }
        if (reloads) {
            manager.setConfig(manager.loadConfig());
        }

        applications.start(manager);

        assertThat(warnings.with("ignoring the Hazelcast configuration"))
                .singleElement()
                .asString()
                .contains("cluster.xml");
    }
}
