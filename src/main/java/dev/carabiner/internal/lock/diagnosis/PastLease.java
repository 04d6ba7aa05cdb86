package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A lease that has ended. Its times are on the wall clocks of its owners.
 *
 * @param note of a broken lease, once it has arrived; so a copy of the lease may lack it
 */
record PastLease(
        String holder,
        long token,
        LockMode mode,
        long acquiredMillis,
        long endedMillis,
        LockChange.Cause end,
        Optional<BreakNote> note) {
    /** Orders the leases of one lock, the oldest first. Only copies of one lease compare as equal. */
    static final Comparator<PastLease> BY_END =
            Comparator.comparingLong(PastLease::endedMillis).thenComparingLong(PastLease::token);

    /** The approximate heap size of a lease that shares no details, without its characters. */
    private static final int FIXED_BYTES = 118;

    private static final int NOTE_COLUMN = 6;

    PastLease(String holder, long token, LockMode mode, long acquiredMillis, long endedMillis, LockChange.Cause end) {
        this(holder, token, mode, acquiredMillis, endedMillis, end, Optional.empty());
    }

    static PastLease of(LockStep.Ended ended) {
        HeldLease lease = ended.lease();
        return new PastLease(
                lease.request().holder(),
                lease.token().value(),
                lease.request().mode(),
                lease.acquiredMillis(),
                ended.wallMillis(),
                ended.cause());
    }

    /** Parses the row format of {@link #toRow}, in which members exchange past leases. */
    static PastLease from(JsonArray row) {
        return new PastLease(
                row.getString(0),
                row.getLong(1),
                LockMode.valueOf(row.getString(2)),
                row.getLong(3),
                row.getLong(4),
                LockChange.Cause.valueOf(row.getString(5)),
                row.size() > NOTE_COLUMN
                        ? Optional.of(BreakNote.parse(row.getJsonObject(NOTE_COLUMN)))
                        : Optional.empty());
    }

    PastLease with(Optional<BreakNote> other) {
        return new PastLease(holder, token, mode, acquiredMillis, endedMillis, end, other);
    }

    JsonArray toRow() {
        JsonArray row = JsonArray.of(holder, token, mode.name(), acquiredMillis, endedMillis, end.name());
        note.ifPresent(known -> row.add(known.toJson()));
        return row;
    }

    JsonObject toJson() {
        JsonObject json = JsonObject.of(
                "holder",
                holder,
                "token",
                token,
                "mode",
                mode.label(),
                "acquiredAt",
                Instant.ofEpochMilli(acquiredMillis).toString(),
                "endedAt",
                Instant.ofEpochMilli(endedMillis).toString(),
                "end",
                end.label());
        note.ifPresent(known -> json.put("broken", known.toJson()));
        return json;
    }

    boolean isReleased() {
        return end == LockChange.Cause.RELEASED;
    }

    int bytes() {
        return FIXED_BYTES + 2 * holder.length() + note.map(BreakNote::bytes).orElse(0);
    }
}
