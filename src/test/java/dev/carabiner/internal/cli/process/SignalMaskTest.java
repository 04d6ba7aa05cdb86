package dev.carabiner.internal.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.Platform;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignalMaskTest {
    private static final List<String> BLOCKED = List.of("grep", "SigBlk", "/proc/self/status");

    @Test
    void cleared_blocksNoSignal() throws Exception {
        Platform.assumeLinux("/proc");
        List<String> cleared = SignalMask.cleared(BLOCKED);
        assumeTrue(
                cleared.size() > BLOCKED.size(),
                "needs env of the GNU core utilities, 8.31 or later, and a build in the foreground");

        Process command = new ProcessBuilder(cleared).start();

        assertThat(new String(command.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                .matches("SigBlk:\\s0+\\n");
    }

    @Test
    void cleared_whatEnvWouldNotRun_staysAsItIs() throws Exception {
        for (String program : List.of("no-such-program", "/", "/no/such", "a=b", "")) {
            assertThat(SignalMask.cleared(List.of(program, "x"))).containsExactly(program, "x");
        }
    }
}
