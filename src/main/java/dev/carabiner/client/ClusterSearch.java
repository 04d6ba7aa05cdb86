package dev.carabiner.client;

import dev.carabiner.client.OwnCluster.Answer;
import dev.carabiner.client.OwnCluster.Round;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.vertx.HostNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Searches for the client's own cluster after it has met another one. It opens a spare socket to each IP
 * address at once, reads the welcome, and sends no request. Owned by the context of the link.
 */
final class ClusterSearch implements MemberSocket.Listener {
    private final LinkLoop loop;
    private final SocketClients sockets;
    private final ClientOptions options;
    private final OwnCluster own;

    private final Promise<Round> round = Promise.promise();
    private final List<Answer> answers = new ArrayList<>();
    private final Set<Address> resolving;
    private final Map<Address, List<String>> resolved = new HashMap<>();
    private final Set<MemberSocket> spares = new HashSet<>();

    /** @param options with the credential of the latest handshake */
    ClusterSearch(
            LinkLoop loop, SocketClients sockets, ClientOptions options, OwnCluster own, List<Address> addresses) {
        this.loop = loop;
        this.sockets = sockets;
        this.options = options;
        this.own = own;
        this.resolving = new HashSet<>(addresses);
    }

    /**
     * Completes when the own cluster has answered, when each address has answered or failed, or after
     * {@link ClientOptions#silence}.
     *
     * @param first the answer that has started the search, which it does not ask for again
     */
    Future<Round> run(Answer first) {
        answers.add(first);
        Timers.Timer timeout = loop.timers().after(options.silence(), this::end);
        for (Address address : List.copyOf(resolving)) {
            HostNames.resolveAll(loop.context(), address.host())
                    .otherwise(List.of())
                    .onSuccess(ips -> {
                        ips.stream()
                                .filter(ip -> !(address.equals(first.address()) && ip.equals(first.ip())))
                                .forEach(ip -> dial(address, ip));
                        resolved.put(address, ips);
                        resolving.remove(address);
                        endUnlessWaiting();
                    });
        }
        return round.future().onComplete(ended -> {
            timeout.cancel();
            closeSpares();
        });
    }

    private void dial(Address address, String ip) {
        if (!round.future().isComplete()) {
            MemberSocket spare = sockets.begin(address, this);
            spares.add(spare);
            spare.connect(ip, options, Discovery.SUBPROTOCOLS);
        }
    }

    @Override
    public void opened(MemberSocket spare) {}

    @Override
    public void onMessage(MemberSocket spare, String text) {
        ServerMessage message;
        try {
            message = ServerMessage.parse(text);
        } catch (IllegalArgumentException garbled) {
            drop(spare);
            return;
        }
        if (message instanceof ServerMessage.Event event && event.name().equals(Discovery.WELCOME)) {
            ClusterIdentity cluster = ClusterIdentity.of(event.data());
            answers.add(new Answer(spare.address(), spare.ip(), cluster));
            if (own.isAnother(cluster)) {
                drop(spare);
            } else {
                end();
            }
        }
    }

    @Override
    public void ended(MemberSocket spare, CloseReason closeReason) {
        // The timeout for connecting is that of the search, and may come just before it.
        if (spare.age(loop.ticker().nanoTime()).compareTo(options.silence()) < 0) {
            drop(spare);
        }
    }

    private void drop(MemberSocket spare) {
        spares.remove(spare);
        var _ = spare.close();
        endUnlessWaiting();
    }

    private boolean isWaiting() {
        return !resolving.isEmpty() || !spares.isEmpty();
    }

    private void endUnlessWaiting() {
        if (!isWaiting()) {
            end();
        }
    }

    private void end() {
        round.tryComplete(new Round(answers, resolved, isWaiting()));
    }

    /** Fails the search, so that nobody decides by a part of a round. */
    void cancel() {
        round.tryFail("the search was cancelled");
    }

    private void closeSpares() {
        for (MemberSocket spare : spares) {
            var _ = spare.close();
        }
    }
}
