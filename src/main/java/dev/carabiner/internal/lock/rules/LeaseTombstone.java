package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The record of a lease or wait that has ended. It keeps late copies of requests from reviving it.
 * Until the owner drops it, only its subject may use the lease id.
 *
 * @param subject the subject of the lease or wait; empty for a withdrawal, which does not check it
 * @param token the token of the lease; empty for a withdrawal, or if there never was a lease
 * @param holder the holder's label if the lease was broken, for display; else empty
 * @param invocations the invocations that were withdrawn, at most one per coordinator; empty if the
 *     lease or wait ended in another way. The tombstone of a withdrawal refuses only these and
 *     earlier invocations of the same coordinators, because the client may have reconnected, at
 *     this coordinator or another
 */
public record LeaseTombstone(
        LeaseKey key,
        String subject,
        End end,
        Optional<FencingToken> token,
        String holder,
        List<InvocationId> invocations,
        long atNanos) {
    /** The most coordinators in a tombstone. No client reconnects through more in a minute. */
    private static final int COORDINATOR_LIMIT = 16;

    /** What a tombstone counts besides its texts. */
    private static final int FIXED_BYTES = 320;

    /** Up to this length of the texts, {@link #FIXED_BYTES} covers the free room of the log too. */
    private static final int SHORT_TEXT_BYTES = 190;

    public LeaseTombstone {
        invocations = List.copyOf(invocations);
    }

    /** How the lease or wait ended. */
    public enum End {
        RELEASED,
        EXPIRED,
        BROKEN,
        CANCELLED,
        /** Undone by its coordinator. */
        WITHDRAWN
    }

    static LeaseTombstone of(HeldLease lease, End end, long atNanos) {
        LeaseRequest request = lease.request();
        String holder = end == End.BROKEN ? request.holder() : "";
        return new LeaseTombstone(
                request.key(), request.subject(), end, Optional.of(lease.token()), holder, List.of(), atNanos);
    }

    static LeaseTombstone cancelled(LeaseKey key, String subject, long atNanos) {
        return new LeaseTombstone(key, subject, End.CANCELLED, Optional.empty(), "", List.of(), atNanos);
    }

    static LeaseTombstone withdrawn(LeaseKey key, List<InvocationId> invocations, long atNanos) {
        return new LeaseTombstone(key, "", End.WITHDRAWN, Optional.empty(), "", invocations, atNanos);
    }

    LeaseTombstone at(long nanos) {
        return new LeaseTombstone(key, subject, end, token, holder, invocations, nanos);
    }

    /** The most memory that it takes in a {@link TombstoneLog}, which may be half empty. */
    int bytes() {
        int texts = utf8Bytes(key.lock().value())
                + utf8Bytes(key.leaseId().value())
                + utf8Bytes(subject)
                + utf8Bytes(holder);
        return FIXED_BYTES + texts + Math.max(0, texts - SHORT_TEXT_BYTES) + 64 * invocations.size();
    }

    private static int utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The invocations withdrawn so far, and this one. */
    List<InvocationId> invocationsAnd(InvocationId withdrawn) {
        List<InvocationId> all = new ArrayList<>(invocations);
        all.removeIf(earlier -> earlier.isSameCoordinatorNoLaterThan(withdrawn));
        all.add(withdrawn);
        return all.subList(Math.max(0, all.size() - COORDINATOR_LIMIT), all.size());
    }

    /** Whether the lease id still belongs to a subject that the principal may not act for. */
    boolean belongsToAnother(Principal principal) {
        return invocations.isEmpty() && !principal.mayActFor(subject);
    }

    boolean refuses(InvocationId late) {
        return invocations.isEmpty() || invocations.stream().anyMatch(late::isSameCoordinatorNoLaterThan);
    }

    /** Whether a command's token names the ended grant. No token names the newest grant. */
    boolean matches(Optional<FencingToken> named) {
        return named.isEmpty() || named.equals(token);
    }
}
