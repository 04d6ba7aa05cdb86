package dev.carabiner.internal.mesh;

/**
 * Fails a dial that reached an unknown peer: something listens at the address, but it is not a
 * member of this cluster, or it refuses this member.
 */
final class UnknownPeerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnknownPeerException(String reason) {
        super(reason, null, false, false);
    }
}
