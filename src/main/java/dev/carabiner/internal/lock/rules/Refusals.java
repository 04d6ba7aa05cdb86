package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.util.Optional;

/** Builds the refusals, each with what was found and what was expected. */
final class Refusals {
    private static final String NO_UPGRADE = "shared, and cannot become exclusive: two readers that tried this would"
            + " wait for each other (expected: a release, and then an acquire with a new leaseId)";

    private Refusals() {}

    private static LockReply.Refused conflict(LeaseRequest request, String how) {
        return refusal(Refusal.CONFLICT, "leaseId: " + request.key().leaseId() + " is " + how);
    }

    /** Refuses a request whose lease id is in use for another request, of whichever subject. */
    static LockReply.Refused leaseIdInUse(LeaseRequest known, LeaseRequest request, String how) {
        return known.subject().equals(request.subject()) ? conflict(request, how) : forbidden(request.key());
    }

    /** Refuses a request whose lease id holds the lock with other arguments. */
    static LockReply.Refused heldWithOtherArguments(LeaseRequest known, LeaseRequest request) {
        boolean upgrade = known.mode() == LockMode.SHARED && request.mode() == LockMode.EXCLUSIVE;
        return leaseIdInUse(known, request, upgrade ? NO_UPGRADE : "held with other arguments");
    }

    static LockReply.Refused notExclusive(LeaseKey key) {
        return refusal(
                Refusal.CONFLICT,
                "leaseId: " + key.leaseId() + " holds permits (expected: an exclusive lease, to make it shared)");
    }

    /** Refuses a request whose mode or limit conflicts with another client's request. */
    static LockReply.Refused inUse(LeaseRequest other) {
        return inUse(other.mode(), other.limit());
    }

    static LockReply.Refused inUse(LockMode mode, int limit) {
        return refusal(Refusal.CONFLICT, "the lock is in use with mode " + mode.label() + " and limit " + limit);
    }

    /** Refuses a request whose lease id has ended. */
    static LockReply.Refused ended(LeaseTombstone ended, LeaseRequest request) {
        return ended.belongsToAnother(new Principal(request.subject(), false))
                ? forbidden(request.key())
                : lost(request.key(), ended.end());
    }

    /** Refuses to report a lease as held during the grace period, when that is not certain. */
    static LockReply.Refused inGrace(Batch batch) {
        long seconds = (batch.soft.graceMillis(batch.now.nanos()) + 999) / 1000;
        return refusal(
                Refusal.UNAVAILABLE,
                "the cluster has begun anew, and confirms no lease until its grace period ends in " + seconds + " s");
    }

    static LockReply.Refused tooMany(String what, long limit) {
        return refusal(Refusal.TOO_MANY, what + " (expected: at most " + limit + ")");
    }

    static LockReply.Refused lost(LeaseKey key, LeaseTombstone.End end) {
        return refusal(Refusal.LOST, "leaseId: " + key.leaseId() + " has ended: " + label(end));
    }

    private static String label(LeaseTombstone.End end) {
        return switch (end) {
            case RELEASED -> "released";
            case EXPIRED -> "expired";
            case BROKEN -> "broken";
            case CANCELLED, WITHDRAWN -> "cancelled";
        };
    }

    /** Refuses a command whose grant has ended, while its lease id has another grant. */
    static LockReply.Refused replaced(HeldLease current, Optional<FencingToken> named) {
        return refusal(
                Refusal.LOST,
                "leaseId: " + current.key().leaseId() + " is not held with token "
                        + named.map(FencingToken::toString).orElse("") + " but with " + current.token());
    }

    static LockReply.Refused usedElsewhere(LeaseKey key) {
        return refusal(
                Refusal.LOST,
                "leaseId: " + key.leaseId() + " may have been renewed over another socket in the meantime");
    }

    static LockReply.Refused notHeld(LeaseKey key) {
        return refusal(Refusal.LOST, "leaseId: " + key.leaseId() + " is not held");
    }

    static LockReply.Refused forbidden(LeaseKey key) {
        return refusal(Refusal.FORBIDDEN, "leaseId: " + key.leaseId() + " belongs to another subject");
    }

    static LockReply.Refused refusal(Refusal reason, String message) {
        return new LockReply.Refused(reason, message, Optional.empty());
    }
}
