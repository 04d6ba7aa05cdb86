package dev.carabiner.internal.remote;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.CredentialFile;
import dev.carabiner.internal.settings.RemoteOptions;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.vertx.ReloadingTlsOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.Optional;

/** The settings {@code remote.*}, with the contents of their files. */
public record RemoteSettings(ClientOptions client, Optional<CredentialFile> credentialFile, String prefix) {
    /**
     * Reads the files, and blocks until that is done.
     *
     * @throws IllegalArgumentException if a file or an address cannot be used
     */
    public static RemoteSettings read(RemoteOptions options) {
        ClientOptions plain = addresses(options).connectingInBackground();
        ClientOptions authenticated =
                options.credential().map(plain::withCredential).orElse(plain);
        ClientOptions trusting = options.readAuthorities().isEmpty()
                ? authenticated
                : authenticated.trusting(ReloadingTlsOptions.trust(() -> readTrust(options)));
        ClientOptions complete = options.readIdentity().isEmpty()
                ? trusting
                : trusting.withCertificate(ReloadingTlsOptions.identity(() -> readIdentity(options)));
        Optional<CredentialFile> file =
                options.credentialFile().map(path -> new CredentialFile("remote.credentialFile", path.toString()));
        return new RemoteSettings(complete, file, options.prefix());
    }

    Future<CarabinerClient> connect(Vertx vertx) {
        return credentialFile
                .map(file -> CarabinerClient.connect(vertx, client, file))
                .orElseGet(() -> CarabinerClient.connect(vertx, client));
    }

    private static PemTrustOptions readTrust(RemoteOptions options) {
        return new PemTrustOptions()
                .addCertValue(Buffer.buffer(options.readAuthorities().orElseThrow()));
    }

    private static PemKeyCertOptions readIdentity(RemoteOptions options) {
        TlsIdentity own = options.readIdentity().orElseThrow();
        return new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(own.certificatePem()))
                .addKeyValue(Buffer.buffer(own.keyPem()));
    }

    private static ClientOptions addresses(RemoteOptions options) {
        try {
            return ClientOptions.of(options.members().toArray(String[]::new));
        } catch (IllegalArgumentException unusable) {
            throw new IllegalArgumentException("remote.members: " + unusable.getMessage(), unusable);
        }
    }
}
