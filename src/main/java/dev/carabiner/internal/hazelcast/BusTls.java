package dev.carabiner.internal.hazelcast;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.mesh.MeshSettings;
import dev.carabiner.internal.settings.JoinAddress;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.tls.CertificateWatch;
import dev.carabiner.internal.tls.PeerCertificates;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TCPSSLOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sets up TLS between members: for the event bus and, despite its name, also for the mesh. Both
 * ends of each connection present a certificate, issued by an authority that the other end accepts.
 *
 * <p>On the mesh, the certificate must also be that of the member that greets ({@link
 * PeerCertificates}). On the event bus, Vert.x compares no names, whatever its options say: there,
 * each certificate of the authority can stand for each member.
 *
 * <p>New certificates are used for new connections, without a restart.
 */
final class BusTls {
    private static final long HANDSHAKE_TIMEOUT_SECONDS = 5;
    private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final ParsedOptions.Cluster cluster;
    private final Optional<Own> own;

    /**
     * The certificate of this member.
     *
     * @param identity what is in the files
     * @param others judges the certificates of other members
     */
    private record Own(TlsFiles files, TlsIdentity identity, PeerCertificates others) {
        static Own of(TlsFiles files, TlsIdentity identity) {
            identity.requirePeer();
            return new Own(files, identity, PeerCertificates.acceptedBy(identity));
        }
    }

    private BusTls(ParsedOptions.Cluster cluster, Optional<Own> own) {
        this.cluster = cluster;
        this.own = own;
    }

    /**
     * Reads the files, and blocks until that is done.
     *
     * @throws InvalidOptionException if the files are unusable, or other members could not accept
     *     this member with them
     */
    static BusTls read(ParsedOptions.Cluster cluster) {
        return new BusTls(cluster, cluster.tls().map(files -> Own.of(files, files.read())));
    }

    boolean isOn() {
        return own.isPresent();
    }

    String label() {
        return isOn() ? "on" : "off";
    }

    /** Adds the TLS options to those of the event bus; changes nothing where TLS is off. */
    EventBusOptions applied(EventBusOptions options) {
        own.ifPresent(ours -> secured(options, ours.identity)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustAll(false)); // Otherwise Vert.x would accept any certificate here.
        return options;
    }

    /**
     * Returns the options for the connections of the mesh.
     *
     * @param name of this member
     * @param host where others reach it
     * @throws IllegalArgumentException if members with the same settings would refuse this member
     */
    MeshSettings.Sockets sockets(String name, String host) {
        return own.map(ours -> sockets(ours, name, host)).orElseGet(MeshSettings.Sockets::inClearText);
    }

    private MeshSettings.Sockets sockets(Own ours, String name, String host) {
        PeerCertificates members = ours.others.admitting(admitted(host));
        members.refusalOfOwn(name, ours.identity).ifPresent(refusal -> {
            PemFile certificate = ours.files.certificate();
            throw new IllegalArgumentException(certificate.key() + ": " + certificate.path() + ", " + refusal);
        });
        return sockets(ours, members);
    }

    private static MeshSettings.Sockets sockets(Own ours, PeerCertificates members) {
        MeshSettings.Sockets plain = MeshSettings.Sockets.inClearText();
        return new MeshSettings.Sockets(
                secured(plain.server(), ours.identity).setClientAuth(ClientAuth.REQUIRED),
                // The mesh compares names itself, once the peer has said its own.
                secured(plain.client(), ours.identity).setHostnameVerificationAlgorithm(""),
                Optional.of(members::refusal));
    }

    private List<String> admitted(String host) {
        List<String> admitted = new ArrayList<>(cluster.tlsNames());
        cluster.join().stream().map(JoinAddress::host).forEach(admitted::add);
        if (cluster.join().isEmpty()) {
            admitted.add(host);
        }
        return admitted;
    }

    /**
     * Checks the files every few seconds from now on, and uses new certificates for new
     * connections. Call this once the event bus listens.
     *
     * @param name of this member
     */
    void watch(Mesh mesh, String name) {
        watch(mesh.context(), fresh -> {
            MeshSettings.Sockets sockets = sockets(fresh, name, mesh.address().host());
            return mesh.updateTls(sockets).map(sockets);
        });
    }

    /** The same for a process without a mesh. */
    void watch(Vertx vertx) {
        watch(Contexts.create(vertx), fresh -> Future.succeededFuture(sockets(fresh, fresh.others)));
    }

    /** @param prepare returns the sockets for the event bus; throws if the certificate is unusable */
    private void watch(Context context, Function<Own, Future<MeshSettings.Sockets>> prepare) {
        own.ifPresent(ours -> {
            Vertx vertx = context.owner();
            EventBusEnds bus = EventBusEnds.of(vertx.eventBus());
            CertificateWatch certificates = new CertificateWatch(
                    vertx,
                    ours.files,
                    ours.identity,
                    fresh -> Future.succeededFuture()
                            .compose(now -> prepare.apply(Own.of(ours.files, fresh)))
                            .compose(bus::secure));
            context.runOnContext(here -> {
                certificates.tick();
                vertx.setPeriodic(CERTIFICATE_CHECK_INTERVAL.toMillis(), later -> certificates.tick());
            });
        });
    }

    @CanIgnoreReturnValue
    private static <T extends TCPSSLOptions> T secured(T options, TlsIdentity identity) {
        options.setSsl(true)
                .setTrustOptions(new PemTrustOptions()
                        .addCertValue(Buffer.buffer(identity.authoritiesPem().orElseThrow())))
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setSslHandshakeTimeout(HANDSHAKE_TIMEOUT_SECONDS)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addKeyValue(Buffer.buffer(identity.keyPem()))
                        .addCertValue(Buffer.buffer(identity.certificatePem())));
        return options;
    }
}
