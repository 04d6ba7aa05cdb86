package dev.carabiner.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.base.text.FileText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenFileEditTest {
    private static final String HASH = "sha256:" + "0b".repeat(32);
    private static final TokenEntry NEW = new TokenEntry("b", HASH, Scopes.EVERYTHING, Optional.empty());

    /**
     * In the rows, a slash is a line break and an arrow a tab. OLD is an entry of the file, NEW the
     * new one as JSON, and +N the new one as a block with that indentation.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                   | tokens:/+2
            `# none yet`                         | # none yet/tokens:/+2
            tokens:                              | tokens:/+2
            tokens: # none/                      | tokens: # none/+2
            tokens: [] # none/                   | tokens: # none/+2
            tokens: null/# end/                  | tokens:/# end/+2
            tokens: ""/                          | tokens:/+2
            `  tokens: ~/`                       | `  tokens:/+4`
            tokens:/- OLD # 🔒/                  | tokens:/- OLD # 🔒/+0
            tokens:/    - OLD                    | tokens:/    - OLD/+4
            tokens: &all/ # - x/   -/     OLD/   | tokens: &all/ # - x/   -/     OLD/+3
            tokens:→# ours/→/  - OLD→/           | tokens:→# ours/→/  - OLD→/+2
            ---/tokens:/- OLD # 🔒/.../# end/    | ---/tokens:/- OLD # 🔒/+0.../# end/
            ---/---/tokens:/  - OLD/---/         | ---/---/tokens:/  - OLD/+2---/
            tokens: [!!merge <<: {}]             | tokens: [!!merge <<: {}, NEW]
            tokens: [OLD] # ours                 | tokens: [OLD, NEW] # ours
            tokens: [/  OLD # a, b/]/            | tokens: [/  OLD, # a, b/  NEW/]/
            tokens: [/  OLD, # a/]/              | tokens: [/  OLD, # a/  NEW/]/
            tokens: [/  # none/]/                | tokens: [/  # none/  NEW/]/
            {"tokens":[OLD]}                     | {"tokens":[OLD, NEW]}
            {/→"tokens": [/→→OLD/→]/}/           | {/→"tokens": [/→→OLD,/→→NEW/→]/}/
            {"tokens": []}                       | {"tokens": [NEW]}
            {"tokens":null}                      | {"tokens":[NEW]}
            {tokens: }                           | {tokens: [NEW] }
            {}                                   | {"tokens": [NEW]}
            """)
    void add_toAnyFormOfTheFile_keepsTheRestAsItIs(String before, String after) {
        for (String lineBreak : before.contains("/") ? List.of("\n", "\r\n", "\r") : List.of("\n")) {
            for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
                FileText file = FileText.of(text(before, lineBreak).getBytes(charset));

                assertThat(TokenFileEdit.add(file, NEW).text()).isEqualTo(text(after, lineBreak));
            }
        }
    }

    @Test
    void add_thatWouldShortenTheFile_isRefused() {
        FileText file = FileText.of(("tokens: &" + "ä".repeat(100) + "\n").getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> TokenFileEdit.add(file, NEW)).hasMessageStartingWith("tokens: a long empty value");
    }

    private static String text(String row, String lineBreak) {
        String json = "{\"subject\": \"b\", \"hash\": \"" + HASH + "\", \"scopes\": [\"admin\"]}";
        String text = row.replace("NEW", json).replace("OLD", json.replace("0b", "0a"));
        for (int indent = 0; indent <= 4; indent++) {
            text = text.replace("+" + indent, TokenFileEdit.block(NEW, indent));
        }
        return text.replace('/', '\n').replace('→', '\t').replace("\n", lineBreak);
    }

    @Test
    void addTo_throughALink_changesTheFileInPlace(@TempDir Path directory) throws IOException {
        Path path =
                Files.writeString(directory.resolve("tokens.yaml"), "tokens: [] # Zürich", StandardCharsets.ISO_8859_1);
        NewToken made = NewToken.of("billing", List.of("lock:write"), Optional.empty());

        made.addTo(Files.createLink(directory.resolve("link"), path));

        assertThat(Files.readString(path, StandardCharsets.ISO_8859_1)).isEqualTo("tokens: # Zürich\n" + made.yaml());
    }

    @Test
    void addTo_aFileThatWouldGrowTooLargeForMembers_changesNothing(@TempDir Path directory) throws IOException {
        String text = "tokens:\n#" + "ü".repeat(FileText.BYTES_LIMIT / 2 - 10);
        Path path = Files.writeString(directory.resolve("tokens.yaml"), text);
        long size = Files.size(path);
        NewToken made = NewToken.of("billing", List.of("lock:write"), Optional.empty());

        assertThatThrownBy(() -> made.addTo(path)).hasMessageStartingWith("too large (expected: at most 1048576");
        assertThat(path).hasSize(size);
    }
}
