package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Transfers the registers with which a generation starts, in place of Raft's snapshots. Large ones
 * travel in pieces, which the receiver requests one by one. So no iteration of the event loop
 * encodes them all, no queue holds them all, and the sender keeps no state for a receiver.
 */
public final class StateTransfer {
    /** How long one piece may take. The next announcement then restarts the download. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final GenerationTracker generations;
    private final Ticker ticker;
    private final int pieceBytes;
    private final PacketSender sender;

    private Optional<Download> download = Optional.empty();

    /** @param pieces how many have arrived, and make up {@code registers} */
    private record Download(
            String source, Generation generation, Registers registers, int pieces, long requestedNanos) {}

    public StateTransfer(GenerationTracker generations, ConsensusEnvironment environment, PacketSender sender) {
        this.generations = generations;
        this.ticker = environment.ticker();
        this.pieceBytes = environment.logLimits().pieceBytes();
        this.sender = sender;
    }

    /** Requests the registers of a generation, unless these or later ones are being downloaded. */
    public void request(String source, Generation generation) {
        long now = ticker.nanoTime();
        boolean inProgress = download.filter(
                        last -> last.generation().isAtLeast(generation.group(), generation.number())
                                && now - last.requestedNanos() < TIMEOUT.toNanos())
                .isPresent();
        if (!inProgress) {
            download = Optional.of(new Download(source, generation, new Registers(), 0, now));
            sender.send(source, new Packet.StateRequest(generation.group(), generation.number()));
        }
    }

    /** Sends the registers of the requested generation or a later one, or their first piece. */
    public void onRequest(String from, Packet.StateRequest request) {
        generations
                .start()
                .filter(start -> start.generation().isAtLeast(request.group(), request.generation()))
                .ifPresent(start -> send(from, start, 0));
    }

    public void onRequest(String from, Packet.PieceRequest request) {
        generations
                .start()
                .filter(start -> start.generation().equals(request.generation()))
                .ifPresent(start -> send(from, start, request.index()));
    }

    private void send(String to, Packet.Start start, int index) {
        List<Registers> pieces = start.registers().pieces(pieceBytes);
        if (pieces.size() == 1) {
            sender.send(to, start);
        } else if (index < pieces.size()) {
            Optional<Long> digest =
                    index == pieces.size() - 1 ? Optional.of(start.registers().digest()) : Optional.empty();
            sender.send(
                    to,
                    new Packet.Piece(
                            new Packet.Start(start.generation(), start.preferredLeader(), pieces.get(index)),
                            index,
                            digest));
        }
    }

    /** Adds a piece. Returns all registers if it was the last one, and the digest matches. */
    public Optional<Packet.Start> onPiece(String from, Packet.Piece piece) {
        Generation generation = piece.part().generation();
        Optional<Download> continued = download.filter(last -> last.source().equals(from)
                && last.pieces() == piece.index()
                && (piece.index() == 0 || last.generation().equals(generation)));
        if (continued.isEmpty()) {
            return Optional.empty();
        }
        Registers registers = continued.get().registers();
        registers.append(piece.part().registers());
        if (piece.digest().isEmpty()) {
            download = Optional.of(new Download(from, generation, registers, piece.index() + 1, ticker.nanoTime()));
            sender.send(from, new Packet.PieceRequest(generation, piece.index() + 1));
            return Optional.empty();
        }
        download = Optional.empty();
        return piece.digest()
                .filter(digest -> digest == registers.digest())
                .map(digest -> new Packet.Start(generation, piece.part().preferredLeader(), registers));
    }

    /** Cancels the download if it is for the generation that was entered, or an earlier one. */
    public void onEntered(Generation present) {
        download = download.filter(last ->
                !present.isAtLeast(last.generation().group(), last.generation().number()));
    }

    public void onDisconnected(String peer) {
        download = download.filter(last -> !last.source().equals(peer));
    }
}
