package dev.carabiner.internal.consensus.packets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.base.binary.Garbled;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import io.microraft.model.message.AppendEntriesRequest;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PacketCodecTest {
    private static final Generation GENERATION = new Generation("0/g", 300, List.of("a", "b", "c"));
    private static final Version VERSION = new Version(300, 12_345);
    private static final Operation WRITE = new Operation.Write("r", VERSION, Buffer.buffer("value"));

    private static Registers registers() {
        Registers registers = new Registers();
        var _ = registers.apply(VERSION, new Operation.Write("r", Version.NONE, Buffer.buffer("x")));
        return registers;
    }

    private static final List<Packet> PACKETS = List.of(
            new Packet.NoLeader("g", 1),
            new Packet.Announcement(GENERATION, true, "b", VotingStatus.PREPARING_TO_LEAVE, true, false, 0, Map.of()),
            new Packet.Piece(new Packet.Start(GENERATION, "a", registers()), 2, Optional.of(77L)),
            new Packet.PieceRequest(GENERATION, 3),
            new Packet.BeginAnew("1/a"),
            new Packet.Left("1/a", 7, true),
            new Packet.QuorumLost("1/a", 7, 3, 900),
            new Packet.Restarted(),
            new Packet.LogEnd("1/a", 7, 4, 3, 900),
            new Packet.Ping(-5),
            new Packet.Call(-1, "g", 3, new Operation.Forget("")),
            new Packet.Call(9, "g", 3, new Operation.Raise(1L << 50)),
            new Packet.StateRequest("g", 2),
            new Packet.Fresh(true, 5, List.of("b", "c"), "1/a", 7),
            new Packet.Promise(1),
            new Packet.PromiseRecalled(2),
            new Packet.PromiseReturned(3),
            new Packet.Proposal(4, "1/a"),
            new Packet.ProposalAccepted("1/a"),
            new Packet.Ping(5),
            new Packet.Pong(5),
            new Packet.Lag(Duration.ofMillis(1), Duration.ofMillis(2), true),
            new Packet.Probe(5),
            new Packet.ProbeReply(
                    5,
                    new Vitals(
                            7, false, true, false, Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(3))),
            new Packet.Call(9, "g", 3, new Operation.Forget("m")),
            new Packet.Call(9, "g", 3, new Operation.Count("c", OptionalLong.of(3), -1, "m", 7, 6, false)),
            new Packet.Call(9, "g", 3, new Operation.Count("c", OptionalLong.empty(), 1, "m", 7, 6, false)),
            new Packet.Start(GENERATION, "a", registers()),
            new Packet.Call(9, "g", 3, WRITE),
            new Packet.Call(9, "g", 3, new Operation.Read("r")),
            new Packet.Call(9, "g", 3, new Operation.Seal(GENERATION.voters(), "")),
            new Packet.Reply(7, new OperationResult.Applied(VERSION, Version.NONE, Optional.of(Buffer.buffer("v")))),
            new Packet.Reply(7, new OperationResult.Unknown()),
            new Packet.Reply(7, new OperationResult.Refused(OperationResult.Reason.BUSY)));

    private static Packet.Raft append(int entries) {
        return new Packet.Raft(
                "g",
                3,
                RaftMessages.MODEL
                        .createAppendEntriesRequestBuilder()
                        .setGroupId("g")
                        .setSender(new Voter("a"))
                        .setTerm(4)
                        .setPreviousLogTerm(2)
                        .setPreviousLogIndex(10)
                        .setCommitIndex(9)
                        .setQuerySequenceNumber(0)
                        .setFlowControlSequenceNumber(5)
                        .setLogEntries(IntStream.range(0, entries)
                                .mapToObj(i -> RaftMessages.MODEL
                                        .createLogEntryBuilder()
                                        .setTerm(4)
                                        .setIndex(11 + i)
                                        .setOperation(new Operation.Requested(2, 300 + i, WRITE))
                                        .build())
                                .toList())
                        .build());
    }

    @Test
    void packets_ofAllKinds_comeBack() {
        for (Packet packet : PACKETS) {
            assertThat(PacketCodec.decode("a", PacketCodec.encode(packet))).isEqualTo(packet);
        }
    }

    @Test
    void news_haveTheNamesOfTheVoters() {
        Packet.Announcement news = new Packet.Announcement(
                GENERATION, true, "b", VotingStatus.ELIGIBLE, false, true, 3, Map.of("b", "n1"));

        assertThat(PacketCodec.decode("a", PacketCodec.encode(news))).isEqualTo(news);
    }

    /** A member that knows formats 6 and 7 may send either mark. The packets have the same form. */
    @Test
    void packet_markedWithFormat6_isRead() {
        Buffer marked = PacketCodec.encode(PACKETS.get(0)).setUnsignedByte(0, (short) (0x80 + 6));

        assertThat(PacketCodec.decode("a", marked)).isEqualTo(PACKETS.get(0));
    }

    @Test
    void packet_ofAFormatThatIsTooNew_isRefusedByItsNumber() {
        Buffer next = PacketCodec.encode(PACKETS.get(0)).setUnsignedByte(0, (short) (0x80 + Format.NEWEST + 1));

        assertThatThrownBy(() -> PacketCodec.decode("a", next))
                .hasMessage("packet format: " + (Format.NEWEST + 1) + " (expected: " + Format.readable() + ")");
    }

    @Test
    void append_thatWasSent_comesBackWithItsEntries() {
        Packet.Raft sent = append(3);

        Packet.Raft read = (Packet.Raft) PacketCodec.decode("a", PacketCodec.encode(sent));

        assertThat(read.message()).hasToString(sent.message().toString());
        assertThat(((AppendEntriesRequest) read.message()).getLogEntries()).hasSize(3);
    }

    @Test
    void append_thatIsTooLong_isCutToWhatFits() {
        AppendEntriesRequest all = (AppendEntriesRequest) append(100).message();

        assertThat(RaftMessages.cut(all, 1_000).getLogEntries()).hasSizeBetween(10, 20);
        assertThat(RaftMessages.cut(all, 1).getLogEntries()).hasSize(1);
        assertThat(RaftMessages.cut(all, 1 << 20)).usingRecursiveComparison().isEqualTo(all);
    }

    @Test
    void bytes_thatAreDamaged_areReadOrRefusedAndNothingElse() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            Packet packet = i % 3 == 0 ? append(2) : PACKETS.get(i % PACKETS.size());
            Buffer damaged = Garbled.of(random, PacketCodec.encode(packet));
            Throwable failure = catchThrowable(() -> {
                var _ = PacketCodec.decode("a", damaged);
            });
            if (failure != null) {
                assertThat(failure).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }
}
