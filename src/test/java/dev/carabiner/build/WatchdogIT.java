package dev.carabiner.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

final class WatchdogIT {
    /** Maven does not run nested classes by themselves. */
    static final class Stuck {
        public static void main(String[] args) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(Stuck.class))
                            .build());
        }

        @Test
        void hangs() {
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    @Test
    void test_thatIgnoresInterrupts_endsItsJvm_andIsNamed(@TempDir Path folder) throws Exception {
        List<String> command = TestJvm.java(System.getProperty("java.class.path"));
        command.addAll(List.of("-Dcarabiner.timeout=5", Stuck.class.getName()));

        try (ChildProcess tests = ChildProcess.start(folder, new ProcessBuilder(command))) {
            assertThat(tests.awaitExit(TestJvm.TIMEOUT)).isEqualTo(1);
            assertThat(tests.err())
                    .anyMatch(line -> line.contains("Semaphore.acquireUninterruptibly"))
                    .anyMatch(line -> line.startsWith("stuck for 10 s in ") && line.contains("hangs()"));
        }
    }
}
