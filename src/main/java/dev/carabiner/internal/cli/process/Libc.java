package dev.carabiner.internal.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/** The calls of the C library that Java lacks. Where the system lacks one too, it does nothing. */
final class Libc {
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int WNOHANG = 1;
    private static final int SIG_DFL = 0;
    private static final int SIG_IGN = 1;
    private static final int FAILED = -1;

    private static final SymbolLookup FUNCTIONS = Linker.nativeLinker().defaultLookup();

    /** Windows has a function {@code signal} too, with another meaning. */
    static final boolean HAS_SIGNALS = FUNCTIONS.find("kill").isPresent();

    /** One handle serves all functions, because each takes at most three integers, in registers. */
    @SuppressWarnings("restricted")
    private static final MethodHandle CALL =
            Linker.nativeLinker().downcallHandle(FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    private Libc() {}

    /** Makes this process the parent of each descendant whose own parent ends. Linux only. */
    static void adoptOrphans() {
        var _ = call("prctl", PR_SET_CHILD_SUBREAPER, 1, 0);
    }

    /** Removes a child that has ended from the table of processes. */
    static void reap(ProcessHandle child) {
        var _ = call("waitpid", child.pid(), 0, WNOHANG);
    }

    static boolean isInOurGroup(ProcessHandle process) {
        return call("getpgid", process.pid(), 0, 0) == call("getpgid", 0, 0, 0);
    }

    static void kill(ProcessHandle process, int signal) {
        var _ = call("kill", process.pid(), signal, 0);
    }

    static void ignore(int signal) {
        var _ = call("signal", signal, SIG_IGN, 0);
    }

    static void blockInThisThread(int signal) {
        var _ = call("sighold", signal, 0, 0);
    }

    static void restoreDefault(int signal) {
        var _ = call("signal", signal, SIG_DFL, 0);
    }

    private static int call(String name, long first, long second, long third) {
        Optional<MemorySegment> function = HAS_SIGNALS ? FUNCTIONS.find(name) : Optional.empty();
        try {
            return function.isPresent() ? (int) CALL.invokeExact(function.get(), first, second, third) : FAILED;
        } catch (Throwable impossible) {
            throw new IllegalStateException(name, impossible);
        }
    }
}
