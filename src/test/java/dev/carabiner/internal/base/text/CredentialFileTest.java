package dev.carabiner.internal.base.text;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Warnings;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
final class CredentialFileTest {
    @TempDir
    private Path folder;

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("token"), text);
    }

    private static CredentialFile open(Path path) {
        return new CredentialFile("setting", path.toString());
    }

    private static void assertRefused(Path path, String reason) {
        assertThatThrownBy(() -> open(path))
                .hasMessageStartingWith("setting: " + path + " (expected: the path of a readable file with one token")
                .hasMessageContaining(reason)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret", "s3cret\n", "s3cret\r\n", "\ufeffs3cret \r\n", "\n\t s3cret \n\n"})
    void token_asPeopleSaveIt_isRead(String text) throws IOException {
        String marked = text.replaceFirst("^\ufeff?", "\ufeff");
        for (byte[] file : List.of(
                text.getBytes(StandardCharsets.UTF_8),
                marked.getBytes(StandardCharsets.UTF_16LE),
                marked.getBytes(StandardCharsets.UTF_16BE))) {
            assertThat(open(Files.write(folder.resolve("token"), file)).get()).isEqualTo("s3cret");
        }
    }

    @Test
    void unusableFile_isRefusedWithoutItsContents() throws IOException {
        assertRefused(folder.resolve("absent"), "NoSuchFileException");
        assertRefused(folder, "not a regular file");
        assertRefused(write(" \r\n"), "empty");
        assertRefused(write("Bearer s3cret"), "several words");
        assertRefused(write("s3cret\ns3cret\n"), "several words");
        assertRefused(write("s3cret".repeat(11_000)), "too large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cbn_", "eyJ"})
    void token_inPlaceOfThePath_isNotShown(String start) {
        assertThatThrownBy(() -> new CredentialFile("setting", start + "s3cret".repeat(7)))
                .hasMessageStartingWith("setting: (not shown) (expected: ")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void get_whileTheFileIsEmpty_keepsTheLastTokenAndWarnsOnce(Vertx vertx) throws IOException {
        CredentialFile file = open(write("first"));
        try (Warnings warnings = Warnings.open()) {
            Path path = write("");
            awaitUntil("a warning", () -> {
                assertThat(getOnALoop(vertx, file)).isEqualTo("first");
                return !warnings.with(path.toString()).isEmpty();
            });
            for (int call = 0; call < 100; call++) {
                assertThat(getOnALoop(vertx, file)).isEqualTo("first");
            }

            Files.writeString(path, "second");

            awaitUntil("the new token", () -> getOnALoop(vertx, file).equals("second"));
            assertThat(warnings.with(path.toString())).hasSize(1);
        }
    }

    private static String getOnALoop(Vertx vertx, CredentialFile file) {
        return CompletableFuture.supplyAsync(file, task -> vertx.runOnContext(now -> task.run()))
                .join();
    }
}
