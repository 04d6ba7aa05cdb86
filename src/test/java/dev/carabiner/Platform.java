package dev.carabiner;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.util.Map;

/**
 * Skips a test that this operating system cannot run, with the reason. Call it on the thread of the
 * test and outside of assertions, which would swallow the skip. {@code -Dcarabiner.os=Windows} or
 * {@code =Mac} shows what is skipped there; a false {@code os.name} would mislead the JDK too.
 */
public final class Platform {
    private static final String NAME = System.getProperty("carabiner.os", System.getProperty("os.name", ""));

    private Platform() {}

    public static void assumeLinux(String need) {
        assumeTrue(NAME.startsWith("Linux"), "needs Linux for " + need + ", but this is " + NAME);
    }

    public static void assumeLoopbackAddresses() {
        assumeLinux("loopback addresses other than 127.0.0.1");
    }

    public static void assumePosix(String need) {
        assumeFalse(NAME.startsWith("Windows"), "needs a POSIX system for " + need + ", but this is " + NAME);
    }

    /** On Windows, {@link Process#destroy} kills at once, too. */
    public static void assumeSignals() {
        assumePosix("signals");
    }

    public static void assumeShell() {
        assumePosix("sh and its utilities");
        Programs.require("sh");
    }

    /** The bash of macOS is version 3. */
    public static void assumeBash4() throws IOException, InterruptedException {
        assumePosix("bash");
        ProgramRun check = ProgramRun.of("", Map.of(), "bash", "-c", "((BASH_VERSINFO >= 4))");
        assumeTrue(check.status() == 0, "needs bash 4 or later on the PATH");
    }
}
