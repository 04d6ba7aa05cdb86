package dev.carabiner.internal.remote;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.config.RemoteOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;

/** The settings {@code remote.*}, with the contents of their files. */
public record RemoteSettings(ClientOptions client, String prefix) {
    /**
     * Reads the files, and blocks until that is done.
     *
     * @throws IllegalArgumentException if a file or an address cannot be used
     */
    public static RemoteSettings read(RemoteOptions options) {
        ClientOptions plain = addresses(options).connectingInBackground();
        ClientOptions authenticated =
                options.credential().map(plain::withCredential).orElse(plain);
        ClientOptions trusting = options.readAuthorities()
                .map(pem -> authenticated.trusting(new PemTrustOptions().addCertValue(Buffer.buffer(pem))))
                .orElse(authenticated);
        ClientOptions complete = options.readIdentity()
                .map(own -> trusting.withCertificate(new PemKeyCertOptions()
                        .addCertValue(Buffer.buffer(own.certificatePem()))
                        .addKeyValue(Buffer.buffer(own.keyPem()))))
                .orElse(trusting);
        return new RemoteSettings(complete, options.prefix());
    }

    private static ClientOptions addresses(RemoteOptions options) {
        try {
            return ClientOptions.of(options.members().toArray(String[]::new));
        } catch (IllegalArgumentException unusable) {
            throw new IllegalArgumentException("remote.members: " + unusable.getMessage(), unusable);
        }
    }
}
