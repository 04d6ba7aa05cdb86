package dev.carabiner.client;

import dev.carabiner.client.OwnCluster.Answer;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether the client may send calls to a member. The locks of another cluster exclude nobody in
 * this one. So a member must belong to the {@link OwnCluster}, or to one that the client follows, and code
 * that embeds the client has a say in each member. Owned by the context of the link.
 */
final class MemberApproval {
    private static final System.Logger LOG = System.getLogger(MemberApproval.class.getName());
    private static final String STRANGER = "it is a member of another cluster";

    private final LinkLoop loop;
    private final ClientOptions options;
    private final Discovery discovery;
    private final OwnCluster own;

    private Optional<ClusterSearch> search = Optional.empty();

    MemberApproval(LinkLoop loop, ClientOptions options, Discovery discovery, OwnCluster own) {
        this.loop = loop;
        this.options = options;
        this.discovery = discovery;
        this.own = own;
    }

    /**
     * Whether the member may get calls before its welcome has shown which cluster it is in. The first one
     * may, because a member without a quorum may never send one, and an operator must still reach it.
     */
    boolean trusts(MemberSocket socket) {
        return loop.embedder().isEmpty()
                && discovery.isGiven(socket.address())
                && (own.identity().isEmpty() || !socket.expectsWelcome());
    }

    /**
     * Whether a refused handshake is about the credential. A discovered address may belong to anyone,
     * or reject the name.
     */
    boolean believesRefusalOf(Address member) {
        return discovery.isGiven(member);
    }

    /** Whether the client can do without the welcome of a member behind a proxy that swallows the subprotocol. */
    boolean toleratesNoWelcome() {
        return loop.embedder().isEmpty() && !options.discovering();
    }

    /**
     * Succeeds if the sender of a welcome may get calls; fails with the reason otherwise. Takes at most
     * twice {@link ClientOptions#silence}.
     */
    Future<Void> approve(Answer member, JsonObject welcome, Supplier<ClusterSearch> newSearch) {
        Future<Void> byCluster =
                own.isAnother(member.cluster()) ? follow(member, welcome, newSearch) : Future.succeededFuture();
        return byCluster.compose(approved -> loop.embedder()
                .map(code -> new Deadlines(loop.timers())
                        .within(options.silence(), "agreeing on the cluster", code.approve(member.cluster())))
                .orElseGet(Future::succeededFuture));
    }

    private Future<Void> follow(Answer stranger, JsonObject welcome, Supplier<ClusterSearch> newSearch) {
        if (own.addStranger(stranger, loop.ticker().nanoTime())) {
            LOG.log(Level.WARNING, "{0}", own.describe(stranger));
        }
        boolean succeedsOwn = welcome.getValue(ClusterIdentity.FORMER_ID) instanceof String id && own.hasId(id);
        if (!succeedsOwn && !discovery.isGiven(stranger.address())) {
            return Future.failedFuture(STRANGER);
        }
        cancel();
        ClusterSearch begun = newSearch.get();
        search = Optional.of(begun);
        return begun.run(stranger)
                .compose(round -> own.follows(
                                stranger.cluster(),
                                succeedsOwn,
                                round,
                                loop.ticker().nanoTime())
                        ? Future.succeededFuture()
                        : Future.failedFuture(STRANGER));
    }

    /** Gives up the decision about a member whose socket is gone. */
    void cancel() {
        search.ifPresent(ClusterSearch::cancel);
        search = Optional.empty();
    }
}
