package dev.carabiner.internal.values;

/**
 * A granted lease, as the coordinator delivers it to the caller.
 *
 * @param waitedMillis the time from the arrival of the request at this member until this member
 *     sent the message that the lease counts from, rounded down. A client that adds it to the
 *     moment at which it sent the request knows the earliest moment from which the {@code ttl}
 *     runs. This member's clock measured it, so the margin for clocks that differ applies to it as
 *     well as to the {@code ttl}
 */
public record Grant(LeaseRequest request, FencingToken token, long ttlMillis, long waitedMillis) {}
