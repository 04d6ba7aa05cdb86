package dev.carabiner.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.OperationFailure;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class WatchedFileIT {
    @TempDir
    private Path folder;

    private Vertx vertx;

    @BeforeEach
    void begin(Vertx unclustered) {
        vertx = unclustered;
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException unreadable) {
            throw new IllegalArgumentException("no number", unreadable);
        }
    }

    private WatchedFile<Integer> open(Path path) throws Exception {
        return WatchedFile.open(vertx, "auth.test", path, WatchedFileIT::number).await(60, TimeUnit.SECONDS);
    }

    private static void write(Path path, String text) throws Exception {
        var _ = Files.writeString(path, text);
    }

    @Test
    void refresh_whateverHappensToTheFile_keepsWhatCouldBeUsedLast() throws Exception {
        Path path = folder.resolve("file");
        write(path, "1");
        WatchedFile<Integer> file = open(path);
        assertThat(file.value()).isEqualTo(1);

        awaitAfter(file, path, "2", 2);
        assertThat(after(file, path, "broken")).isEqualTo(2);
        awaitUnusable(file, List.of("auth.test"));
        assertThat(after(file, path, "2")).isEqualTo(2);
        awaitUnusable(file, List.of());
        awaitAfter(file, path, "3", 3);
        assertThat(after(file, path, "9".repeat(FileText.BYTES_LIMIT + 1))).isEqualTo(3);
        Files.delete(path);
        file.refresh().await(60, TimeUnit.SECONDS);
        assertThat(file.value()).isEqualTo(3);
        awaitAfter(file, path, "4", 4);
    }

    /**
     * Waits until the file has this value. A check in progress may have read the old content; then
     * another check is needed.
     */
    private static void awaitAfter(WatchedFile<Integer> file, Path path, String text, int expected) throws Exception {
        write(path, text);
        TestCluster.awaitUntil("the file is read", () -> {
            var _ = file.refresh();
            return file.value() == expected;
        });
    }

    private void awaitUnusable(WatchedFile<Integer> file, List<String> settings) {
        TestCluster.awaitUntil("unusable: " + settings, () -> {
            var _ = file.refresh();
            return UnusableFiles.of(vertx).settings().equals(settings);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void open_fileWithAByteOrderMark_givesItsText(String charset) throws Exception {
        Path path = Files.writeString(folder.resolve("file"), "\ufeff42", Charset.forName(charset));

        assertThat(open(path).value()).isEqualTo(42);
    }

    private static int after(WatchedFile<Integer> file, Path path, String text) throws Exception {
        write(path, text);
        file.refresh().await(60, TimeUnit.SECONDS);
        return file.value();
    }

    @Test
    void open_whatCannotBeUsed_failsAndNamesKeyAndFile() throws Exception {
        Path path = folder.resolve("file");
        assertThatThrownBy(() -> open(path)).hasMessageStartingWith("auth.test: " + path + " cannot be used: ");
        assertThatThrownBy(() -> open(folder)).hasMessageContaining("a file of at most 1048576 bytes");
        write(path, "broken");
        assertThatThrownBy(() -> open(path)).hasMessage("auth.test: " + path + " cannot be used: no number");
    }

    @Test
    void refresh_afterAnError_listsTheFileAndGoesOn() throws Exception {
        Path path = Files.writeString(folder.resolve("file"), "1");
        WatchedFile<Integer> file = WatchedFile.open(vertx, "auth.test", path, text -> {
                    if (text.equals("deep")) {
                        throw new StackOverflowError();
                    }
                    return number(text);
                })
                .await(60, TimeUnit.SECONDS);

        assertThat(after(file, path, "deep")).isEqualTo(1);
        assertThat(UnusableFiles.of(vertx).settings()).containsExactly("auth.test");
        awaitAfter(file, path, "2", 2);
    }

    @Test
    void refresh_tokenFileThatWasTooDeepForAMoment_revokesOnceItIsMended() throws Exception {
        NewToken made = NewToken.of("billing", List.of("admin"), Optional.empty());
        Path path = Files.writeString(folder.resolve("tokens.yaml"), "tokens:\n" + made.yaml());
        WatchedFile<TokenFile> file =
                WatchedFile.open(vertx, "auth.tokens", path, TokenFile::parse).await(60, TimeUnit.SECONDS);
        Authenticator tokens = new TokenAuthenticator(file);

        write(path, "[".repeat(20_000));
        file.refresh().await(60, TimeUnit.SECONDS);
        assertThat(UnusableFiles.of(vertx).settings()).containsExactly("auth.tokens");
        assertThat(tokens.authenticate(made.token(), "test").subject()).isEqualTo("billing");

        write(path, "tokens:\n");
        file.refresh().await(60, TimeUnit.SECONDS);
        assertThat(UnusableFiles.of(vertx).settings()).isEmpty();
        assertThatThrownBy(() -> tokens.authenticate(made.token(), "test")).isInstanceOf(OperationFailure.class);
    }
}
