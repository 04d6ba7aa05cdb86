package dev.carabiner.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JwtClaimsTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final Jwt WANTED = new Jwt(
            Path.of("keys"),
            "issuer",
            "carabiner",
            List.of("RS256"),
            Duration.ofSeconds(10),
            "scope",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of());

    @Test
    void caller_goodToken_isItsSubjectWithItsScopesUntilItsEnd() {
        Caller caller = caller(claims().put("scope", "openid lock:write:orders/ email ring:read lock:own lock:read:"));

        assertThat(caller.subject()).isEqualTo("billing");
        assertThat(caller.scopes()).isEqualTo(ScopesTest.scopes("lock:write:orders/,ring:read"));
        assertThat(caller.expires()).contains(Instant.ofEpochSecond(1_000_070));
        assertThat(caller.isExpiredAt(Instant.ofEpochSecond(1_000_069))).isFalse();
        assertThat(caller.isExpiredAt(Instant.ofEpochSecond(1_000_070))).isTrue();
    }

    @Test
    void caller_audienceAndScopesAsLists_areTaken() {
        JsonObject claims =
                new JsonObject("{\"iss\":\"issuer\",\"aud\":[\"other\",\"carabiner\"],\"sub\":\"a\",\"exp\":1000060,"
                        + "\"scope\":[\"lock:read:with space\",7,\"x\"]}");

        assertThat(caller(claims).scopes().all()).containsExactly(new Scope(Right.LOCK_READ, "with space"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "scp,roles    | {'scp':'lock:read x','roles':['ring:read','lock:read']}  | lock:read ring:read",
                "a.roles      | {'a':{'roles':['ring:read']}}                            | ring:read",
                "a.roles      | {'a':{'roles':['admin']},'a.roles':'lock:read'}          | lock:read",
                "a,b          | {'a':'admin','a,b':'lock:read'}                          | lock:read",
                "a.my.app.b   | {'a':{'my.app':{'b':['lock:read']}}}                     | lock:read",
                "a.roles      | {'a':['admin'],'roles':'admin'}                          | lock:write:own/",
                "scope        | {'scope':'openid email'}                                 | lock:write:own/",
                "scope        | {'scope':'ring:read'}                                    | ring:read",
                "scope        | {'sub':'billing2'}                                       | \"\"",
            })
    void caller_scopes_comeFromTheNamedClaimsOrElseFromTheSubject(String names, String more, String scopes) {
        JsonObject claims = claims().mergeIn(new JsonObject(more.replace('\'', '"')));

        Caller caller =
                rules(names, Map.of("billing", List.of("lock:write:own/"))).caller(claims, NOW, "here");

        assertThat(caller.scopes()).hasToString(scopes);
    }

    @Test
    void subjects_withAnUnfitScopeOrSubject_areRefused() {
        assertThatThrownBy(() -> rules("scope", Map.of("billing", List.of("lock:wirte"))))
                .hasMessageStartingWith("auth.jwt.subjects: billing: scope: lock:wirte (expected: lock:read, ");
        assertThatThrownBy(() -> rules("scope", Map.of("cluster", List.of("admin"))))
                .hasMessageStartingWith("auth.jwt.subjects: cluster: subject: ");
    }

    private static JwtClaims rules(String claims, Map<String, List<String>> subjects) {
        return new JwtClaims(new Jwt(
                WANTED.keys(),
                "issuer",
                "carabiner",
                WANTED.algorithms(),
                WANTED.leeway(),
                claims,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                subjects));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JWT", "JOSE", "Bearer", "at+jwt", "application/AT+JWT", "application/vendor-at+jwt"})
    void parse_typeThatAnAccessTokenMayHave_isTaken(String type) {
        String head =
                encoded(JsonObject.of("alg", "RS256", "typ", type, "kid", "a").encode());

        assertThat(SignedToken.parse(head + ".e30.c2ln", List.of("RS256")).keyId())
                .contains("a");
    }

    @Test
    void caller_withoutScopes_mayDoNothing() {
        assertThat(caller(claims()).scopes().all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "iss | \"other\"            | another issuer",
                "iss | null                 | another issuer",
                "iss | [\"issuer\"]         | another issuer",
                "aud | \"other\"            | another audience",
                "aud | [\"other\"]          | another audience",
                "aud | null                 | another audience",
                "aud | \"carabiner2\"       | another audience",
                "exp | null                 | not a number, with exp null",
                "exp | 999990               | has expired",
                "exp | \"1000060\"          | not a number",
                "exp | -1                   | has expired",
                "nbf | 1000011              | not valid yet",
                "iat | 1000011              | issued in the future, with iat 1000011",
                "aud | 5                    | another audience, with aud 5 (expected: the value of auth.jwt.audience)",
                "typ | \"ID\"               | typ ID (expected: an access token)",
                "typ | \"Refresh\"          | typ Refresh",
                "sub | null                 | without a subject",
                "sub | \"\"                 | sub cannot be used",
                "sub | 7                    | without a subject",
                "sub | \"cluster\"          | sub cannot be used",
                "sub | \"member:node-1\"    | sub cannot be used",
                "sub | \"a\\u0007\"         | sub cannot be used",
            })
    void caller_unfitClaim_isUnauthenticated(String claim, String value, String message) {
        JsonObject claims = claims().mergeIn(new JsonObject("{\"" + claim + "\":" + value + "}"));

        OperationFailure refused = catchThrowableOfType(OperationFailure.class, () -> caller(claims));
        assertThat(refused.code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        assertThat(refused).hasMessageContaining(message);
    }

    @Test
    void caller_withinTheLeeway_isTaken() {
        assertThat(caller(claims().put("exp", 999_991).put("nbf", 1_000_010)).subject())
                .isEqualTo("billing");
        assertThat(caller(claims().put("exp", 1e300)).expires())
                .contains(Instant.parse("9999-12-31T23:59:59Z").plusSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"alg\":\"none\"}",
                "{\"alg\":\"None\"}",
                "{\"alg\":\"HS256\"}",
                "{\"alg\":\"RS512\"}",
                "{\"alg\":[\"RS256\"]}",
                "{\"typ\":\"JWT\"}",
                "{\"alg\":\"RS256\",\"crit\":[\"b64\"],\"b64\":false}",
                "{\"alg\":\"RS256\",\"kid\":7}",
                "{\"alg\":\"RS256\",\"typ\":\"logout+jwt\"}",
                "{\"alg\":\"RS256\",\"typ\":\"application/SecEvent+JWT\"}",
                "{\"alg\":\"RS256\",\"typ\":\"dpop+jwt\"}",
                "[]",
                "no json"
            })
    void parse_headOfAnotherKind_isUnauthenticated(String head) {
        String token = encoded(head) + "." + encoded("{}") + ".c2ln";

        assertThat(catchThrowableOfType(OperationFailure.class, () -> SignedToken.parse(token, List.of("RS256")))
                        .code())
                .isEqualTo(ErrorCode.UNAUTHENTICATED);
    }

    @Test
    void parse_shape_mustBeSigned() {
        String head = encoded("{\"alg\":\"RS256\"}");
        for (String token :
                List.of("", "x", head + ".e30", head + ".e30.", head + ".e30.c2ln.", "..", "a".repeat(9000))) {
            assertThat(catchThrowableOfType(OperationFailure.class, () -> SignedToken.parse(token, List.of("RS256")))
                            .code())
                    .isEqualTo(ErrorCode.UNAUTHENTICATED);
        }
        assertThatCode(() -> SignedToken.parse(head + ".e30.c2ln", List.of("RS256")))
                .doesNotThrowAnyException();
    }

    private static String encoded(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonObject claims() {
        return new JsonObject()
                .put("iss", "issuer")
                .put("aud", "carabiner")
                .put("sub", "billing")
                .put("exp", 1_000_060);
    }

    private static Caller caller(JsonObject claims) {
        return new JwtClaims(WANTED).caller(claims, NOW, "here");
    }

    @Test
    void new_subjectWithAPatternAsItsScope_isRefused() {
        Jwt options = ParsedOptions.defaults()
                .with(Map.of(
                        "auth.mode", "jwt",
                        "auth.jwt.keys", "keys",
                        "auth.jwt.issuer", "issuer",
                        "auth.jwt.audience", "carabiner",
                        "auth.jwt.subjects", "shop=lock:write:orders/*"))
                .auth()
                .jwt()
                .orElseThrow();

        assertThatThrownBy(() -> new JwtClaims(options))
                .hasMessageStartingWith("auth.jwt.subjects: shop: scope: lock:write:orders/* (expected: a prefix");
    }
}
