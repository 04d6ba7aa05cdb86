package dev.carabiner.internal.consensus.host;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.host.FailureDetector.Evidence;
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.internal.mesh.SimMeshAccess;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNetwork network = new SimNetwork(scheduler);
    private final SimEngine engine = new SimEngine(scheduler, network);
    private final SimAddresses addresses = new SimAddresses(scheduler, network);
    private final SimMeshAccess mesh = start("a", "a1");
    private final FailureDetector detector = new FailureDetector(mesh, scheduler.world(), "a1", () -> {});
    private final Incarnation other =
            new Incarnation("b1", start("b", "b1").address().toString());

    @Test
    void hasEnded_ofASilentMember_isFalse() {
        network.cutOff(Set.of("b1"));
        dialAndWait(3_000);

        assertThat(detector.hasEnded(other, Evidence.REFUSED)).isFalse();
    }

    @Test
    void hasEnded_afterAnEarlierDialTimesOut_keepsTheRefusal() {
        engine.kill("b1");
        dialDuringAndAfterACut();

        assertThat(detector.hasEnded(other, Evidence.REFUSED)).isTrue();
        assertThat(detector.hasEnded(other, Evidence.REPLACED)).isFalse();
    }

    @Test
    void hasEnded_afterAnEarlierDialTimesOut_keepsTheProof() {
        engine.kill("b1");
        var _ = start("b", "b2");
        dialDuringAndAfterACut();

        assertThat(detector.hasEnded(other, Evidence.REPLACED)).isTrue();
    }

    @Test
    void alive_afterAReconnect_forgetsAnEarlierRefusal() {
        addresses.cutsReject(true);
        network.cutOff(Set.of("b1"));
        dialAndWait(100);
        network.heal();
        var _ = mesh.incarnationAt(addresses.of("b"));
        scheduler.runFor(ofMillis(100));
        assertThat(detector.alive()).containsOnly("a1", "b1");

        network.mesh().reset("a1", "b1");
        scheduler.runFor(ofMillis(100));

        assertThat(mesh.connected()).isEmpty();
        assertThat(detector.alive()).containsOnly("a1", "b1");
    }

    private void dialDuringAndAfterACut() {
        network.cutOff(Set.of("a1"));
        dialAndWait(600);
        network.heal();
        dialAndWait(600);
    }

    private void dialAndWait(long millis) {
        detector.dialIfDue(other, Evidence.REFUSED);
        scheduler.runFor(ofMillis(millis));
    }

    private SimMeshAccess start(String name, String id) {
        SimContext context = scheduler.context(id);
        var _ = engine.join(id, context);
        return new SimMeshAccess(addresses, context, Hello.of("test", name, id, Map.of()), ParsedOptions.defaults());
    }
}
