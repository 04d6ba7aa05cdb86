package dev.carabiner.internal.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import dev.carabiner.internal.settings.ParsedOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTextsTest {
    private static final Host HOST = new Host("null", "fd00::1");
    private static final Layout ODD = new Layout(
            "#\"\\:%s", List.of("*.example.org"), Path.of("/srv/it's #1/{name}"), Path.of("/srv/100% {name}"));

    @TempDir
    private Path folder;

    @BeforeEach
    void assumePaths() {
        Platform.assumePosix("the paths of a unit");
    }

    @Test
    void settings_withSyntaxInValues_keepThemAsText() throws Exception {
        Path file =
                Files.writeString(folder.resolve("settings"), FileTexts.settings(HOST, List.of("[fd00::1]:5901"), ODD));

        ParsedOptions read = ParsedOptions.load(Map.of(), Map.of("config", file.toString()));

        assertThat(read.name()).hasValue("null");
        assertThat(read.cluster().name()).isEqualTo(ODD.cluster());
        assertThat(read.http().names()).containsExactly("*.example.org");
        assertThat(read.dataDir()).hasValue(Path.of("/srv/100% null"));
        assertThat(read.http().tls().orElseThrow().key().path()).isEqualTo(Path.of("/srv/it's #1/null/member.pem"));
    }

    @Test
    void unit_withDataUnderVarLib_letsSystemdCreateIt() {
        assertThat(UnitText.plain(Path.of("/etc/carabiner"), Path.of("/var/lib/carabiner")))
                .contains("\nStateDirectory=carabiner\n", " node --config /etc/carabiner/carabiner.yaml\n")
                .doesNotContain("ReadWritePaths");
    }

    @Test
    void unit_hasTheCompilerThresholdsOfTheImage_whichJavaMaySkip() throws Exception {
        List<String> thresholds = Files.readAllLines(Path.of("docker/jvm.defaults")).stream()
                .filter(line -> line.startsWith("Tier"))
                .toList();

        assertThat(UnitText.plain(Path.of("/etc/carabiner"), Path.of("/var/lib/carabiner")))
                .contains("/java -XX:+IgnoreUnrecognizedVMOptions -XX:" + String.join(" -XX:", thresholds) + " -Xmx");
    }

    @Test
    void unit_withDataElsewhere_mayWriteThereAndQuotesPaths() {
        assertThat(UnitText.plain(Path.of("/srv/it's #1/null"), Path.of("/srv/100% null")))
                .contains("\nReadWritePaths=\"/srv/100%% null\"\n", " --config \"/srv/it's #1/null/carabiner.yaml\"\n")
                .doesNotContain("StateDirectory");
    }

    @Test
    void adminVariables_inAShell_areExported() throws Exception {
        String script =
                AdminFile.text(List.of("https://" + HOST.at(8080), "https://b.org:8080"), Path.of("/it's $HOME"), "t");

        assertThat(ProgramRun.of(script + "env", Map.of(), "sh").output().lines())
                .contains(
                        "CARABINER_URL=https://[fd00::1]:8080,https://b.org:8080",
                        "CARABINER_CACERT=/it's $HOME",
                        "CARABINER_CREDENTIAL=t");
    }
}
