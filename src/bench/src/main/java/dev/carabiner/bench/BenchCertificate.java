package dev.carabiner.bench;

import dev.carabiner.internal.access.ApiToken;
import dev.carabiner.internal.tools.ca.Authority;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A certificate for 127.0.0.1 with its key, which all members of a cluster share.
 * The files are gone once this is closed.
 */
final class BenchCertificate implements AutoCloseable {

    private final Path directory;
    private final Path ca;
    private final Path pem;
    private final Path tokens;
    private final String token = ApiToken.generate(new SecureRandom());

    private BenchCertificate(Path directory) {
        this.directory = directory;
        this.ca = directory.resolve("ca.pem");
        this.pem = directory.resolve("member.pem");
        this.tokens = directory.resolve("tokens.yaml");
    }

    static BenchCertificate create() throws IOException, GeneralSecurityException, InterruptedException {
        BenchCertificate created = new BenchCertificate(Files.createTempDirectory("carabiner-bench"));
        try {
            Authority authority = Authority.create();
            Files.writeString(created.ca, authority.certificatePem());
            Files.writeString(
                    created.pem, authority.issue(List.of("127.0.0.1"), 30).pem());
            return created;
        } catch (IOException | GeneralSecurityException | InterruptedException | RuntimeException failure) {
            created.close();
            throw failure;
        }
    }

    /** Returns the settings with which a member uses this certificate. */
    Map<String, String> settings() {
        String file = pem.toString();
        return Map.of("cluster.tls.certificate", file, "cluster.tls.key", file, "cluster.tls.ca", ca.toString());
    }

    /** Returns settings that also secure and limit the gateway, as on a network. */
    Map<String, String> productionSettings() throws IOException {
        Files.writeString(
                tokens,
                "tokens: [{subject: bench, hash: '%s', scopes: ['lock:write']}]".formatted(ApiToken.hash(token)));
        Map<String, String> all = new HashMap<>(settings());
        all.putAll(Map.of(
                "http.tls.certificate", pem.toString(),
                "http.tls.key", pem.toString(),
                "auth.mode", "tokens",
                "auth.tokens", tokens.toString(),
                "limits.rate", "10000"));
        return all;
    }

    /** Returns what a client of such a gateway needs in its order. */
    JsonObject access() {
        return files().put("token", token);
    }

    JsonObject files() {
        return JsonObject.of("ca", ca.toString(), "certificate", pem.toString());
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(ca);
        Files.deleteIfExists(pem);
        Files.deleteIfExists(tokens);
        Files.delete(directory);
    }
}
