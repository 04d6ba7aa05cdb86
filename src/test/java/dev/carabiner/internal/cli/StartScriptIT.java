package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code target/carabiner} as the build has left it. */
@ExtendWith(SharedMembers.class)
final class StartScriptIT {
    /** The program signals the process that was the script, and ends when the signal comes back. */
    private static final String JOB = """
            ln -s "$PWD/target/carabiner" "$0/link"
            exec env -i PATH=/usr/bin:/bin JAVA_HOME="$JAVA_HOME" CARABINER_LOG_LEVEL=error \
                "$0/link" lock start-script --url "$URL" -- \
                sh -c "trap 'echo asked; exit 7' TERM; kill $$; while :; do sleep 0.05; done"
            """;

    @Test
    void lock_throughALinkAsFromCron_passesSignalAndStatus(ThreeMembers members, @TempDir Path folder)
            throws Exception {
        Platform.assumeShell();
        Map<String, String> variables = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "URL",
                members.member(0).http());

        ProgramRun run = ProgramRun.of("", variables, "sh", "-ec", JOB, folder.toString());

        assertThat(run).isEqualTo(new ProgramRun(7, "asked\n"));
    }
}
