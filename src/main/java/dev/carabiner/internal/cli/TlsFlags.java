package dev.carabiner.internal.cli;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for TLS to a member. The files are read as a member reads its own. */
final class TlsFlags {
    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "PEM file with the CAs to trust, in place of those of the JVM. Default: $CARABINER_CACERT.")
    private Optional<String> authorities = Optional.empty();

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "PEM file with a client certificate, for members that require one. Default: $CARABINER_CERT.")
    private Optional<String> certificate = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "PEM file with the key of that certificate. Default: $CARABINER_KEY, else the file of --cert.")
    private Optional<String> key = Optional.empty();

    /**
     * Returns the options with the contents of the files.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names its flag or variable
     */
    ClientOptions addTo(ClientOptions options, Map<String, String> environment) {
        ClientOptions trusting = authorities
                .map(name -> file("--cacert", name))
                .or(() -> fromVariable("CARABINER_CACERT", environment))
                .map(file ->
                        options.trusting(new PemTrustOptions().addCertValue(Buffer.buffer(file.readCertificates()))))
                .orElse(options);
        Optional<PemFile> own =
                certificate.map(name -> file("--cert", name)).or(() -> fromVariable("CARABINER_CERT", environment));
        Optional<PemFile> ownKey =
                key.map(name -> file("--key", name)).or(() -> fromVariable("CARABINER_KEY", environment));
        if (own.isEmpty()) {
            if (ownKey.isPresent()) {
                throw new IllegalArgumentException("--cert: missing (expected: the certificate of the key in "
                        + ownKey.get().key() + ")");
            }
            return trusting;
        }
        TlsIdentity identity = new TlsFiles(own.get(), ownKey.orElse(own.get()), Optional.empty()).read();
        return trusting.withCertificate(new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(identity.certificatePem()))
                .addKeyValue(Buffer.buffer(identity.keyPem())));
    }

    /** Returns the given flags for a command that the user copies, each after a space. */
    String words() {
        return authorities.map(name -> " --cacert " + ShellWords.quote(name)).orElse("")
                + certificate.map(name -> " --cert " + ShellWords.quote(name)).orElse("")
                + key.map(name -> " --key " + ShellWords.quote(name)).orElse("");
    }

    private static Optional<PemFile> fromVariable(String variable, Map<String, String> environment) {
        return Optional.ofNullable(environment.get(variable))
                .filter(name -> !name.isBlank())
                .map(name -> file(variable, name.replaceFirst("\r$", ""))); // From a file of Windows.
    }

    private static PemFile file(String origin, String name) {
        // A file of variables with Windows line ends leaves a carriage return in each value.
        return new PemFile(origin, PlatformText.path(name.replaceFirst("[\\r\\n]+$", "")));
    }
}
