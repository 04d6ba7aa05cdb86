package dev.carabiner.internal.mesh;

import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The identity of this member, where it listens, and when a silent peer counts as gone.
 *
 * @param self creates the hello of this member, from the address at which others reach it
 * @param host where to listen
 * @param announcedHost the host that other members are told to dial
 * @param port the first port to try; 0: any free one
 * @param ports how many ports to try, one after the other
 * @param heartbeat the interval between heartbeats
 * @param timeout how long a peer may be silent. On machines that stall, the mesh waits longer, up
 *     to three times as long
 * @param seeds the addresses at which to discover other members
 * @param sockets with TLS or without, the same on all members
 */
public record MeshSettings(
        Function<Endpoint, Hello> self,
        String host,
        String announcedHost,
        int port,
        int ports,
        Duration heartbeat,
        Duration timeout,
        List<Seed> seeds,
        Sockets sockets) {
    public MeshSettings {
        seeds = List.copyOf(seeds);
    }

    /**
     * An address at which a member may be.
     *
     * @param address with a name or an address as host; a name may stand for several addresses, and
     *     a member may be at each
     * @param guessed whether the address is a default that nobody configured. The mesh dials it
     *     once if nothing listens there, and for up to two minutes while it is unclear what does.
     *     It logs no warning if no member responds
     */
    public record Seed(Endpoint address, boolean guessed) {}

    /**
     * The options of both ends of each connection.
     *
     * @param certificates checks the certificates of peers; empty without TLS
     */
    public record Sockets(NetServerOptions server, NetClientOptions client, Optional<CertificateCheck> certificates) {
        /** Sockets without TLS. */
        public static Sockets inClearText() {
            return new Sockets(new NetServerOptions(), new NetClientOptions(), Optional.empty());
        }
    }

    /** Decides whether a peer is the member that it claims to be. */
    @FunctionalInterface
    public interface CertificateCheck {
        /**
         * Returns why the certificate is refused; empty if it is accepted.
         *
         * @param name the name in the peer's hello
         * @param chain its certificate first, then those of its issuers
         */
        Optional<String> refusal(String name, List<X509Certificate> chain);
    }
}
