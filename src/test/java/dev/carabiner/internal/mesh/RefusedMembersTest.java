package dev.carabiner.internal.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusedMembersTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNetwork network = new SimNetwork(scheduler);
    private final SimAddresses addresses = new SimAddresses(scheduler, network);

    @Test
    void refusedMember_atASeed_isKnownForAsLongAsItRuns() {
        network.weather(new SimNetwork.Weather(0, 0, Duration.ofMillis(1), Duration.ofMillis(120)));
        SimMeshAccess other = start("a", "16");
        SimMeshAccess mesh = start("b", "32");
        scheduler.runFor(Duration.ofSeconds(1));

        while (scheduler.elapsed().toMinutes() < 10) {
            scheduler.runFor(Duration.ofMillis(50));
            assertThat(mesh.discoveredMembers()).hasSize(1);
        }

        other.context.kill();
        scheduler.runFor(Duration.ofSeconds(6));
        assertThat(mesh.discoveredMembers()).isEmpty();
    }

    private SimMeshAccess start(String name, String shards) {
        SimContext context = scheduler.context(name);
        Hello hello = Hello.of("test", name, name, Map.of("locks.shards", shards));
        return new SimMeshAccess(
                addresses,
                context,
                hello,
                ParsedOptions.defaults().with(Map.of("cluster.host", name, "cluster.join", "a")));
    }
}
