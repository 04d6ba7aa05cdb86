package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a member's history that one message of a {@link HistoryHandover} carries.
 *
 * @param gaps present in the last piece only, because they describe the whole history
 */
record HistoryPiece(List<PastLeases.Entry> entries, Optional<Gaps> gaps) {
    /** A piece ends with the lease that reaches this size. It has about a thousand leases. */
    static final int BYTES_LIMIT = 64 << 10;

    private static final Set<LockChange.Cause> ENDS =
            Set.of(LockChange.Cause.RELEASED, LockChange.Cause.EXPIRED, LockChange.Cause.BROKEN);

    /**
     * The times up to which a history may lack leases of any lock. A time of 0 means no such gap.
     *
     * @param startedMillis when the history began
     * @param missedMillis when leases last went unrecorded
     * @param forgottenMillis the latest end of a lease among the locks that were evicted entirely
     */
    record Gaps(long startedMillis, long missedMillis, long forgottenMillis) {}

    /** Takes as many entries as fit into a piece, and writes it. It is the last if none remain. */
    static Buffer encodeNext(Iterator<PastLeases.Entry> entries, Gaps gaps) {
        BinaryWriter out = new BinaryWriter(1 << 10);
        while (entries.hasNext() && out.length() < BYTES_LIMIT) {
            write(out.flag(true), entries.next());
        }
        out.flag(false).flag(!entries.hasNext());
        if (!entries.hasNext()) {
            out.number(gaps.startedMillis()).number(gaps.missedMillis()).number(gaps.forgottenMillis());
        }
        return out.toBuffer();
    }

    /** @throws IllegalArgumentException if the bytes are not a piece */
    static HistoryPiece decode(Buffer bytes) {
        if (bytes.length() > 2 * BYTES_LIMIT) {
            throw new IllegalArgumentException(
                    "history: " + bytes.length() + " bytes (expected: at most " + 2 * BYTES_LIMIT + ")");
        }
        BinaryReader in = new BinaryReader(bytes);
        List<PastLeases.Entry> entries = new ArrayList<>();
        while (in.flag()) {
            entries.add(read(in));
        }
        Optional<Gaps> gaps = in.optional(r -> new Gaps(r.number(), r.number(), r.number()));
        in.end();
        return new HistoryPiece(entries, gaps);
    }

    private static void write(BinaryWriter out, PastLeases.Entry entry) {
        PastLease lease = entry.lease();
        out.text(entry.lock().value())
                .text(lease.holder())
                .number(lease.token())
                .text(lease.mode().name())
                .number(lease.acquiredMillis())
                .number(lease.endedMillis())
                .text(lease.end().name())
                .optional(
                        lease.note(),
                        (to, note) -> to.text(note.by()).text(note.from()).text(note.reason()))
                .number(entry.droppedMillis());
    }

    private static PastLeases.Entry read(BinaryReader in) {
        LockName lock = new LockName(in.text());
        PastLease lease = new PastLease(
                in.text(),
                new FencingToken(in.number()).value(),
                LockMode.valueOf(in.text()),
                in.number(),
                in.number(),
                LockChange.Cause.valueOf(in.text()),
                in.optional(note -> new BreakNote(note.text(), note.text(), note.text())));
        if (!ENDS.contains(lease.end())) {
            throw new IllegalArgumentException(
                    "end: " + lease.end().label() + " (expected: released, expired or broken)");
        }
        return new PastLeases.Entry(lock, lease, in.number());
    }
}
