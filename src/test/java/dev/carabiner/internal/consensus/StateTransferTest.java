package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.group.StateTransfer;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateTransferTest {
    /** Pieces have 1,000 bytes. */
    private static final LogLimits LIMITS = new LogLimits(100, 32_000, 50);

    private static final Generation GENERATION = new Generation("0/g", 1, List.of("a", "b", "c"));
    private static final Buffer LARGE = Buffer.buffer("0123456".repeat(500));

    private final ManualTime time = new ManualTime();
    private final Deque<Packet> sent = new ArrayDeque<>();
    private final GenerationTracker generations = new GenerationTracker("a");
    private final Packet.Start start = new Packet.Start(GENERATION, "a", registers());

    /** Plays both ends. */
    private final StateTransfer transfer = new StateTransfer(
            generations, new ConsensusEnvironment(time, time, new Random(1), LIMITS), (to, packet) -> sent.add(packet));

    private static Registers registers() {
        Registers registers = new Registers();
        List<Operation> log = List.of(
                new Operation.Write("empty", Version.NONE, Buffer.buffer()),
                new Operation.Write("r", Version.NONE, LARGE),
                new Operation.Write("s", Version.NONE, LARGE),
                new Operation.Count("n", OptionalLong.empty(), 3, "a", 1, 1, false));
        for (int index = 0; index < log.size(); index++) {
            var _ = registers.apply(new Version(0, index + 1), log.get(index));
        }
        return registers;
    }

    /** Runs a whole transfer, in which each piece takes a second, and another member offers the same meanwhile. */
    private Optional<Packet.Start> run(UnaryOperator<Packet.Piece> way) {
        assertThat(generations.begin(start)).isTrue();
        transfer.request("a", GENERATION);
        transfer.onRequest("b", (Packet.StateRequest) sent.remove());
        while (true) {
            Packet.Piece piece = (Packet.Piece) sent.remove();
            assertThat(PacketCodec.encode(piece).length()).isLessThan(1_100);
            time.passMillis(1_000);
            transfer.request("c", GENERATION);
            assertThat(transfer.onPiece("c", piece)).isEmpty();
            assertThat(sent).isEmpty();
            Optional<Packet.Start> whole = transfer.onPiece("a", way.apply(piece));
            if (sent.isEmpty()) {
                return whole;
            }
            transfer.onRequest("b", (Packet.PieceRequest) sent.remove());
        }
    }

    @Test
    void registers_overASlowLink_arriveOnceInPiecesFromOneSource() {
        assertThat(run(piece -> piece)).contains(start);
    }

    @Test
    void registers_withAWrongPiece_areDropped() {
        Packet.Start wrong = new Packet.Start(
                GENERATION, "a", start.registers().pieces(1_000).get(2));

        assertThat(run(piece -> piece.index() == 1 ? new Packet.Piece(wrong, 1, piece.digest()) : piece))
                .isEmpty();
    }

    /** The seal replaces {@code c} by {@code d}. Its steps are the packets up to the first commits after it. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c", "d"})
    @Tag("slow")
    void member_thatDiesAtAnyStepOfASeal_losesNothing(String victim) {
        for (int step = 1; step <= 60; step++) {
            ConsensusTestCluster cluster = new ConsensusTestCluster(new VoterPlan(3), LIMITS, "a", "b", "c", "d");
            cluster.write("a", LARGE);
            List<Packet> before = new ArrayList<>();
            int fatal = step;
            cluster.arrived = packet -> {
                if (before.size() < fatal && before.add(packet) && before.size() == fatal) {
                    cluster.end(victim);
                }
            };

            var _ = cluster.leader()
                    .seal(Stream.of("a", "b", "d").map(cluster::voter).toList(), cluster.voter("a"));
            cluster.pass(Duration.ofSeconds(8));

            for (String id : List.of("a", "b", "c", "d")) {
                if (!id.equals(victim)) {
                    assertThat(cluster.read(id))
                            .as("%s after step %d", id, step)
                            .contains(LARGE);
                }
            }
            if (step == 60) {
                assertThat(before)
                        .as("the steps cover the transfer")
                        .anyMatch(packet -> packet instanceof Packet.Piece last
                                && last.digest().isPresent());
            }
        }
    }
}
