package dev.carabiner.internal.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShellWordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"node-1", "10.0.0.1:5901", "http://a:8080,http://b:8080"})
    void quote_plainText_staysAsItIs(String text) {
        assertThat(ShellWords.quote(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rack 2", "it's", "$HOME", "`echo a`", "a;b", "*", "~", "#1", "[::1]:5901", "a\\b\""})
    void quote_anyText_isOneWordWithThatTextForAShell(String text) throws Exception {
        Platform.assumeShell();
        Process shell = new ProcessBuilder("sh", "-c", "printf '<%s>' " + ShellWords.quote(text) + " end").start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("<" + text + "><end>");
    }
}
