package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.QuorumLossPolicy;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Plays the voters {@code a}, {@code b} and {@code c} to the member {@code d}, which does not vote.
 */
class ConsensusTest {
    private static final Generation GENERATION = new Generation("0/g", 1, List.of("a", "b", "c"));

    private final ManualTime time = new ManualTime();
    /** The member is connected to all voters. */
    private final OpenContacts contacts = GENERATION::voters;

    /** What the member has asked the leader, newest last. */
    private final List<Packet.Call> calls = new ArrayList<>();

    private final Consensus member = new Consensus(
            "d",
            new ScriptedBus((to, bytes) -> {
                if (to.equals("a") && PacketCodec.decode("d", bytes) instanceof Packet.Call call) {
                    calls.add(call);
                }
            }),
            contacts,
            new ConsensusEnvironment(time, time, new Random(1), LogLimits.DEFAULT, ConsensusListener.NONE),
            new VoterPlan(3),
            false);

    private void hears(String from, boolean committed) {
        Packet.Announcement news =
                new Packet.Announcement(GENERATION, committed, "a", VotingStatus.ELIGIBLE, false, true, 0, Map.of());
        member.receive(from, PacketCodec.encode(news));
        time.pass(Duration.ofMillis(300));
    }

    private void answers(OperationResult answer) {
        Packet.Call last = calls.get(calls.size() - 1);
        assertThat(last.operation()).isEqualTo(new Operation.Forget("d"));
        member.receive("a", PacketCodec.encode(new Packet.Reply(last.id(), answer)));
        time.pass(Duration.ofMillis(300));
    }

    /** Seed 18039237: the member left while a seal was on its way that made it a voter. */
    @Test
    void leave_waitsUntilTheLeaderHasCommittedIt() {
        hears("b", true);
        Future<Void> left = member.leave();
        hears("a", true);
        assertThat(left.isComplete()).isFalse();

        answers(new OperationResult.Refused(OperationResult.Reason.SEALED));
        assertThat(left.isComplete()).isFalse();

        answers(new OperationResult.Applied(new Version(1, 7), new Version(1, 7), Optional.empty()));
        assertThat(left.succeeded()).isTrue();
    }

    @Test
    void leave_whileACountMayBeSentAgain_keepsItsResultUntilThen() {
        hears("a", true);
        Future<Long> counted = member.count("c", OptionalLong.empty(), 1);
        member.receive("a", PacketCodec.encode(new Packet.Reply(calls.get(0).id(), new OperationResult.Unknown())));

        Future<Void> left = member.leave();
        hears("a", true);

        assertThat(calls).extracting(Packet.Call::operation).hasSize(2).allMatch(Operation.Count.class::isInstance);
        assertThat(member.count("c", OptionalLong.empty(), 1).cause()).hasMessageContaining("nothing was changed");
        OperationResult one = new OperationResult.Applied(
                new Version(1, 7), Version.NONE, Optional.of(ConsensusTestCluster.number(1)));
        member.receive("a", PacketCodec.encode(new Packet.Reply(calls.get(1).id(), one)));
        hears("a", true);
        answers(one);
        assertThat(counted.result()).isEqualTo(1);
        assertThat(left.succeeded()).isTrue();
    }

    @Test
    void leader_ofWhichNoVoterSpeaksAnyMore_isForgotten() {
        hears("b", true);
        assertThat(member.leader()).contains("a");

        time.pass(QuorumLossPolicy.LEADERLESS_TIMEOUT);

        assertThat(member.leader()).isEmpty();
    }

    /**
     * Seed 23030017: the last member did not commit that another one leaves, for alone it could
     * not serve.
     */
    @Test
    void leave_ofTwoOfThreeAtOnce_isNotHeldUp() {
        ConsensusTestCluster cluster = new ConsensusTestCluster("a", "b", "c");

        List<Future<Void>> left = cluster.followers().map(Consensus::leave).toList();
        cluster.pass(Duration.ofSeconds(2));

        assertThat(left).hasSize(2).allMatch(Future::succeeded);
        assertThat(cluster.voters()).hasSize(1);
    }

    @Test
    void staying_membersThatHaveOnlyJustConnected_mayNeedTheRegisters() {
        OtherMembers others = new OtherMembers("d", contacts, (to, packet) -> {});

        others.liveness().onAnnounced("a", VotingStatus.LEAVING, true, time.nanoTime());
        others.liveness().onAnnounced("b", VotingStatus.ELIGIBLE, true, time.nanoTime());

        assertThat(others.staying()).containsExactlyInAnyOrder("b", "c");
    }
}
