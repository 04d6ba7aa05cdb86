package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of one TLS endpoint.
 *
 * @param certificate the endpoint's own certificate first, then those of its issuers in order
 * @param key the private key of the first certificate
 * @param authorities the CAs that the endpoint trusts for its peer's certificate; empty if it
 *     requests no certificate
 */
public record TlsFiles(PemFile certificate, PemFile key, Optional<PemFile> authorities) {
    /** Returns the files, in the order in which {@link #parse} expects their contents. */
    public List<PemFile> all() {
        List<PemFile> all = new ArrayList<>(List.of(certificate, key));
        authorities.ifPresent(all::add);
        return all;
    }

    /**
     * Reads and checks the files. Blocks until that is done.
     *
     * @throws InvalidOptionException if they cannot be used; the message names key, path and what
     *     was expected
     */
    public TlsIdentity read() {
        return parse(all().stream().map(PemFile::read).toList());
    }

    /**
     * Checks the contents of the files. The key must belong to the first certificate, which must be
     * valid now; the other certificates must be those of its issuers.
     *
     * @param contents the bytes of each file, in the order of {@link #all}
     * @throws InvalidOptionException if they cannot be used; the message names key, path and what
     *     was expected
     */
    public TlsIdentity parse(List<byte[]> contents) {
        List<PemFile> files = all();
        if (contents.size() != files.size()) {
            throw new IllegalArgumentException("contents: " + contents.size() + " (expected: " + files.size() + ")");
        }
        List<X509Certificate> chain = PemCertificates.chain(certificate, contents.get(0));
        return TlsIdentity.of(
                chain,
                PemKey.parse(key, contents.get(1), chain),
                authorities.map(file -> PemCertificates.all(file, contents.get(2))),
                this);
    }
}
