package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.PemBlock;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The certificate and key of a TLS endpoint, and the CAs that it trusts. Already checked: the key
 * belongs to the certificate, and the certificate was valid when it was read. The printed form
 * reveals nothing of the key.
 */
public final class TlsIdentity {
    private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(14);
    private static final byte[] CHALLENGE = {42};
    private static final String ANY_USE = "2.5.29.37.0";
    private static final Set<String> BOTH_ENDS = Set.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    private final List<X509Certificate> chain;
    private final PrivateKey key;
    private final Optional<List<X509Certificate>> authorities;
    private final TlsFiles files;

    private TlsIdentity(
            List<X509Certificate> chain, PrivateKey key, Optional<List<X509Certificate>> authorities, TlsFiles files) {
        this.chain = List.copyOf(chain);
        this.key = key;
        this.authorities = authorities.map(List::copyOf);
        this.files = files;
    }

    static TlsIdentity of(
            List<X509Certificate> chain, PrivateKey key, Optional<List<X509Certificate>> authorities, TlsFiles files) {
        X509Certificate own = chain.get(0);
        try {
            own.checkValidity();
        } catch (CertificateException notNow) {
            throw files.certificate()
                    .refused(
                            "a certificate that is valid now; this one is valid from "
                                    + own.getNotBefore().toInstant() + " to "
                                    + own.getNotAfter().toInstant(),
                            notNow);
        }
        if (!belongTogether(key, own.getPublicKey())) {
            throw files.key()
                    .refused("the key of the first certificate in "
                            + files.certificate().path());
        }
        return new TlsIdentity(chain, key, authorities, files);
    }

    private static boolean belongTogether(PrivateKey key, PublicKey certified) {
        if (!key.getAlgorithm().equals(certified.getAlgorithm())) {
            return false;
        }
        try {
            Signature signature =
                    Signature.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(key);
            signature.update(CHALLENGE);
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            signature.update(CHALLENGE);
            return signature.verify(signed);
        } catch (GeneralSecurityException unfit) {
            return false;
        }
    }

    /**
     * Checks that another endpoint with the same CAs would accept this one, both as server and as
     * client.
     *
     * @throws InvalidOptionException if it would not; the message names key, path and what
     *     was expected
     */
    public void requirePeer() {
        Set<TrustAnchor> anchors = authorities.orElse(List.of()).stream()
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toUnmodifiableSet());
        String named = files.authorities().map(PemFile::key).orElse("the CA file");
        try {
            PKIXParameters parameters = new PKIXParameters(anchors);
            parameters.setRevocationEnabled(false);
            CertPath path = CertificateFactory.getInstance("X.509").generateCertPath(withoutAnchors());
            var _ = CertPathValidator.getInstance("PKIX").validate(path, parameters);
            List<String> uses = chain.get(0).getExtendedKeyUsage();
            if (uses != null && !uses.contains(ANY_USE) && !uses.containsAll(BOTH_ENDS)) {
                throw files.certificate()
                        .refused(
                                "a certificate for both server and client use: if it has an extended key usage, set it to"
                                        + " serverAuth and clientAuth");
            }
        } catch (CertificateParsingException garbled) {
            throw files.certificate().refused("a certificate with a readable extended key usage");
        } catch (GeneralSecurityException notTheirs) {
            throw files.certificate()
                    .refused("a certificate issued by a CA in " + named + ": " + notTheirs.getMessage());
        }
    }

    /**
     * Returns the chain up to its anchor. A certification path must not contain the anchor, but
     * files often include the root.
     */
    private List<X509Certificate> withoutAnchors() {
        List<X509Certificate> known = authorities.orElse(List.of());
        List<X509Certificate> path = chain.stream()
                .takeWhile(certificate -> !known.contains(certificate))
                .toList();
        return path.isEmpty() ? chain.subList(0, 1) : path;
    }

    /** Returns the certificate and those of its issuers, as PEM. */
    public String certificatePem() {
        return PemCertificates.text(chain);
    }

    /** Returns the certificate and those of its issuers. */
    public List<X509Certificate> chain() {
        return chain;
    }

    /** Returns the certificates of the trusted CAs. */
    public List<X509Certificate> authorities() {
        return authorities.orElse(List.of());
    }

    /** Returns the private key, as PKCS#8 in PEM. */
    public String keyPem() {
        return PemBlock.text("PRIVATE KEY", key.getEncoded());
    }

    /** Returns the certificates of the trusted CAs, as PEM. */
    public Optional<String> authoritiesPem() {
        return authorities.map(PemCertificates::text);
    }

    /** Whether the other identity has the same certificates, key and CAs. */
    public boolean isSameAs(TlsIdentity other) {
        return chain.equals(other.chain)
                && Arrays.equals(key.getEncoded(), other.key.getEncoded())
                && authorities.equals(other.authorities);
    }

    /** Returns the time at which the certificate expires. */
    public Instant ends() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /**
     * Whether the certificate expires in less than 14 days, or has expired, so that a
     * warning is due.
     */
    public boolean endsSoon(Instant now) {
        return Duration.between(now, ends()).compareTo(EXPIRY_WARNING_PERIOD) < 0;
    }

    /** Returns subject, serial number and expiry of the certificate. */
    @Override
    public String toString() {
        X509Certificate own = chain.get(0);
        return own.getSubjectX500Principal().getName() + ", serial "
                + own.getSerialNumber().toString(16) + ", until " + ends();
    }
}
