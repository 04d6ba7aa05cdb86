package dev.carabiner.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileTest {
    private static final String HASH = "sha256:" + "0a".repeat(32);

    @Test
    void parse_entriesOfNewTokens_findsThemByTheirHashes() {
        NewToken billing =
                NewToken.of("billing \"7\" \\", List.of("lock:write:orders/", "ring:read"), Optional.empty());
        NewToken ops = NewToken.of("ops", List.of("admin"), Optional.of(Instant.parse("2027-01-31T00:00:00Z")));

        TokenFile file = TokenFile.parse("# ours\ntokens:\n" + billing.yaml() + ops.yaml());

        assertThat(file.size()).isEqualTo(2);
        assertThat(file.find(ApiToken.hash(billing.token())))
                .contains(new TokenEntry(
                        "billing \"7\" \\",
                        ApiToken.hash(billing.token()),
                        ScopesTest.scopes("lock:write:orders/,ring:read"),
                        Optional.empty()));
        assertThat(file.find(ApiToken.hash(ops.token())).orElseThrow().expires())
                .contains(Instant.parse("2027-01-31T00:00:00Z"));
        assertThat(file.find(ApiToken.hash(billing.token() + "x"))).isEmpty();
        assertThat(file.find("")).isEmpty();
    }

    @Test
    void addTo_newFileAndExistingOne_givesAFileWithBoth(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("tokens.yaml");
        NewToken billing = NewToken.of("billing", List.of("lock:write"), Optional.empty());
        NewToken ops = NewToken.of("ops", List.of("admin"), Optional.empty());

        billing.addTo(path);
        ops.addTo(path);

        TokenFile file = TokenFile.parse(Files.readString(path));
        assertThat(file.find(ApiToken.hash(billing.token()))).isPresent();
        assertThat(file.find(ApiToken.hash(ops.token()))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokens: 5\n", "hello\n", "tokens:\n- subject: a\n"})
    void addTo_fileOfAnotherForm_changesNothing(String text, @TempDir Path directory) throws IOException {
        Path path = Files.writeString(directory.resolve("tokens.yaml"), text);
        NewToken made = NewToken.of("billing", List.of("lock:write"), Optional.empty());

        assertThatThrownBy(() -> made.addTo(path)).hasMessageStartingWith("line ");
        assertThat(path).hasContent(text);
    }

    @Test
    void parse_hashesWithTheSameBeginning_areToldApart() {
        String first = "sha256:" + "1".repeat(63) + "a";
        String second = "sha256:" + "1".repeat(63) + "b";
        TokenFile file = TokenFile.parse("tokens:\n" + entry("one", first) + entry("two", second));

        assertThat(file.find(first).orElseThrow().subject()).isEqualTo("one");
        assertThat(file.find(second).orElseThrow().subject()).isEqualTo("two");
        assertThat(file.find("sha256:" + "1".repeat(64))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "null", "NULL", "~", "None", "<no value>", "''", "\n  # gone", "\n  -"})
    void parse_nothingUnderTokens_acceptsNoToken(String nothing) {
        assertThat(TokenFile.parse("tokens: " + nothing + "\n").size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "null", "None", "''"})
    void parse_nothingForScopesAndExpiry_isNoRightAndNoEnd(String nothing) {
        String text = "tokens:\n- subject: 'null'\n  hash: " + HASH + "\n  scopes: N\n  expires: N\n";

        assertThat(TokenFile.parse(text.replace("N", nothing)).entries())
                .containsExactly(new TokenEntry("null", HASH, new Scopes(List.of()), Optional.empty()));
    }

    @Test
    void parse_wordsInAnyCase_keepTheCaseOfSubjectAndPrefix() {
        String text = "Tokens:\n- Subject: No\n  HASH: SHA256:" + "0A".repeat(32)
                + "\n  scopes: [LOCK:Write:Orders/, Admin]\n  expires: 2027-01-31 01:00:00+01:00\n";

        assertThat(TokenFile.parse(text).entries())
                .containsExactly(new TokenEntry(
                        "No",
                        HASH,
                        ScopesTest.scopes("lock:write:Orders/,admin"),
                        Optional.of(Instant.parse("2027-01-31T00:00:00Z"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-31T00:00:00Z", "2027-01-31 00:00:00+00:00", "2027-01-30T19:00:00-0500"})
    void parse_expiryWithAnyOffset_isThatInstant(String time) {
        assertThat(TokenFile.parse("tokens:\n" + entry("a", HASH) + "  expires: " + time)
                        .find(HASH)
                        .flatMap(TokenEntry::expires))
                .contains(Instant.parse("2027-01-31T00:00:00Z"));
    }

    @Test
    void parse_oneListOfScopesForManyTokens_asAnsibleWritesIt() {
        StringBuilder text = new StringBuilder("tokens:\n" + entry("a", HASH).replace("[", "&id001 ["));
        for (int i = 0; i < 100; i++) {
            text.append(entry("b", ApiToken.hash("b" + i)).replace("[admin]", "*id001"));
        }

        assertThat(TokenFile.parse(text.toString()).size()).isEqualTo(101);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                          | line 1: nothing (expected: a list, tokens; to accept none,",
                "hello                                       | line 1: the file: not a section (expected: a section with tokens)",
                "token: []                                   | line 1: the file: unknown field token (expected: tokens)",
                "tokens: {a: b}                              | line 1: tokens: not a list (expected: a list of tokens)",
                "tokens:\\n- x                               | line 2: tokens[0]: not a section (expected: a section with subject,",
                "tokens:\\n- subject: a\\n  scopes: [admin]  | line 2: tokens[0].hash: missing (expected: a value)",
                "tokens:\\n- E\\n  scope: [admin]            | line 5: tokens[0]: unknown field scope (expected: subject, hash,",
                "tokens:\\n- E\\n  subject: b                | line 5: tokens[0]: subject twice (expected: each field once)",
                "tokens:\\n- E\\n- E                         | line 6: tokens[1].hash: a duplicate (expected: each token once)",
                "tokens:\\n- E\\n  expires: tomorrow         | line 5: tokens[0].expires: expires: tomorrow (expected: a time in UTC",
                "tokens:\\n- S: ''                           | line 2: tokens[0].subject: subject: 0 bytes (expected: 1 to 256)",
                "tokens:\\n- S: cluster                      | line 2: tokens[0].subject: subject: cluster or one",
                "tokens:\\n- S: member:node-1                | line 2: tokens[0].subject: subject: cluster or one",
                "tokens:\\n- S: [a]                          | line 2: tokens[0].subject: not a string (expected: one value)",
                "tokens:\\n- A: admin                        | line 4: tokens[0].scopes: not a list (expected: a list of scopes",
                "tokens:\\n- S: null                         | line 2: tokens[0].subject: nothing (expected: a value; put",
                "'# half written'                            | line 1: nothing (expected: a list, tokens;",
                "tokens: []\\n---\\ntokens: []                | line 3: a second document (expected: one)",
                "tokens:\\n- A: [admin, lock:own]            | line 4: tokens[0].scopes[1]: scope: lock:own (expected: lock:read,",
                "tokens:\\n- E\\n oops: [                   | line 5: not YAML",
                "tokens: [\\nsecret: x                      | line 2: not YAML",
            })
    void parse_mistake_namesLineFieldAndExpectation(String text, String message) {
        String entry = "subject: a\n  hash: " + HASH + "\n  scopes: [admin]";
        String yaml = text.replace("\\n", "\n")
                .replace("- E", "- " + entry)
                .replaceFirst("- S: (.*)", "- subject: $1\n  hash: " + HASH + "\n  scopes: [admin]")
                .replaceFirst("- A: (.*)", "- subject: a\n  hash: " + HASH + "\n  scopes: $1");

        assertThatThrownBy(() -> TokenFile.parse(yaml))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sha256:0A", "0a0a", "", "cbn_secretsecretsecretsecretsecretsecretsecretsec"})
    void parse_whatIsNoHash_isRefusedAndNotShown(String hash) {
        assertThatThrownBy(() -> TokenFile.parse("tokens:\n" + entry("a", "\"" + hash + "\"")))
                .hasMessage("line 3: tokens[0].hash: hash: (not shown) (expected: sha256: and 64 lower-case hex digits,"
                        + " as carabiner token prints it)");
    }

    @Test
    void generate_twice_isNewEachTimeAndHasTheForm() {
        String one = NewToken.of("a", List.of("admin"), Optional.empty()).token();
        String two = NewToken.of("a", List.of("admin"), Optional.empty()).token();

        assertThat(one).isNotEqualTo(two).matches("cbn_[A-Za-z0-9_-]{43}");
        assertThat(ApiToken.hasForm(one)).isTrue();
        assertThat(ApiToken.hasForm("letmein")).isFalse();
        assertThat(ApiToken.hash("abc"))
                .isEqualTo("sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    private static String entry(String subject, String hash) {
        return "- subject: " + subject + "\n  hash: " + hash + "\n  scopes: [admin]\n";
    }

    @Test
    void parse_beyondALimit_isRefusedWithThatLimit() {
        String scopes = "- {subject: a, hash: " + HASH + ", scopes: &s ["
                + ("lock:read:" + "x".repeat(500) + ",").repeat(100) + "]}\n";
        String aliases = IntStream.range(0, 5_000)
                .mapToObj("- {subject: a, hash: 'sha256:%016x%<048x', scopes: *s}\n"::formatted)
                .collect(Collectors.joining());

        assertThatThrownBy(() -> TokenFile.parse("[".repeat(20_000)))
                .hasMessage("line 1: beyond a limit (expected: at most 16 levels)");
        assertThatThrownBy(() -> TokenFile.parse("tokens: [" + "~,".repeat(100_000) + "]"))
                .hasMessageContaining("at most 100000 keys and values");
        assertThatThrownBy(() -> TokenFile.parse("tokens:\n" + scopes + aliases))
                .hasMessageContaining("at most 4000000 characters");
        assertThatThrownBy(
                        () -> TokenFile.parse("%TAG !a! " + "x".repeat(10_000) + "\n---\n" + "- !a!b c\n".repeat(500)))
                .hasMessageContaining("at most 4000000 characters");
        assertThatThrownBy(() -> TokenFile.parse("tokens: \"\\UFFFFFFFF\"")).hasMessageStartingWith("not YAML");
        assertThatThrownBy(() -> TokenFile.parse("tokens: &all [*all]"))
                .hasMessageContaining("at most 4000000 characters");
    }

    @Test
    void parse_largestFileWithAnAliasInEachEntry_hasAllTokens() {
        String first =
                "tokens:\n- {subject: a, hash: " + HASH + ", scopes: &s [" + "lock:write:orders/,".repeat(10) + "]}\n";
        String others = IntStream.range(0, 9_000)
                .mapToObj("- {subject: a, hash: 'sha256:%016x%<048x', scopes: *s}\n"::formatted)
                .collect(Collectors.joining());

        assertThat(TokenFile.parse(first + others).size()).isEqualTo(9_001);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lock:write:orders/*               | such as lock:write:orders/;
            lock:write:orders/.*              | such as lock:write:orders/;
            lock:write:*/items                | such as lock:read:orders/;
            lock:*                            | such as lock:read:orders/;
            lock:write:*                      | such as lock:write;
            lock:write:a/,lock:read:a/        | separately: lock:write:a/ and lock:read:a/)
            lock:write:a/, ring:read          | separately: lock:write:a/ and ring:read)
            lock:write:a/ admin               | separately: lock:write:a/ and admin)
            lock:write,lock:read              | separately: lock:write and lock:read)
            """)
    void newToken_withAPatternOrAList_isRefusedWithWhatWasMeant(String scope, String meant) {
        assertThatThrownBy(() -> NewToken.of("a", List.of(scope), Optional.empty()))
                .hasMessageStartingWith("scope: " + scope + " (expected: ")
                .hasMessageContaining(meant);
    }

    @Test
    void parse_tagWithAnEscapedSpace_saysWhatWasExpected() {
        assertThatThrownBy(() -> TokenFile.parse("tokens: !a%20 b\n")).hasMessageStartingWith("not YAML (expected: ");
    }

    @Test
    void addTo_storedFileWithAPatternAndAList_keepsEachTokenAsItIs(@TempDir Path folder) throws IOException {
        Path path = Files.writeString(
                folder.resolve("tokens.yaml"),
                "tokens:\n- {subject: a, hash: " + HASH + ", scopes: ['lock:write:orders/*', 'lock:read:a,admin']}\n");

        NewToken.of("b", List.of("lock:read:a,b administration"), Optional.empty())
                .addTo(path);

        assertThat(TokenFile.parse(Files.readString(path)).entries())
                .map(entry -> entry.scopes().toString())
                .containsExactly("lock:write:orders/* lock:read:a,admin", "lock:read:a,b administration");
    }
}
