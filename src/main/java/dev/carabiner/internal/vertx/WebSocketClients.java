package dev.carabiner.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.core.http.impl.HttpConnectParams;
import io.vertx.core.http.impl.WebSocketClientImpl;
import io.vertx.core.http.impl.tcp.TcpHttpClientTransport;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.http.HttpClientTransport;
import io.vertx.core.internal.net.NetClientInternal;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.tcp.NetClientBuilder;
import io.vertx.core.spi.metrics.ClientMetrics;
import io.vertx.core.spi.metrics.HttpClientMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import java.time.Duration;

/**
 * Creates WebSocket clients that report a failed handshake only to their caller. The client of Vert.x
 * sets no handlers on the HTTP connection that carries a handshake, and offers no way to do so. The
 * default handlers then log "Connection evicted" or "Connection reset" for each try.
 */
public final class WebSocketClients {
    private WebSocketClients() {}

    /** Returns a client that its caller must close. */
    public static WebSocketClient create(Vertx vertx, WebSocketClientOptions options) {
        return vertx instanceof VertxInternal real ? assemble(real, options) : vertx.createWebSocketClient(options);
    }

    /** Does what {@link Vertx#createWebSocketClient} does, but wraps the transport. */
    private static WebSocketClient assemble(VertxInternal vertx, WebSocketClientOptions options) {
        HttpClientOptions http = new HttpClientOptions(options)
                .setVerifyHost(options.isVerifyHost())
                .setUseAlpn(false);
        HttpClientConfig config = new HttpClientConfig(http);
        VertxMetrics all = vertx.metrics();
        HttpClientMetrics<?, ?> metrics = all == null ? null : all.createHttpClientMetrics(config);
        NetClientInternal tcp = new NetClientBuilder(vertx, config.getTcpConfig())
                .protocol("http")
                .sslOptions(options.getSslOptions())
                .sslEngineOptions(options.getSslEngineOptions())
                .build();
        HttpClientTransport transport = TcpHttpClientTransport.create(tcp, config, false, metrics);
        return new WebSocketClientImpl(vertx, http, options, new HandledTransport(transport), metrics);
    }

    private record HandledTransport(HttpClientTransport usual) implements HttpClientTransport {
        @Override
        public Future<HttpClientConnection> connect(
                ContextInternal context,
                SocketAddress server,
                HostAndPort authority,
                HttpConnectParams params,
                ClientMetrics<?, ?, ?> metrics) {
            return usual.connect(context, server, authority, params, metrics).map(connection -> {
                // Both events also fail the handshake, which tells the caller.
                connection.evictionHandler(closed -> {}).exceptionHandler(broken -> {});
                return connection;
            });
        }

        @Override
        public Future<Void> shutdown(Duration timeout) {
            return usual.shutdown(timeout);
        }

        @Override
        public Future<Void> close() {
            return usual.close();
        }
    }
}
