package dev.carabiner.internal.access;

import static dev.carabiner.internal.access.JwtForge.jwk;
import static dev.carabiner.internal.access.JwtForge.jwks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import dev.carabiner.TestAuthority;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.access.FetchedKeys.Times;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests keys at an {@code https} address. */
@ExtendWith(VertxExtension.class)
class FetchedKeysIT {
    private static final KeyPair OLD = JwtForge.rsaKeys();
    private static final KeyPair NEW = JwtForge.rsaKeys();
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Times PATIENT = new Times(NEVER, NEVER, Duration.ofMinutes(1));

    @TempDir
    private Path folder;

    private final Map<String, String> settings = new HashMap<>(
            Map.of("auth.mode", "jwt", "auth.jwt.issuer", "https://issuer.example", "auth.jwt.audience", "carabiner"));
    private final List<String> deployments = new ArrayList<>();
    private Vertx vertx;
    private KeyServer server;

    @BeforeEach
    void begin(Vertx unclustered) {
        vertx = unclustered;
        server = new KeyServer(vertx, "127.0.0.1");
        server.publish(jwk(OLD, "old"));
        settings.put("auth.jwt.keys", server.address("/keys"));
        settings.put(
                "auth.jwt.keysCa", KeyServer.AUTHORITY.into(folder, "ca.pem").toString());
    }

    /** Ends the fetches before their server goes. */
    @AfterEach
    void end() throws TimeoutException {
        for (String deployment : deployments) {
            vertx.undeploy(deployment).await(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void times_areThoseOfThePage() {
        assertThat(Times.USUAL)
                .isEqualTo(new Times(Duration.ofMinutes(5), Duration.ofSeconds(30), Duration.ofSeconds(10)));
    }

    @Test
    void unknownKey_isFetchedOnceForAllWhoWait_andNotAgainWithinThePause() throws Exception {
        Authenticator authenticator = open(PATIENT);
        assertThat(authenticator.prepare(token(OLD, "old")).isComplete()).isTrue();
        assertThat(authenticator.prepare("letmein").isComplete()).isTrue();
        Promise<HttpServerRequest> asked = Promise.promise();
        server.answer(asked::complete);
        String fresh = token(NEW, "new");

        List<Future<Void>> waiting = Stream.generate(() -> authenticator.prepare(fresh))
                .limit(FetchedKeys.WAITER_LIMIT)
                .toList();
        authenticator.prepare(fresh).await(60, TimeUnit.SECONDS); // One too many does not wait.

        assertThat(waiting).noneMatch(Future::isComplete);
        assertThat(accepts(authenticator, token(OLD, "old"))).isTrue();
        KeyServer.reply(TestCluster.await(asked.future()), 200, jwks(jwk(NEW, "new")));
        Future.all(waiting).await(60, TimeUnit.SECONDS);
        assertThat(accepts(authenticator, fresh)).isTrue();
        authenticator.prepare(token(OLD, "old")).await(60, TimeUnit.SECONDS);
        assertThat(accepts(authenticator, token(OLD, "old"))).isFalse();
        assertThat(server.requests()).isEqualTo(2);
    }

    @Test
    void unknownKey_afterThePause_isFetchedAgain() throws Exception {
        Authenticator authenticator = open(new Times(NEVER, SOON, PATIENT.timeout()));
        String fresh = token(NEW, "new");
        authenticator.prepare(fresh).await(60, TimeUnit.SECONDS);
        server.publish(jwk(NEW, "new"));

        TestCluster.awaitUntil("the new key", () -> {
            var _ = authenticator.prepare(fresh);
            return accepts(authenticator, fresh);
        });
    }

    @Test
    void withdrawnKey_stopsWorkingAfterTheInterval() throws Exception {
        Authenticator authenticator = open(new Times(SOON, NEVER, PATIENT.timeout()));
        String token = token(OLD, "old");
        assertThat(accepts(authenticator, token)).isTrue();

        server.publish(jwk(NEW, "new"));

        TestCluster.awaitUntil("the key is gone", () -> !accepts(authenticator, token));
    }

    @Test
    void outage_keepsTheKeysAndIsListedUntilARetryWorks() throws Exception {
        Authenticator authenticator = open(new Times(NEVER, SOON, PATIENT.timeout()));
        server.answer(503, "down");

        authenticator.prepare(token(NEW, "new")).await(60, TimeUnit.SECONDS);

        assertThat(UnusableFiles.of(vertx).settings()).containsExactly("auth.jwt.keys");
        assertThat(accepts(authenticator, token(OLD, "old"))).isTrue();
        server.publish(jwk(OLD, "old"));
        TestCluster.awaitUntil(
                "the retry", () -> UnusableFiles.of(vertx).settings().isEmpty());
    }

    @Test
    void keys_areAskedForWithoutCompression_andRefusedWithIt() throws Exception {
        server.answer(request -> KeyServer.reply(request, 200, jwks(jwk(OLD, request.getHeader("Accept-Encoding")))));
        assertThat(accepts(open(PATIENT), token(OLD, "identity"))).isTrue();

        server.answer(request -> {
            request.response().putHeader("Content-Encoding", "gzip");
            KeyServer.reply(request, 200, "packed");
        });
        refused(PATIENT, "Content-Encoding: gzip (expected: identity");
    }

    @Test
    void filesOfTokenAndCa_areReadForEachFetch_alsoAsWindowsWritesThem() throws Exception {
        Path file = Files.writeString(folder.resolve("token"), "first\n");
        settings.put("auth.jwt.keysToken", file.toString());
        server.answer(request -> KeyServer.reply(request, 200, jwks(jwk(OLD, request.getHeader("Authorization")))));
        Authenticator authenticator = open(PATIENT);
        assertThat(accepts(authenticator, token(OLD, "Bearer first"))).isTrue();

        Files.writeString(file, "\ufeffsecond\r\n", StandardCharsets.UTF_16LE);
        String bundle = TestAuthority.named("next").pem() + KeyServer.AUTHORITY.pem();
        Files.writeString(folder.resolve("ca.pem"), bundle.replaceAll("\\R", "\r\n"), StandardCharsets.UTF_16);
        authenticator.prepare(token(OLD, "Bearer second")).await(60, TimeUnit.SECONDS);

        assertThat(accepts(authenticator, token(OLD, "Bearer second"))).isTrue();
    }

    @Test
    void open_answerThatCannotBeUsed_failsAndSaysWhy() {
        server.answer(401, "");
        refused(PATIENT, "status 401 (expected: 200, without a redirect; if the issuer wants a token, set");
        server.answer(request -> {
            request.response().putHeader("Location", server.address("/other"));
            KeyServer.reply(request, 302, "");
        });
        refused(PATIENT, "status 302");
        server.answer(200, "<html>Sign in</html>");
        refused(PATIENT, "no key for any of RS256");
        server.publish();
        refused(PATIENT, "an empty list");
        server.answer(200, jwks(jwk(OLD, "old")) + " ".repeat(KeysDownload.MAX_BYTES));
        refused(PATIENT, "a longer answer (expected: at most 262144 bytes)");
        assertThat(server.requests()).isEqualTo(5);
    }

    @Test
    void open_answerThatNeverEnds_failsInTime() {
        server.answer(request -> {
            request.response().setChunked(true);
            vertx.setPeriodic(20, tick -> {
                var _ = request.response().write(" ");
            });
        });

        refused(new Times(NEVER, NEVER, Duration.ofMillis(500)), "500 ms");
    }

    @Test
    void open_serverThatIsNotTrusted_getsNoRequest() throws Exception {
        settings.remove("auth.jwt.keysCa");
        refused(PATIENT, "a certificate of an unknown CA (expected: a CA in auth.jwt.keysCa");
        settings.put(
                "auth.jwt.keysCa",
                TestAuthority.named("other").into(folder, "other.pem").toString());
        refused(PATIENT, "a certificate of an unknown CA");
        Files.writeString(folder.resolve("other.pem"), "");
        refused(PATIENT, "other.pem: no certificate");

        KeyServer misnamed = new KeyServer(vertx, "elsewhere.example");
        settings.put("auth.jwt.keys", misnamed.address("/keys"));
        settings.put("auth.jwt.keysCa", folder.resolve("ca.pem").toString());
        refused(PATIENT, "127.0.0.1 found");
        assertThat(server.requests() + misnamed.requests()).isZero();
    }

    @Test
    void open_tokenFileWithTwoLines_isRefusedAndNotShown() throws Exception {
        settings.put(
                "auth.jwt.keysToken",
                Files.writeString(folder.resolve("t"), "hush\nhush").toString());

        assertThatThrownBy(() -> open(PATIENT))
                .hasMessageContainingAll("auth.jwt.keysToken: ", "not a token")
                .hasMessageNotContaining("hush");
    }

    private void refused(Times times, String reason) {
        assertThatThrownBy(() -> open(times))
                .hasMessageStartingWith("auth.jwt.keys: " + settings.get("auth.jwt.keys") + " cannot be used: ")
                .hasMessageContaining(reason);
    }

    private Authenticator open(Times times) throws TimeoutException {
        Jwt options = ParsedOptions.defaults().with(settings).auth().jwt().orElseThrow();
        Promise<Authenticator> opened = Promise.promise();
        deployments.add(vertx.deployVerticle(
                        context -> JwtAuthenticator.open(vertx, options, times).onComplete(opened))
                .await(90, TimeUnit.SECONDS));
        return opened.future().result();
    }

    private static String token(KeyPair keys, String kid) {
        return JwtForge.rs256(
                JsonObject.of("alg", "RS256", "kid", kid), JwtForge.claims("billing", "admin", 600), keys.getPrivate());
    }

    private static boolean accepts(Authenticator authenticator, String token) {
        try {
            return authenticator.authenticate(token, "here").subject().equals("billing");
        } catch (OperationFailure refused) {
            return false;
        }
    }
}
