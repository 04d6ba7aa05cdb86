package dev.carabiner.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/**
 * TLS to one host name, whichever IP address is dialed: SNI carries the name, and the certificate
 * must match it. The WebSocket client of Vert.x ignores {@code setServer}, and would take the
 * dialed address for the name.
 */
final class NamedTlsEngine extends JdkSSLEngineOptions {
    private final String host;

    NamedTlsEngine(String host) {
        // Neither SNI nor a certificate has the dot that ends a fully qualified name.
        this.host = host.replaceFirst("\\.$", "");
    }

    @Override
    public NamedTlsEngine copy() {
        return new NamedTlsEngine(host);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new Named(super.create());
            }
        };
    }

    private final class Named extends SslContext {
        private final SslContext usual;

        Named(SslContext usual) {
            this.usual = usual;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String dialed, int port) {
            return usual.newEngine(allocator, host, port);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return usual.newEngine(allocator, host, -1);
        }

        @Override
        public boolean isClient() {
            return usual.isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return usual.cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // The method is abstract, and its type is deprecated.
        public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return usual.applicationProtocolNegotiator();
        }

        @Override
        public SSLSessionContext sessionContext() {
            return usual.sessionContext();
        }
    }
}
