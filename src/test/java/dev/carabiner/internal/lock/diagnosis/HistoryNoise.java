package dev.carabiner.internal.lock.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Chance;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a successor a message with a piece of history, mangled outside or inside the piece. */
public final class HistoryNoise {
    private static final int STORE_BYTES = 1_000;

    private HistoryNoise() {}

    /** Returns whether the piece is read. What is read must fit a store, and be fit to show. */
    public static boolean isRead(Chance chance) {
        Buffer piece = HistoryPiece.encodeNext(
                Stream.generate(() -> entry(chance)).limit(chance.below(5)).iterator(), new HistoryPiece.Gaps(1, 2, 3));
        Buffer bytes = chance.either(() -> mangled(chance, message(piece)), () -> message(mangled(chance, piece)));
        HistoryPiece read;
        try {
            if (!(MemberMessageCodec.decode(bytes) instanceof MemberMessage.HandedHistory handed)) {
                return false;
            }
            read = HistoryPiece.decode(handed.piece());
        } catch (IllegalArgumentException refused) {
            return false;
        }
        PastLeases store = new PastLeases(STORE_BYTES);
        read.entries().forEach(store::inherit);
        assertThat(store.bytes()).isLessThanOrEqualTo(STORE_BYTES);
        assertThat(read.entries().stream().map(entry -> entry.lease().toJson().getString("end")))
                .isSubsetOf("released", "expired", "broken");
        return true;
    }

    private static PastLeases.Entry entry(Chance chance) {
        PastLease lease = new PastLease(
                "holder",
                chance.below(1_000),
                chance.of(List.of(LockMode.values())),
                chance.below(1_000),
                chance.below(1_000),
                chance.of(List.of(LockChange.Cause.values())),
                chance.of(List.of(Optional.empty(), Optional.of(new BreakNote("ops", "http", "hung")))));
        return new PastLeases.Entry(new LockName("lock-" + chance.below(3)), lease, chance.below(1_000));
    }

    private static Buffer message(Buffer piece) {
        return MemberMessageCodec.encode(new MemberMessage.HandedHistory(1, "leaver", 1, piece));
    }

    private static Buffer mangled(Chance chance, Buffer bytes) {
        return Buffer.buffer(chance.mangled(bytes.getBytes()));
    }
}
