package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.settings.TlsIdentity;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of the gateways. It is not an option of the server, because Vert.x would then show a
 * connection only after its handshake: peers that never finish one could take all descriptors.
 */
final class GatewayTls {
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 5_000;

    /**
     * Only ciphers with forward secrecy, so that a stolen key does not reveal past traffic, and
     * with authenticated encryption.
     */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private volatile @Nullable SslContext context;

    /** Uses these certificates for new connections. */
    Future<Void> use(Vertx vertx, TlsIdentity identity) {
        return vertx.executeBlocking(() -> {
            context = context(vertx, identity);
            return null;
        });
    }

    /** Secures a connection that has read nothing yet. */
    void secure(Channel channel) {
        SslHandler tls = Objects.requireNonNull(context, "no certificate").newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT_MILLIS);
        channel.pipeline().addFirst("ssl", tls);
    }

    // Uses the file contents that were checked: the files themselves may have changed since.
    private static SslContext context(Vertx vertx, TlsIdentity identity) throws Exception {
        PemKeyCertOptions own = new PemKeyCertOptions()
                .addKeyValue(Buffer.buffer(identity.keyPem()))
                .addCertValue(Buffer.buffer(identity.certificatePem()));
        SslContextBuilder builder = SslContextBuilder.forServer(own.getKeyManagerFactory(vertx))
                .sslProvider(SslProvider.JDK)
                .protocols("TLSv1.2", "TLSv1.3")
                .ciphers(CIPHERS);
        if (identity.authoritiesPem().isPresent()) {
            PemTrustOptions accepted = new PemTrustOptions()
                    .addCertValue(Buffer.buffer(identity.authoritiesPem().get()));
            builder.clientAuth(ClientAuth.REQUIRE).trustManager(accepted.getTrustManagerFactory(vertx));
        }
        return builder.build();
    }
}
