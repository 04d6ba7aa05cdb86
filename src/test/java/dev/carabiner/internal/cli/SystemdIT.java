package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code node} does for the sake of its unit. */
final class SystemdIT {
    private static final String PASSWORD = "secret";
    private static final String KEYTOOL_FLAGS =
            "-genkeypair -keystore keys -alias a -keyalg EC -dname CN=a -startdate +1d -storepass " + PASSWORD;
    private static final String WAITING = "waiting for the clock";

    @TempDir
    private Path folder;

    @Test
    void node_withACertificateOfTomorrow_waits_andGivesAPriorityOnlyToTheJournal() throws Exception {
        Platform.assumeLinux("/proc");
        String pem = certificateOfTomorrow().toString();
        Map<String, String> tls = Map.of("CARABINER_HTTP_TLS_CERTIFICATE", pem, "CARABINER_HTTP_TLS_KEY", pem);

        assertThat(warning(tls, "/proc/$$/fd/2")).startsWith("<4>");
        assertThat(warning(tls, "/dev/null")).doesNotStartWith("<");
    }

    private String warning(Map<String, String> environment, String journal) throws InterruptedException {
        List<String> unit =
                List.of("sh", "-c", "export JOURNAL_STREAM=$(stat -Lc %d:%i " + journal + "); exec \"$@\"", "unit");
        try (ChildProcess node = ChildProcess.startUnder(unit, folder, environment, "node")) {
            node.awaitError(WAITING, TestJvm.TIMEOUT);
            node.assertRuns();
            return node.err().stream()
                    .filter(line -> line.contains(WAITING))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path certificateOfTomorrow() throws Exception {
        ProcessBuilder command = new ProcessBuilder(KEYTOOL_FLAGS.split(" ")).directory(folder.toFile());
        command.command()
                .add(
                        0,
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString());
        try (ChildProcess keytool = ChildProcess.start(folder, command)) {
            assertThat(keytool.awaitExit(TestJvm.TIMEOUT)).isZero();
        }
        KeyStore keys = KeyStore.getInstance(folder.resolve("keys").toFile(), PASSWORD.toCharArray());
        return Files.writeString(
                folder.resolve("a.pem"),
                pem("CERTIFICATE", keys.getCertificate("a").getEncoded())
                        + pem(
                                "PRIVATE KEY",
                                keys.getKey("a", PASSWORD.toCharArray()).getEncoded()));
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }
}
