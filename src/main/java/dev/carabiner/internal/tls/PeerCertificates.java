package dev.carabiner.internal.tls;

import dev.carabiner.internal.settings.TlsIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Judges the certificates of members. A certificate must be of an accepted authority, valid for the
 * name that the member goes by, and valid for a host or name that the settings admit. Otherwise
 * each certificate of the authority could stand for each member.
 */
public final class PeerCertificates {
    /** Admits all certificates of the authority, which then has to sign for this cluster alone. */
    private static final String ALL = "*";

    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[(?<address>.+)]:\\d+|(?<host>[^:]+):\\d+");

    private final X509TrustManager authorities;
    private final Set<String> admitted;

    private PeerCertificates(X509TrustManager authorities, Set<String> admitted) {
        this.authorities = authorities;
        this.admitted = admitted;
    }

    /**
     * Creates the judge of a member with this identity, which admits no peer yet. The first one
     * takes a while, for the JVM has to load much.
     */
    public static PeerCertificates acceptedBy(TlsIdentity identity) {
        return new PeerCertificates(trusting(identity.authoritiesPem().orElse("")), Set.of());
    }

    /**
     * Returns a judge that admits these members.
     *
     * @param members their hosts and names, or {@code *}
     */
    public PeerCertificates admitting(Collection<String> members) {
        return new PeerCertificates(authorities, new TreeSet<>(members));
    }

    private static X509TrustManager trusting(String pem) {
        try {
            KeyStore accepted = KeyStore.getInstance(KeyStore.getDefaultType());
            accepted.load(null, null);
            for (Certificate authority : certificates(pem)) {
                accepted.setCertificateEntry("authority " + accepted.size(), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(accepted);
            return Stream.of(factory.getTrustManagers())
                    .filter(X509TrustManager.class::isInstance)
                    .map(X509TrustManager.class::cast)
                    .findFirst()
                    .orElseThrow();
        } catch (GeneralSecurityException | IOException impossible) {
            throw new AssertionError("the certificates were read before", impossible);
        }
    }

    private static Collection<? extends Certificate> certificates(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Returns why this member's own certificate would be refused by members with the same settings;
     * empty if it would not.
     */
    public Optional<String> refusalOfOwn(String name, TlsIdentity identity) {
        try {
            // What remains is that an authority has issued it, which the identity has checked.
            return certificates(identity.certificatePem()).stream()
                    .findFirst()
                    .flatMap(own -> refusal(name, (X509Certificate) own));
        } catch (CertificateException impossible) {
            throw new AssertionError("the certificates were read before", impossible);
        }
    }

    /**
     * Judges the certificate of a member.
     *
     * @param name by which the member goes: a name of its own, or {@code HOST:PORT}
     * @param chain its certificate first, then those of its issuers
     * @return what the certificate is, and what was expected; empty if it is accepted
     */
    public Optional<String> refusal(String name, List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            return Optional.of("no certificate (expected: one from a CA in cluster.tls.ca)");
        }
        return refusal(name, chain.get(0))
                .or(() -> isTrusted(chain)
                        ? Optional.empty()
                        : Optional.of("a certificate of "
                                + chain.get(0).getIssuerX500Principal().getName()
                                + " (expected: a valid one from a CA in cluster.tls.ca)"));
    }

    private Optional<String> refusal(String name, X509Certificate certificate) {
        CertificateNames names = CertificateNames.of(certificate);
        String host = host(name);
        if (!names.cover(host)) {
            return Optional.of(
                    "a certificate for " + names + " (expected: one for " + host + ", the name of the member)");
        }
        if (!admitted.contains(ALL) && admitted.stream().noneMatch(names::cover)) {
            return Optional.of("a certificate for " + names + " (expected: one for a host in cluster.join or a name in"
                    + " cluster.tls.names: " + CertificateNames.some(admitted) + ")");
        }
        return Optional.empty();
    }

    /** Returns the part of a name that certificates can carry. */
    private static String host(String name) {
        Matcher parts = HOST_AND_PORT.matcher(name);
        if (!parts.matches()) {
            return name;
        }
        return parts.group("host") == null ? parts.group("address") : parts.group("host");
    }

    private boolean isTrusted(List<X509Certificate> chain) {
        try {
            authorities.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }
}
