package dev.carabiner.internal.tools.ca;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.carabiner.internal.base.text.PemBlock;
import dev.carabiner.internal.settings.TlsIdentity;
import io.netty.util.NetUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The CA of one cluster. It signs only members, so members admit all its certificates. */
public final class Authority {
    private static final int DAYS = 3650;

    private final PrivateKeyEntry own;

    private Authority(PrivateKeyEntry own) {
        this.own = own;
    }

    /** A certificate and then its key, in one PEM file, so that one rename replaces both. */
    public record Issued(String pem, Instant ends) {
        private static Issued of(PrivateKeyEntry entry) throws GeneralSecurityException {
            return new Issued(
                    PemBlock.text("CERTIFICATE", entry.getCertificate().getEncoded())
                            + PemBlock.text("PRIVATE KEY", entry.getPrivateKey().getEncoded()),
                    end(entry));
        }

        @Override
        public String toString() {
            return "a certificate until " + ends;
        }
    }

    public static Authority create() throws IOException, GeneralSecurityException, InterruptedException {
        // A client may trust several clusters, and looks up their CAs by name.
        String subject = "CN=Carabiner CA " + UUID.randomUUID();
        return new Authority(Keytool.generate(
                Map.of(), flags(subject, DAYS, "-ext bc:critical=ca:true,pathlen:0 -ext ku:critical=keyCertSign")));
    }

    public static Authority of(TlsIdentity stored) throws GeneralSecurityException {
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(stored.certificatePem().getBytes(US_ASCII)));
        byte[] encoded = PemBlock.all(stored.keyPem()).get(0).bytes();
        PrivateKey key = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(encoded));
        return new Authority(new PrivateKeyEntry(key, new Certificate[] {certificate}));
    }

    /**
     * Issues a certificate for both ends of a connection. It ends no later than the CA.
     *
     * @param names DNS names and IP addresses, the name of the member first
     */
    public Issued issue(List<String> names, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        long left = Duration.between(Instant.now(), end(own)).toDays();
        if (left <= 0) {
            throw new IllegalArgumentException("CA: valid until " + end(own)
                    + " (expected: one that lasts another day; the page Security says how to replace it)");
        }
        String alternatives = names.stream()
                .distinct()
                .map(name -> (NetUtil.createByteArrayFromIpAddressString(name) == null ? "dns:" : "ip:") + name)
                .collect(Collectors.joining(","));
        String more = "-signer ca -ext ku:critical=digitalSignature -ext eku=serverAuth,clientAuth -ext san=";
        return Issued.of(Keytool.generate(
                Map.of("ca", own), flags("CN=" + names.get(0), Math.min(days, left), more + alternatives)));
    }

    /** @param more separated by spaces, which no name in valid settings has */
    private static List<String> flags(String subject, long days, String more) {
        return Stream.concat(Stream.of("-dname", subject, "-validity", Long.toString(days)), Stream.of(more.split(" ")))
                .toList();
    }

    public Instant ends() {
        return end(own);
    }

    public String certificatePem() throws GeneralSecurityException {
        return PemBlock.text("CERTIFICATE", own.getCertificate().getEncoded());
    }

    public String certificateAndKeyPem() throws GeneralSecurityException {
        return Issued.of(own).pem();
    }

    private static Instant end(PrivateKeyEntry entry) {
        return ((X509Certificate) entry.getCertificate()).getNotAfter().toInstant();
    }
}
