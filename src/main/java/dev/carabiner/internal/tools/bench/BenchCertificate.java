package dev.carabiner.internal.tools.bench;

import dev.carabiner.internal.access.ApiToken;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * A certificate for 127.0.0.1 with its key, which all members of a cluster share. It is its own
 * authority. The files are gone once this is closed.
 */
final class BenchCertificate implements AutoCloseable {
    private static final String ALIAS = "member";
    /** For a key that no one else ever trusts. */
    private static final String PASSWORD = "carabiner";

    private final Path directory;
    private final Path store;
    private final Path pem;
    private final Path tokens;
    private final String token = ApiToken.generate(new SecureRandom());

    private BenchCertificate(Path directory) {
        this.directory = directory;
        this.store = directory.resolve("member.p12");
        this.pem = directory.resolve("member.pem");
        this.tokens = directory.resolve("tokens.yaml");
    }

    static BenchCertificate create() throws IOException, GeneralSecurityException, InterruptedException {
        BenchCertificate created = new BenchCertificate(Files.createTempDirectory("carabiner-bench"));
        try {
            created.generate();
            created.convert();
            return created;
        } catch (IOException | GeneralSecurityException | InterruptedException | RuntimeException failure) {
            created.close();
            throw failure;
        }
    }

    /** Calls the tool of the JDK, which has no public API for that. */
    private void generate() throws IOException, InterruptedException {
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        ALIAS,
                        "-keyalg",
                        "EC",
                        "-keysize",
                        "256",
                        "-dname",
                        "CN=carabiner-bench",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-validity",
                        "30",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool: " + said.strip());
        }
    }

    private void convert() throws IOException, GeneralSecurityException {
        char[] password = PASSWORD.toCharArray();
        KeyStore made = KeyStore.getInstance(store.toFile(), password);
        Files.writeString(
                pem,
                block("PRIVATE KEY", made.getKey(ALIAS, password).getEncoded())
                        + block("CERTIFICATE", made.getCertificate(ALIAS).getEncoded()));
    }

    private static String block(String type, byte[] bytes) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + type
                + "-----\n";
    }

    /** Returns the settings with which a member uses this certificate. */
    Map<String, String> settings() {
        String file = pem.toString();
        return Map.of("cluster.tls.certificate", file, "cluster.tls.key", file, "cluster.tls.ca", file);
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
        return JsonObject.of("ca", pem.toString(), "token", token);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(store);
        Files.deleteIfExists(pem);
        Files.deleteIfExists(tokens);
        Files.delete(directory);
    }
}
