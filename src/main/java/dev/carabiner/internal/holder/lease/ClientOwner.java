package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.Future;

/**
 * Code of Carabiner that needs more of a client than its public API offers. It puts itself into a
 * Vert.x context under the key {@code ClientOwner.class}, and connects the client from there. That
 * client runs on this context, and never gives up its credential.
 */
public interface ClientOwner {
    /** Hands over the link, before the client connects. The client's own locks must not be used then. */
    void takeLink(HolderContext context, LockLink link);

    /**
     * Decides whether the client may use a member of this cluster. The client sends no
     * call before this has succeeded, and leaves the member if it fails.
     */
    Future<Void> approve(ClusterIdentity cluster);
}
