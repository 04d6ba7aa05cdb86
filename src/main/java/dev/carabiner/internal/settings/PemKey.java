package dev.carabiner.internal.settings;

import dev.carabiner.internal.base.text.PemBlock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.X509KeyManager;

/** Reads a private key from a PEM file: PKCS#8, PKCS#1 for RSA, or SEC 1 for elliptic curves. */
final class PemKey {
    private static final String EXPECTED = "PEM with one unencrypted PRIVATE KEY, RSA or EC";

    private PemKey() {}

    /** Does not check that the key belongs to the chain, without which Vert.x loads no key. */
    static PrivateKey parse(PemFile file, byte[] content, List<X509Certificate> chain) {
        List<PemBlock> keys = file.blocks(content).stream()
                .filter(block -> block.type().endsWith("PRIVATE KEY"))
                .toList();
        if (keys.size() != 1) {
            throw file.refused(EXPECTED + "; complete keys found: " + keys.size());
        }
        PemBlock key = keys.getFirst();
        if (key.isEncrypted() || key.type().equals("ENCRYPTED PRIVATE KEY")) {
            throw file.refused(EXPECTED + "; this one is encrypted");
        }
        try {
            var manager = (X509KeyManager) new PemKeyCertOptions()
                    .addKeyValue(Buffer.buffer(PemBlock.text(key.type(), key.bytes())))
                    .addCertValue(Buffer.buffer(PemCertificates.text(chain)))
                    .getKeyManagerFactory(null) // Only paths need a Vertx, and none exists yet.
                    .getKeyManagers()[0];
            return Objects.requireNonNull(
                    manager.getPrivateKey(manager.chooseClientAlias(new String[] {"RSA", "EC"}, null, null)));
        } catch (Exception unusable) {
            // Without the cause, which may quote the key.
            throw file.refused(EXPECTED + ", of the first certificate; found: " + key.type());
        }
    }
}
