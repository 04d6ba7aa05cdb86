package dev.carabiner.client;

import dev.carabiner.internal.holder.lease.ClientOwner;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.Future;

/** Embeds a client as a pod does, and approves each member. */
final class ApprovingOwner implements ClientOwner {
    @Override
    public void takeLink(HolderContext context, LockLink link) {}

    @Override
    public Future<Void> approve(ClusterIdentity cluster) {
        return Future.succeededFuture();
    }
}
