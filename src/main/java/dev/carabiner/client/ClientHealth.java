package dev.carabiner.client;

/**
 * Whether a client can get locks now. All clients of a cluster turn {@code DOWN} together, so keep this
 * out of liveness and readiness probes.
 *
 * @param reason text for people
 */
public record ClientHealth(Status status, String reason) {
    /** The outcome of a check. */
    public enum Status {
        /** Its member has reached a quorum within the last 6 s. */
        UP,
        /** It has no member, or its member has no quorum or does not respond. */
        DOWN,
        /** A limit has refused the check. */
        UNKNOWN
    }
}
