package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockStep;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;

/** A lease that has ended. Its times are on the wall clocks of its owners. */
record PastLease(
        String holder, long token, LockMode mode, long acquiredMillis, long endedMillis, LockChange.Cause end) {
    /** Orders the leases of one lock, the oldest first. Only copies of one lease compare as equal. */
    static final Comparator<PastLease> BY_END =
            Comparator.comparingLong(PastLease::endedMillis).thenComparingLong(PastLease::token);

    /** The heap size of this record, its string and its list entry, without the characters. */
    private static final int FIXED_BYTES = 110;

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
                LockChange.Cause.valueOf(row.getString(5)));
    }

    JsonArray toRow() {
        return JsonArray.of(holder, token, mode.name(), acquiredMillis, endedMillis, end.name());
    }

    JsonObject toJson() {
        return JsonObject.of(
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
    }

    boolean isReleased() {
        return end == LockChange.Cause.RELEASED;
    }

    int bytes() {
        return FIXED_BYTES + 2 * holder.length();
    }
}
