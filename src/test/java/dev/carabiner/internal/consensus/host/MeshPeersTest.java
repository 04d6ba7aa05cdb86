package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.host.SimHost.Settings;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.internal.mesh.SimMeshAccess;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests what a firewall that refuses connections shows about a running member without a directory. */
class MeshPeersTest {
    private static final VoterPlan THREE = new VoterPlan(3);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNetwork network = new SimNetwork(scheduler);
    private final SimEngine engine = new SimEngine(scheduler, network);
    private final SimAddresses addresses = new SimAddresses(scheduler, network);
    private final String refused = new Incarnation("b", addresses.of("b").toString()).toString();

    @Test
    void refusal_amongKnownFounders_isAnEndButNoProof() {
        MeshPeers peers = peersOfA(List.of("a", "b", "c"));

        assertThat(peers.hasEnded(refused)).isTrue();
        assertThat(peers.isReplaced(refused)).isFalse();
    }

    @Test
    void refusal_whereANameLeadsToSeveralMembers_isNoEnd() {
        addresses.alias("pair", List.of("c", "d"));

        assertThat(peersOfA(List.of("a", "b", "pair")).hasEnded(refused)).isFalse();
    }

    /** Starts four members, and lets the first one dial the second through the firewall. */
    private MeshPeers peersOfA(List<String> join) {
        Settings settings = Settings.of(join, THREE);
        SimMeshAccess mesh = List.of("a", "b", "c", "d").stream()
                .map(name -> start(name, settings))
                .toList()
                .getFirst();
        LocalMember member = new LocalMember("a", "a", Optional.empty(), false, settings.options());
        Incarnation self = new Incarnation("a", mesh.address().toString());
        MemberIds ids = new MemberIds(mesh, scheduler.world(), self, self.toString());
        FailureDetector detector = new FailureDetector(mesh, scheduler.world(), "a", () -> {});
        MeshPeers peers = new MeshPeers(mesh, member, ids, new BootstrapPolicy(mesh, ids, member), detector);
        scheduler.runFor(Duration.ofSeconds(2));
        addresses.cutsReject(true);
        network.cutOff(Set.of("b"));
        network.mesh().reset("a", "b");
        scheduler.runFor(Duration.ofSeconds(1));
        peers.connect(refused);
        scheduler.runFor(Duration.ofSeconds(1));
        return peers;
    }

    private SimMeshAccess start(String name, Settings settings) {
        SimContext context = scheduler.context(name);
        var _ = engine.join(name, context);
        return new SimMeshAccess(addresses, context, Hello.of("test", name, name, Map.of()), settings.options());
    }
}
