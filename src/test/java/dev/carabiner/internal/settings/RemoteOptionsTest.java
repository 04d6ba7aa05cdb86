package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.TestAuthority;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RemoteOptionsTest {
    private static final ParsedOptions REMOTE = ParsedOptions.defaults().with("remote.members", "https://a:8080");

    @ParameterizedTest
    @ValueSource(strings = {"https://a:1,wss://b", " https://a:1, ,wss://b,", "https://a:1\r\nwss://b\r\n"})
    void members_asPeopleWriteThem_areRead(String text) {
        ParsedOptions options = ParsedOptions.load(Map.of("CARABINER_REMOTE_MEMBERS", text), Map.of());

        assertThat(options.remote().orElseThrow().members()).containsExactly("https://a:1", "wss://b");
    }

    @Test
    void variablesOfClients_doNotTurnItOn() {
        Map<String, String> environment = Map.of(
                "CARABINER_URL", "http://a", "CARABINER_CLIENT_MEMBERS", "http://a", "CARABINER_REMOTE_MEMBERS", "");

        assertThat(ParsedOptions.load(environment, Map.of()).remote()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"remote.members|a:8080", "remote.members|,", "remote.prefix|my shop", "data.dir|/data"})
    void unusableValue_isNamed(String key, String value) {
        assertThatThrownBy(() -> REMOTE.with(key, value)).hasMessageStartingWith(key + ": " + value + " (expected: ");
    }

    @ParameterizedTest
    @CsvSource({
        "remote.credential,Bearer s3cret",
        "remote.credentials,s3cret",
        "remote.members,https://u:s3cret@a",
        "remote.key,s3cret",
        "remote.cert,s3cret"
    })
    void unusableSecret_isNotShown(String key, String value) {
        assertThatThrownBy(() -> REMOTE.with(key, value).remote().orElseThrow().readIdentity())
                .hasMessageStartingWith(key + ": (not shown)")
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
        assertThat(REMOTE.with("remote.credential", "s3cret").toString()).doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remote:\n  credential:s3cret",
                "credential: s3cret",
                "Remote:\n  token: s3cret",
                "name: a\nremote:\n  credential: \"s3cret\n",
                "remote:\n  prefix: a\n    credential: s3cret"
            })
    void secret_inAFileWithAMistake_isNotShown(String yaml, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("shop.yaml"), yaml);

        assertThatThrownBy(() -> ParsedOptions.load(Map.of(), Map.of("config", file.toString())))
                .hasMessageContaining("shop.yaml")
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void credentialFile_isReadFromItsVariable_andRefusedBesideACredential() {
        ParsedOptions options = ParsedOptions.load(
                Map.of("CARABINER_REMOTE_MEMBERS", "http://a", "CARABINER_REMOTE_CREDENTIAL_FILE", "token\n"),
                Map.of());

        assertThat(options.remote().orElseThrow().credentialFile()).contains(Path.of("token"));
        assertThatThrownBy(() -> options.with("remote.credential", "s3cret"))
                .hasMessage("remote.credential: (not shown) (expected: none with remote.credentialFile)");
    }

    @Test
    void pem_ofTheWrongKind_isRefusedByItsSetting() {
        TestAuthority.Leaf leaf = TestAuthority.named("locks").leaf("shop");
        RemoteOptions swapped = REMOTE.with(Map.of("remote.cacert", leaf.key(), "remote.cert", leaf.certificate()))
                .remote()
                .orElseThrow();

        assertThatThrownBy(swapped::readAuthorities).hasMessageStartingWith("remote.cacert: (not shown)");
        assertThatThrownBy(swapped::readIdentity).hasMessageStartingWith("remote.key: (not shown)");
    }

    @Test
    void pem_onTheClassPath_isRead(@TempDir Path classes) throws Exception {
        TestAuthority.named("locks").into(classes, "ca.pem");
        RemoteOptions options =
                REMOTE.with("remote.cacert", "classpath:/ca.pem").remote().orElseThrow();
        assertThatThrownBy(options::readAuthorities)
                .hasMessageStartingWith("remote.cacert: classpath:/ca.pem (expected: ");

        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(application);
            assertThat(options.readAuthorities().orElseThrow()).startsWith("-----BEGIN CERTIFICATE");
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}
