package dev.carabiner.spring;

import static org.springframework.util.StringUtils.hasText;

import dev.carabiner.client.ClientOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.io.ApplicationResourceLoader;

/** The properties that {@code spring-configuration-metadata.json} describes. An empty one counts as not set. */
@ConfigurationProperties(ClientProperties.PREFIX)
record ClientProperties(List<String> members, String credential, String cacert, String cert, String key) {
    static final String PREFIX = "carabiner.client";
    static final List<String> NAMES = List.of("members", "credential", "cacert", "cert", "key");

    ClientOptions toOptions() {
        ClientOptions options = ClientOptions.of(members.toArray(String[]::new));
        if (hasText(credential)) {
            if (credential.matches("\\$\\{[\\w.-]+}")) {
                throw new IllegalArgumentException(
                        PREFIX + ".credential: " + credential + " (expected: a placeholder that is set)");
            }
            options = options.withCredential(credential);
        }
        if (hasText(cacert)) {
            options = options.trusting(new PemTrustOptions().addCertValue(pem("cacert", cacert)));
        }
        if (hasText(cert) || hasText(key)) {
            options = options.withCertificate(new PemKeyCertOptions()
                    .addCertValue(pem("cert", cert))
                    .addKeyValue(pem("key", hasText(key) ? key : cert)));
        }
        return options;
    }

    private static Buffer pem(String name, @Nullable String location) {
        // A key in another encoding would be taken for a path.
        String shown = name.equals("cacert") ? location : "(not shown)";
        String refusal = PREFIX + "." + name + ": " + shown
                + " (expected: the path or classpath: location of a readable PEM file)";
        if (location == null || location.isBlank()) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            String text = isPem(location)
                    ? location
                    : ApplicationResourceLoader.get()
                            .getResource(location.strip())
                            .getContentAsString(StandardCharsets.UTF_8);
            if (!isPem(text)) {
                throw new IllegalArgumentException(refusal);
            }
            return Buffer.buffer(text);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    refusal + ": " + unreadable.getClass().getSimpleName());
        }
    }

    private static boolean isPem(String text) {
        return text.contains("-----BEGIN ");
    }

    @Override
    public String toString() {
        return "ClientProperties[members=" + members + "]";
    }
}
