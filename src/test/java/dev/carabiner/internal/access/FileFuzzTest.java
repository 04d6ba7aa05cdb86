package dev.carabiner.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.OperationFailure;
import dev.carabiner.TestAuthority;
import dev.carabiner.build.Seeds;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.ByteSize;
import dev.carabiner.internal.base.text.DurationText;
import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.PemBlock;
import dev.carabiner.internal.base.text.Words;
import dev.carabiner.internal.gateway.Chance;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Feeds damaged input to each parser of files, settings and credentials. Each input must be read, or
 * refused with what was expected. {@code -Dcarabiner.fuzz.seconds=600} runs each test for that long;
 * a failure names its seed, and {@code -Dcarabiner.fuzz.seed=N} begins with it.
 */
@Tag("seeded")
class FileFuzzTest {
    private static final int INPUTS = 100;
    private static final String HASH = "sha256:" + "0a".repeat(32);
    private static final String ENTRY = "{\"subject\": \"a\", \"hash\": \"" + HASH + "\", \"scopes\": [\"admin\"]}";
    private static final List<String> ALGORITHMS = List.of("RS256", "ES256", "EdDSA");

    private static final List<String> PIECES = List.of(
            ("\n|\r\n|\r|\t| |  |- |: |? |,|[|]|{|}|[]|{}|#|'|\"|\\|\\x|\\u12|\\UFFFFFFFF|&a |*a|*a |<<: |!!merge <<: *a\n|!!str |!|!<%|!x%zz "
                            + "|---\n|...\n|%YAML 1.2\n|%YAML 9999999999.1\n|%TAG |>\n|>9|~|null|None|\ufeff|\u0085|\u2028|🔒|\0|*|$A|:|.|=|0|9|-")
                    .split("\\|"));

    private static final List<String> VALUES = List.of(
            "0",
            "1",
            "3",
            "-1",
            "8080",
            "1e+06",
            "4.0",
            "NaN",
            "999999999999h",
            "500ms",
            "30s",
            "64KiB",
            "999999999999MiB",
            "yes",
            "off",
            "none",
            "<nil>",
            "a",
            "~/a",
            "a:1,b:2",
            "[::1]:5901",
            "10.0.0.0/8",
            "*.example.org",
            "https://example.org",
            "jwt",
            "tokens",
            "RS256",
            "a=lock:read admin");

    private static final List<String> TOKEN_FILES = List.of(
            "tokens:\n",
            "tokens: [] # none\n",
            "{\n\t\"tokens\": [\n\t\t" + ENTRY + "\n\t]\n}\n",
            "---\ntokens: &a\n- " + ENTRY + " # Zürich\n...\n",
            "tokens:\n  - subject: a\n    hash: " + HASH + "\n    scopes: &a\n    - lock:write:a/\n"
                    + "    expires: 2027-01-31 00:00:00+0100\n  - {subject: b, hash: " + HASH.replace("0a", "0c")
                    + ", scopes: *a}\n");

    private interface Parser {
        void read(Chance chance) throws IOException;
    }

    @Test
    void settingsFile_damaged_isReadOrRefused(@TempDir Path folder) {
        List<String> files = List.of(
                "zone: &b a\nname: *b\ncluster: &a\n  join: [a, 'b:1']\n  raft: 3\nlocks.ttl.default: 30s # 🔒\n",
                "{\n\t\"zone\": \"a\",\n\t\"http\": {\"port\": 81, \"names\": [\"a\"]}\n}",
                "---\ndata:\n  dir: |\n    ~/locks\nhttp.origins:\n- https://a\n---\n");
        fuzz(InvalidOptionException.class, chance -> {
            Path file = Files.write(folder.resolve("settings"), saved(chance, chance.of(files)));
            var _ = ParsedOptions.load(Map.of(), Map.of("config", file.toString()));
        });
    }

    @Test
    void settingValues_damaged_areReadOrRefused() {
        List<String> keys =
                ParsedOptions.guides().stream().map(guide -> guide.key()).toList();
        Map<String, String> jwt = Map.of(
                "auth.mode",
                "jwt",
                "auth.jwt.keys",
                "https://a/keys",
                "auth.jwt.issuer",
                "a",
                "auth.jwt.audience",
                "a");
        List<Map<String, String>> bases = List.of(Map.of(), jwt, Map.of("remote.members", "https://a"));
        fuzz(InvalidOptionException.class, chance -> {
            Map<String, String> flags = new HashMap<>(chance.of(bases));
            for (int i = chance.below(2); i >= 0; i--) {
                flags.put(chance.of(keys), damaged(chance, chance.of(VALUES)));
            }
            var _ = ParsedOptions.load(Map.of(), flags);
        });
    }

    @Test
    void wordsAndUnits_damaged_areRefusedOrKeepTheirValue() {
        fuzz(IllegalArgumentException.class, chance -> {
            String text = damaged(chance, chance.of(List.of("no", "999999999999h", "60000ms", "1024KiB", "0B")));
            assertThat(List.of(Words.isNothing(text), Words.isYes(text), Words.isNo(text)))
                    .filteredOn(is -> is)
                    .hasSizeLessThan(2);
            if (chance.oneIn(2)) {
                Duration duration = DurationText.parse(text);
                assertThat(DurationText.parse(DurationText.format(duration))).isEqualTo(duration);
            } else {
                long size = ByteSize.parse(text);
                assertThat(ByteSize.parse(ByteSize.format(size))).isEqualTo(size);
            }
        });
    }

    @Test
    void tokenFile_damaged_isRefusedOrTakesANewEntry() {
        TokenEntry entry = new TokenEntry("new", HASH.replace("0a", "1b"), Scopes.EVERYTHING, Optional.empty());
        fuzz(IllegalArgumentException.class, chance -> {
            FileText file = FileText.of(saved(chance, chance.of(TOKEN_FILES)));
            FileText changed = TokenFileEdit.add(file, entry);
            assertThat(TokenFile.parse(changed.text()).entries()).endsWith(entry);
            assertThat(changed.bytes()).hasSizeGreaterThan(file.bytes().length);
        });
    }

    @Test
    void scope_damaged_isRefusedOrStoredAsItIs() {
        List<String> scopes =
                List.of("admin", "Lock:Read", "lock:write:orders/", "entity:send:a,b", "counter:read:a ring:read");
        fuzz(IllegalArgumentException.class, chance -> {
            String scope = damaged(chance, chance.of(scopes));
            NewToken made = NewToken.of("a", List.of(scope), Optional.empty());
            assertThat(made)
                    .satisfies(_ -> assertThat(TokenFile.parse("tokens:\n" + made.yaml())
                                    .entries()
                                    .getFirst()
                                    .scopes()
                                    .all())
                            .containsExactly(TokenFile.scope(scope)));
        });
    }

    @Test
    void jwt_damaged_isReadOrRefused() {
        JwtClaims claims = new JwtClaims(ParsedOptions.defaults()
                .with(Map.of(
                        "auth.mode",
                        "jwt",
                        "auth.jwt.keys",
                        "a",
                        "auth.jwt.issuer",
                        "a",
                        "auth.jwt.audience",
                        "a",
                        "auth.jwt.scopes",
                        "scope,a.b"))
                .auth()
                .jwt()
                .orElseThrow());
        String head = "{\"alg\":\"RS256\",\"typ\":\"JWT\",\"kid\":\"a\"}";
        String body =
                "{\"iss\":\"a\",\"aud\":[\"a\"],\"sub\":\"a\",\"exp\":9,\"nbf\":0,\"iat\":0,\"typ\":\"Bearer\",\"scope\":\"lock:read:a\",\"a\":{\"b\":[\"admin\"]}}";
        fuzz(OperationFailure.class, chance -> {
            String token = JwtForge.encoded(damagedJson(chance, head).getBytes(UTF_8)) + "."
                    + JwtForge.encoded(damagedJson(chance, body).getBytes(UTF_8)) + ".AA";
            var _ = claims.caller(
                    SignedToken.parse(chance.oneIn(8) ? damaged(chance, token) : token, ALGORITHMS)
                            .claims(),
                    Instant.EPOCH,
                    "test");
        });
    }

    @Test
    void issuerKeys_damaged_areReadOrRefused() {
        KeyPair keys = JwtForge.rsaKeys();
        List<String> jwks = List.of(
                JwtForge.jwk(keys, "a").encode(),
                JwtForge.jwk(keys, "a")
                        .put(
                                "x5c",
                                List.of(PemBlock.all(
                                                TestAuthority.named("tests").pem())
                                        .getFirst()
                                        .body()))
                        .encode());
        Vertx vertx = Vertx.vertx();
        try {
            fuzz(IllegalArgumentException.class, chance -> {
                String text = chance.oneIn(3)
                        ? damagedPem(chance, JwtForge.pem(keys))
                        : "{\"keys\":[" + damagedJson(chance, chance.of(jwks)) + "]}";
                var _ = JwtKeys.parse(vertx, text, ALGORITHMS);
            });
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void pem_damaged_isReadOrRefused() {
        TestAuthority.Leaf leaf = TestAuthority.named("tests").leaf("member");
        PemFile file = new PemFile("x.tls", Path.of("own.pem"));
        TlsFiles files = new TlsFiles(file, file, Optional.empty());
        fuzz(InvalidOptionException.class, chance -> {
            String key = leaf.key().replace("PRIVATE", chance.of(List.of("", "", "EC ", "RSA ")) + "PRIVATE");
            List<String> texts = chance.oneIn(2)
                    ? List.of(damagedPem(chance, leaf.certificate()), leaf.key())
                    : List.of(leaf.certificate(), damagedPem(chance, key));
            var _ = files.parse(texts.stream().map(text -> text.getBytes(UTF_8)).toList());
        });
    }

    private static void fuzz(Class<? extends RuntimeException> refusal, Parser parser) {
        long first = Seeds.forInputs();
        long endNanos = System.nanoTime()
                + Duration.ofSeconds(Long.getLong("carabiner.fuzz.seconds", 0)).toNanos();
        int read = 0;
        int inputs = 0;
        for (; inputs < INPUTS || System.nanoTime() - endNanos < 0; inputs++) {
            try {
                parser.read(new Chance(first + inputs));
                read++;
            } catch (Throwable failure) {
                if (failure.getClass() != refusal
                        || !String.valueOf(failure.getMessage()).contains("(expected: ")) {
                    throw new AssertionError("-Dcarabiner.fuzz.seed=" + (first + inputs), failure);
                }
            }
        }
        System.out.println("fuzz " + inputs + " inputs from seed " + first + ": " + read + " read");
        assertThat(read).isBetween(1, inputs - 1);
    }

    private static String damaged(Chance chance, String text) {
        StringBuilder damaged = new StringBuilder(text);
        for (int i = chance.below(4); i > 0; i--) {
            int at = chance.below(damaged.length() + 1);
            String piece = switch (chance.below(20)) {
                case 0 -> chance.word();
                case 1 -> chance.of(PIECES).repeat(1 << chance.below(13));
                case 2, 3 -> text.substring(chance.below(text.length() + 1));
                default -> chance.of(PIECES);
            };
            damaged.replace(at, at + (chance.oneIn(2) ? 0 : chance.below(8)), piece);
        }
        return damaged.toString();
    }

    private static byte[] saved(Chance chance, String text) {
        String charset = chance.of(List.of("UTF-8", "UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"));
        byte[] bytes = damaged(chance, text).getBytes(Charset.forName(charset));
        return chance.oneIn(8) ? chance.mangled(bytes) : bytes;
    }

    private static String damagedJson(Chance chance, String json) {
        if (chance.oneIn(2)) {
            return chance.oneIn(2) ? json : damaged(chance, json);
        }
        JsonObject object = new JsonObject(json);
        String field = chance.of(List.copyOf(object.fieldNames()));
        return object.put(field, "?").encode().replace("\"?\"", chance.oneIn(20) ? chance.nested() : chance.json(2));
    }

    private static String damagedPem(Chance chance, String pem) {
        PemBlock block = PemBlock.all(pem).getFirst();
        return chance.oneIn(2) ? damaged(chance, pem) : PemBlock.text(block.type(), chance.mangled(block.bytes()));
    }
}
