package dev.carabiner.internal.values;

/**
 * A granted lease, as the coordinator delivers it to the caller.
 *
 * @param waitedMillis the time from the arrival of the request at the coordinator until it sent the
 *     command from which the lease counts, rounded down. A client adds this to the time at which it
 *     sent the request, and gets the earliest possible start of the {@code ttl}. The coordinator's
 *     clock measured it, so the margin for clock drift applies, as it does to the {@code ttl}
 */
public record Grant(LeaseRequest request, FencingToken token, long ttlMillis, long waitedMillis) {}
