package dev.carabiner.internal.mesh;

/**
 * Fails a dial that reached an unknown peer: something listens at the address, but it is not a
 * member of this cluster, or it refuses this member.
 */
final class UnknownPeerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean silent;

    UnknownPeerException(String reason, boolean silent) {
        super(reason, null, false, false);
        this.silent = silent;
    }

    /** Whether the peer has sent nothing. It may be a member on a busy host. */
    boolean isSilent() {
        return silent;
    }
}
