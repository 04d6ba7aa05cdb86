package dev.carabiner.client;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.vertx.ReloadingTlsOptions;
import dev.carabiner.internal.vertx.WebSocketClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.ClientSSLOptions;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The WebSocket clients of a connection: one for each host, because a {@link NamedTlsEngine} serves
 * one name. Owned by the context of the link.
 */
final class SocketClients {
    /** The longest response, in bytes: one page may have a thousand locks with their waiters. */
    private static final int RESPONSE_BYTES_LIMIT = 32 << 20;

    private final Vertx vertx;
    private final Ticker ticker;
    private final ClientOptions options;
    private final Optional<ReloadingTlsOptions.Trust> trust;
    private final Optional<ReloadingTlsOptions.Identity> identity;
    /** The least recently used comes first. */
    private final Map<String, WebSocketClient> byHost = new LinkedHashMap<>(16, 0.75f, true);

    SocketClients(Vertx vertx, Ticker ticker, ClientOptions options) {
        this.vertx = vertx;
        this.ticker = ticker;
        this.options = options;
        // A copy has the paths of its original, but not the contents of those files.
        this.trust = options.trust().map(given -> ReloadingTlsOptions.trust(given::copy));
        this.identity = options.certificate().map(given -> ReloadingTlsOptions.identity(given::copy));
    }

    /** Creates a socket, whose handshake timeout starts now. */
    MemberSocket begin(Address address, MemberSocket.Listener listener) {
        WebSocketClient client = of(address);
        if (address.tls()) {
            ClientSSLOptions tls = new ClientSSLOptions().setHostnameVerificationAlgorithm("HTTPS");
            trust.map(ReloadingTlsOptions.Trust::uncached).ifPresent(tls::setTrustOptions);
            identity.map(ReloadingTlsOptions.Identity::uncached).ifPresent(tls::setKeyCertOptions);
            var _ = client.updateSSLOptions(tls); // Only stores them, for the next handshake.
        }
        return MemberSocket.begin(client, address, options, ticker, listener);
    }

    private WebSocketClient of(Address address) {
        WebSocketClient client = byHost.computeIfAbsent(address.host(), this::create);
        // Discovered members come and go.
        if (byHost.size() > options.addresses().size() + Discovery.MEMBER_LIMIT) {
            Iterator<WebSocketClient> eldest = byHost.values().iterator();
            eldest.next().close().onFailure(gone -> {});
            eldest.remove();
        }
        return client;
    }

    private WebSocketClient create(String host) {
        WebSocketClientOptions sockets = new WebSocketClientOptions()
                // This is the default; set explicitly because the security of the connection depends on it.
                .setVerifyHost(true)
                .setSslEngineOptions(new NamedTlsEngine(host))
                .setConnectTimeout((int) options.silence().toMillis())
                .setClosingTimeout(1)
                .setMaxFrameSize(RESPONSE_BYTES_LIMIT)
                .setMaxMessageSize(RESPONSE_BYTES_LIMIT);
        try {
            return WebSocketClients.create(vertx, sockets);
        } catch (LinkageError changed) {
            // That class uses internals, which a release of Vert.x may change. A noisy client is better than none.
            return vertx.createWebSocketClient(sockets);
        }
    }

    Future<Void> close() {
        return Future.join(byHost.values().stream().map(WebSocketClient::close).toList())
                .mapEmpty();
    }
}
