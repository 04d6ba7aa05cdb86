package dev.carabiner;

import static dev.carabiner.cluster.TestCluster.TIMEOUT;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.access.JwtForge;
import dev.carabiner.internal.access.NewToken;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** A member that requires a credential, and a client's file with one, which is laid out as a volume of Kubernetes. */
public final class GuardedMember implements AutoCloseable {
    private static final KeyPair KEYS = JwtForge.rsaKeys();

    private final Path folder;
    private final ThreeMembers members;
    private final HttpClient http = HttpClient.newHttpClient();

    public static GuardedMember withTokens(Path folder, NewToken... tokens) throws Exception {
        return new GuardedMember(
                folder,
                Map.of(
                        "auth.mode",
                        "tokens",
                        "auth.tokens",
                        list(folder, tokens).toString()));
    }

    public static GuardedMember withJwts(Path folder) throws Exception {
        Path keys = Files.writeString(folder.resolve("keys.pem"), JwtForge.pem(KEYS));
        return new GuardedMember(
                folder,
                Map.of(
                        "auth.mode", "jwt",
                        "auth.jwt.keys", keys.toString(),
                        "auth.jwt.issuer", "https://issuer.example",
                        "auth.jwt.audience", "carabiner",
                        "auth.jwt.leeway", "0s"));
    }

    private GuardedMember(Path folder, Map<String, String> settings) throws Exception {
        Platform.assumePosix("symbolic links");
        this.folder = folder;
        this.members = ThreeMembers.start(1, 0, settings);
        Files.createSymbolicLink(credentialFile(), Path.of("..data", "token"));
    }

    public static NewToken token(String subject) {
        return NewToken.of(subject, List.of("lock:write"), Optional.empty());
    }

    public static String jwt(long seconds) {
        return JwtForge.rs256(JwtForge.claims("system:serviceaccount:shop:billing", "lock:write", seconds), KEYS);
    }

    private static Path list(Path folder, NewToken... tokens) throws IOException {
        String yaml = Arrays.stream(tokens).map(NewToken::yaml).collect(Collectors.joining("", "tokens:\n", ""));
        return Files.writeString(folder.resolve("tokens.yaml"), yaml);
    }

    /** Rewrites the member's token file. The member takes it over within 5 s. */
    public void accept(NewToken... tokens) throws IOException {
        var _ = list(folder, tokens);
    }

    public String url() {
        return members.member(0).http();
    }

    public Path credentialFile() {
        return folder.resolve("token");
    }

    /** Replaces the client's token as the kubelet does, by swapping the link to its directory. */
    public void project(String token) throws IOException {
        Path version = Files.createTempDirectory(folder, "..version");
        Files.writeString(version.resolve("token"), token + "\n");
        Path link = Files.createSymbolicLink(folder.resolve("..data_tmp"), version.getFileName());
        Files.move(link, folder.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    public void awaitRefusalOf(String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/v1/cluster"))
                .header("Authorization", "Bearer " + token)
                .build();
        awaitUntil(
                "the end of a token",
                () -> http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                                .join()
                                .statusCode()
                        == 401);
    }

    /** Waits until the holder of this lock renews it once more. Fails if its lease ends first. */
    public void awaitRenewalOf(String lock) {
        JsonObject first = holder(lock);
        AtomicLong remaining = new AtomicLong(first.getLong("remaining"));
        awaitUntil("a renewal of " + lock, () -> {
            JsonObject now = holder(lock);
            assertThat(now.getLong("token")).isEqualTo(first.getLong("token"));
            return now.getLong("remaining") > remaining.getAndSet(now.getLong("remaining"));
        });
    }

    private JsonObject holder(String lock) {
        var holders = operator().document(lock).getJsonArray("holders");
        assertThat(holders).as("holders of " + lock).hasSize(1);
        return holders.getJsonObject(0);
    }

    public LockOperator operator() {
        return new LockOperator(members.member(0));
    }

    /** Asks for the lock from inside the member. */
    public Future<Lease> rival(String lock) {
        return members.member(0).locks().acquire(lock, LockOptions.defaults().waitingFor(TIMEOUT.multipliedBy(3)));
    }

    @Override
    public void close() throws TimeoutException {
        members.close();
    }
}
