package dev.carabiner.internal.access;

import static dev.carabiner.internal.access.JwtForge.jwk;
import static dev.carabiner.internal.access.JwtForge.jwks;
import static dev.carabiner.internal.access.JwtForge.pem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@Tag("heavy")
class JwtKeysTest {
    private static final KeyPair KEYS = JwtForge.rsaKeys();
    private static final KeyPair SHORT = JwtForge.keys("RSA", 512);
    private static final TestAuthority AUTHORITY = TestAuthority.named("issuer");
    private static final JsonObject CLAIMS = JwtForge.claims("billing", "admin", 600);

    private static Vertx vertx;

    @BeforeAll
    static void begin(Vertx unclustered) {
        vertx = unclustered;
    }

    @Test
    void parse_pemOfSeveralTypesAndLengths_verifiesWithEachKey() {
        Leaf curve = AUTHORITY.leaf("curve");
        KeyPair edwards = JwtForge.keys("Ed25519", 255);
        String text = curve.certificate() + pem(SHORT) + "\n# the next one\n" + pem(KEYS) + "\ufeff" + pem(edwards);

        JwtKeys keys = parse(text.replaceAll("\\R", " \r\n"), "RS256,RS512,ES256,EdDSA");

        assertThat(List.of(
                        token("RS256", "SHA256withRSA", SHORT),
                        token("RS256", "SHA256withRSA", KEYS),
                        token("RS512", "SHA512withRSA", KEYS),
                        token("ES256", "SHA256withECDSAinP1363Format", curve.keys()),
                        token("EdDSA", "Ed25519", edwards)))
                .allMatch(keys::verify);
        assertThat(keys.warnings())
                .containsExactly("key 2 is weak, but stays in use: RSA with 512 bits (expected: at least 2048)");
    }

    @Test
    void parse_jwks_takesWhatIsAllowedAndForSignatures() {
        JsonObject own = jwk(KEYS, "a").put("alg", "RS512");
        JsonObject encryption = jwk(KEYS, "c").put("use", "enc");

        JwtKeys keys = parse(jwks(own, jwk(KEYS, "b"), encryption, secret("d", 32)), "RS256,ES256");

        assertThat(idsFor(keys)).containsExactly("b");
        assertThat(keys.warnings()).isEmpty();
    }

    @Test
    void parse_unusableKeysAmongOthers_areNamedAndLeftOut() {
        JsonObject broken = jwk(KEYS, "broken");
        broken.remove("e");
        Wish rsa = Wish.USUAL.withKeys("RSA");
        JsonObject retired = jwk(AUTHORITY.leaf("old", rsa.validFor(Duration.ofDays(-1)), "a"), "retired");
        // The authority's certificates last 60 days, so this one begins tomorrow.
        Leaf early = AUTHORITY.leaf("new", rsa.validFor(Duration.ofDays(61)), "a");
        String text =
                jwks(retired, broken, jwk(KEYS, "private").put("d", "secret"), jwk(KEYS, "good"), jwk(early, "new"));

        JwtKeys keys = parse(text.replaceFirst("]}$", ",7]}"), "RS256");

        assertThat(idsFor(keys)).containsExactly("retired", "good", "new");
        assertThat(keys.verify(token("RS256", "SHA256withRSA", early.keys()))).isTrue();
        assertThat(keys.warnings())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("keys[0] (kid retired) is weak, but stays in use: x5c expired at "),
                        line -> assertThat(line).startsWith("keys[1] (kid broken) is ignored: not a valid key"),
                        line -> assertThat(line).startsWith("keys[2] (kid private) is ignored: a private key"),
                        line -> assertThat(line).startsWith("keys[5] is ignored: not an object"));
    }

    @Test
    void parse_nullsAndOperations_meanWhatTheirWriterMeant() {
        JwtKeys keys = parse(
                jwks(
                        jwk(KEYS, "nulls").putNull("alg").putNull("use").putNull("d"),
                        jwk(KEYS, "encrypts").put("key_ops", JsonArray.of("encrypt")),
                        jwk(KEYS, "verifies").put("key_ops", JsonArray.of("verify"))),
                "RS256");

        assertThat(idsFor(keys)).containsExactly("nulls", "verifies");
        assertThat(keys.warnings()).isEmpty();
    }

    @Test
    void parse_weakKeys_workAndAreNamed() {
        JwtKeys keys = parse(jwks(jwk(SHORT, "old"), secret("short", 32), secret("long", 64)), "RS256,HS256,HS512");

        assertThat(keys.verify(token("RS256", "SHA256withRSA", SHORT))).isTrue();
        String hashed = JwtForge.hs256(JsonObject.of("alg", "HS256", "kid", "short"), CLAIMS, new byte[32]);
        assertThat(keys.verify(SignedToken.parse(hashed, List.of("HS256")))).isTrue();
        assertThat(keys.warnings())
                .containsExactly(
                        "keys[0] (kid old) is weak, but stays in use: RSA with 512 bits (expected: at least 2048)",
                        "keys[1] (kid short) is weak, but stays in use: a secret of 32 bytes (expected: at least 64 for"
                                + " HS512)");
    }

    @Test
    void parse_emptyList_revokesTheLastKey() {
        JwtKeys keys = parse(jwks(), "RS256");

        assertThatThrownBy(() -> keys.verify(token("RS256", "SHA256withRSA", KEYS)))
                .hasMessageContaining("a token of an unknown key");
        assertThat(keys.warnings()).containsExactly("no keys, so every token is refused");
    }

    @Test
    void parse_withoutAUsableKey_isRefusedWithTheReasons() {
        for (String text :
                List.of("", "nothing", jwks(jwk(KEYS, "a").put("alg", "RS512")), jwks(JsonObject.of("kty", "EC")))) {
            refused(text, "RS256", "no key for any of RS256");
        }
        for (String text : List.of("{}", "{\"keys\":7}", "{\"keys\":[")) {
            refused(text, "RS256", "not a JWKS document");
        }
        refused("{\"jwks_uri\":\"x\"}", "RS256", "a discovery document");
        refused(pem(KEYS), "ES256", "key 1 is ignored: a key of type RSA (expected: one for ES256)");
        refused(pem(KEYS).replace("PUBLIC", "PRIVATE"), "RS256", "key 1 is ignored: PRIVATE KEY");
    }

    @Test
    void parse_secrets_have32BytesAndAreNeverPem() {
        refused(jwks(secret("a", 31)), "HS256", "a secret of 31 bytes (expected: at least 32)");
        refused(pem(KEYS), "HS256", "PEM with the algorithms HS256 (expected: a JWKS document");
        refused(pem(KEYS), "RS256,HS256", "PEM with the algorithms RS256, HS256");
    }

    private static JsonObject secret(String kid, int bytes) {
        return JsonObject.of("kty", "oct", "kid", kid, "k", JwtForge.encoded(new byte[bytes]));
    }

    private static SignedToken token(String algorithm, String ofTheJdk, KeyPair keys) {
        return SignedToken.parse(
                JwtForge.signed(ofTheJdk, JsonObject.of("alg", algorithm), CLAIMS, keys.getPrivate()),
                List.of(algorithm));
    }

    private static List<String> idsFor(JwtKeys keys) {
        return keys.candidates(token("RS256", "SHA256withRSA", KEYS)).stream()
                .map(key -> key.id().orElseThrow())
                .toList();
    }

    private static JwtKeys parse(String text, String algorithms) {
        return JwtKeys.parse(vertx, text, List.of(algorithms.split(",", -1)));
    }

    private static void refused(String text, String algorithms, String message) {
        assertThatThrownBy(() -> parse(text, algorithms))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
