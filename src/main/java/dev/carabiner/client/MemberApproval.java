package dev.carabiner.client;

import dev.carabiner.internal.holder.lease.ClientOwner;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Decides whether the client may send calls to a member. The locks of another cluster exclude nobody in
 * this one. So a discovered member must name the cluster of the given ones, and code that embeds the
 * client has a say in each member. Owned by the context of the link.
 */
final class MemberApproval {
    private final boolean discovering;
    private final Discovery discovery;
    private final Optional<ClientOwner> embedder;

    MemberApproval(LinkLoop loop, ClientOptions options, Discovery discovery) {
        this.discovering = options.discovering();
        this.discovery = discovery;
        this.embedder = loop.embedder();
    }

    /** Whether the member may get calls before its welcome has shown which cluster it is in. */
    boolean trusts(Address member) {
        return embedder.isEmpty() && discovery.isGiven(member);
    }

    /**
     * Whether a refused handshake is about the credential. A discovered address may belong to anyone,
     * or reject the name.
     */
    boolean believesRefusalOf(Address member) {
        return discovery.isGiven(member);
    }

    /** Whether the client trusts each member that it can meet, and so can do without welcomes. */
    boolean trustsAll() {
        return embedder.isEmpty() && !discovering;
    }

    /** Checks each welcome, also that of a trusted member. */
    boolean isOwnCluster(Address member, JsonObject welcome) {
        return discovery.accepts(member, welcome);
    }

    /** Succeeds if a member that is not trusted may get calls; fails with the reason otherwise. */
    Future<Void> approve(JsonObject welcome) {
        return embedder.map(code -> code.approve(String.valueOf(welcome.getValue("cluster"))))
                .orElseGet(Future::succeededFuture);
    }
}
