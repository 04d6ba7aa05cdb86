package dev.carabiner.internal.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS options of a client that read their files again for each handshake, so that certificates can
 * be renewed under it. Vert.x loads them on a worker, and caches the result for equal options.
 */
public final class ReloadingTlsOptions {
    private static final System.Logger LOG = System.getLogger(ReloadingTlsOptions.class.getName());
    private static final int BYTES_LIMIT = 1 << 20;

    private ReloadingTlsOptions() {}

    /** Calls the reader now, and later on workers. */
    public static Trust trust(Supplier<TrustOptions> reader) {
        return new Trust(new Source<>(reader));
    }

    /** Calls the reader now, and later on workers. */
    public static Identity identity(Supplier<KeyCertOptions> reader) {
        return new Identity(new Source<>(reader));
    }

    /** The CAs to trust. */
    public static final class Trust implements TrustOptions {
        private final Source<TrustOptions> source;

        private Trust(Source<TrustOptions> source) {
            this.source = source;
        }

        /** Returns options that no cache has seen. */
        public Trust uncached() {
            return new Trust(source);
        }

        @Override
        public Trust copy() {
            return this;
        }

        @Override
        public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
            return source.load(options -> options.getTrustManagerFactory(vertx));
        }

        @Override
        public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) throws Exception {
            return source.lastUsable.trustManagerMapper(vertx);
        }
    }

    /** The client certificate and its key. */
    public static final class Identity implements KeyCertOptions {
        private final Source<KeyCertOptions> source;

        private Identity(Source<KeyCertOptions> source) {
            this.source = source;
        }

        /** Returns options that no cache has seen. */
        public Identity uncached() {
            return new Identity(source);
        }

        @Override
        public Identity copy() {
            return this;
        }

        @Override
        public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
            return source.load(options -> options.getKeyManagerFactory(vertx));
        }

        @Override
        public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) throws Exception {
            return source.lastUsable.keyManagerFactoryMapper(vertx);
        }
    }

    private interface Loader<O, F> {
        F load(O options) throws Exception;
    }

    /** A file may be half written, or deleted after the start. The options that were loaded last still have its contents. */
    private static final class Source<O> {
        private final Supplier<O> reader;
        private final AtomicBoolean warned = new AtomicBoolean();
        private volatile O lastUsable;
        private volatile boolean loaded;

        Source(Supplier<O> reader) {
            this.reader = reader;
            this.lastUsable = reader.get();
        }

        <F> F load(Loader<O, F> loader) throws Exception {
            try {
                O current = reader.get();
                F factory = loader.load(withSmallFiles(current));
                lastUsable = current;
                loaded = true;
                warned.set(false);
                return factory;
            } catch (Exception unusable) {
                F factory = loader.load(loaded ? lastUsable : withSmallFiles(lastUsable));
                if (warned.compareAndSet(false, true)) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the client keeps its earlier certificates: {0}",
                            unusable.getMessage());
                }
                return factory;
            }
        }
    }

    /** Vert.x would read a file of any size, and wait for a pipe. It finds the absent ones on the class path. */
    private static <O> O withSmallFiles(O options) throws IOException {
        List<String> names = switch (options) {
            case PemTrustOptions pem -> pem.getCertPaths();
            case PemKeyCertOptions pem ->
                Stream.concat(pem.getCertPaths().stream(), pem.getKeyPaths().stream())
                        .toList();
            default -> List.of();
        };
        for (Path file : names.stream().map(Path::of).filter(Files::exists).toList()) {
            if (!Files.isRegularFile(file) || Files.size(file) > BYTES_LIMIT) {
                throw new IOException(file + " (expected: a regular file of at most " + BYTES_LIMIT + " bytes)");
            }
        }
        return options;
    }
}
