package dev.carabiner.internal.cli.init;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.protocol.CertificateDocument;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificate that a host needs for its settings. */
record HostCertificate(Host host, ParsedOptions settings) {
    List<String> names() {
        return Stream.concat(
                        Stream.of(host.name(), host.address(), settings.httpAddress()),
                        settings.http().names().stream())
                .distinct()
                .toList();
    }

    /** Checks the file in the host's folder. Returns when it expires, if it is usable. */
    Optional<Instant> check(Path folder, Findings findings) throws GeneralSecurityException {
        PemFile file = new PemFile(host.name(), folder.resolve(ClusterFolder.CERTIFICATE));
        try {
            TlsIdentity identity = new TlsFiles(
                            file, file, Optional.of(new PemFile("the CA", folder.resolve(ClusterFolder.CA))))
                    .read();
            identity.requirePeer();
            check(identity.chain().get(0), findings);
            return Optional.of(identity.chain().get(0).getNotAfter().toInstant());
        } catch (InvalidOptionException unusable) {
            findings.faults().add(unusable.getMessage() + ". Run init with --renew");
            return Optional.empty();
        }
    }

    private void check(X509Certificate certificate, Findings findings) throws GeneralSecurityException {
        Collection<List<?>> certified = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        for (String name : names()) {
            if (certified.stream().noneMatch(entry -> new Host(name, name).isAt(String.valueOf(entry.get(1))))) {
                (host.isAt(name) ? findings.faults() : findings.notes())
                        .add("the certificate of " + host.name() + " is not valid for " + name
                                + ". Run init with --renew");
            }
        }
        if (CertificateDocument.of(host.name(), certificate).endsSoon(Instant.now())) {
            findings.notes()
                    .add("the certificate of " + host.name() + " expires at "
                            + certificate.getNotAfter().toInstant());
        }
    }
}
