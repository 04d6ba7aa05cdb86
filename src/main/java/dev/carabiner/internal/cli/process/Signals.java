package dev.carabiner.internal.cli.process;

import dev.carabiner.internal.cli.terminal.StandardStreams;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Receives signals and passes them on by name. The platform has no public way to learn which signal
 * has come, and the compiler warns of {@code sun.misc.Signal}, so this class uses it by reflection.
 * Where that class is missing, signals end this process as usual.
 *
 * <p>A JVM cannot receive {@code KILL} and {@code STOP}, the signals of its own faults
 * ({@code SEGV}, {@code BUS}, {@code FPE}, {@code ILL}, {@code SYS}, {@code TRAP}), and
 * {@code QUIT}, on which it prints a thread dump. {@code PIPE}, {@code XFSZ} and {@code CHLD} tell
 * a process of its own files and children, so they are not passed on.
 */
public final class Signals {
    /** By these, a person or a supervisor asks a process to end. */
    private static final Set<String> REQUESTS = Set.of("HUP", "INT", "TERM");

    /** These end a process too, unless it gives them a meaning of its own. */
    private static final Set<String> OTHER_ENDS =
            Set.of("ABRT", "ALRM", "IO", "PROF", "PWR", "STKFLT", "USR1", "USR2", "VTALRM", "XCPU");

    /** These do nothing to a process that gives them no meaning. */
    private static final Set<String> NOTICES = Set.of("CONT", "URG", "WINCH");

    /** These suspend a process. */
    private static final Set<String> SUSPENSIONS = Set.of("TSTP", "TTIN", "TTOU");

    /**
     * The JVM always installs a handler for this signal, but needs it only for the flight recorder.
     * If another process sent the signal, that handler would crash the JVM.
     */
    private static final String OF_THE_RECORDER = "USR2";

    private static final System.Logger LOG = System.getLogger(Signals.class.getName());

    private Signals() {}

    /**
     * From now on tells the listener the name of each signal that asks this process to end. Such a
     * signal no longer ends it.
     */
    public static void listen(Consumer<String> listener) {
        REQUESTS.forEach(name -> listen(name, listener));
    }

    /** As {@link #listen}, for all signals that would end this process and can be received. */
    public static void listenToEnds(Consumer<String> listener) {
        listen(listener);
        unused(OTHER_ENDS).forEach(name -> listen(name, listener));
    }

    /**
     * From now on tells the listeners of signals that have no effect on a process that does not use
     * them, and of those that suspend it.
     */
    static void listenToOthers(Consumer<String> notices, Consumer<String> suspensions) {
        unused(NOTICES).forEach(name -> listen(name, notices));
        unused(SUSPENSIONS).forEach(name -> listen(name, suspensions));
        // After stty tostop, a message from the background would suspend the whole job.
        StandardStreams.ofProcess().beforeEachError(() -> Libc.blockInThisThread(number("TTOU")));
        // A thread dump into a stalled stream would stop all threads.
        Libc.ignore(number("QUIT"));
    }

    /** Returns the numbers of the chosen ones among the signals that may be passed on, as words for a shell. */
    static String numbersOfRelayed(Predicate<String> chosen) {
        return Stream.of(REQUESTS, OTHER_ENDS, NOTICES, SUSPENSIONS)
                .flatMap(Set::stream)
                .filter(name -> chosen.test(name) && number(name) != 0)
                .map(name -> Integer.toString(number(name)))
                .collect(Collectors.joining(" "));
    }

    static boolean isRequest(String name) {
        return REQUESTS.contains(name);
    }

    /** Sends a signal. On a system without signals, a request ends the process, and the others do nothing. */
    static void send(String name, ProcessHandle process) {
        if (!Libc.HAS_SIGNALS) {
            var _ = isRequest(name) && process.destroy();
        } else if (process.isAlive()) { // Otherwise another process may have its id by now.
            Libc.kill(process, number(name));
        }
    }

    /**
     * Ends this process by a request that it has received. A shell stops its script after Ctrl-C only
     * if the command dies of the signal, not if it exits with the same status. Returns for other signals,
     * which might dump core, and in the first process of a container, which cannot die so.
     */
    public static void dieOf(String name) {
        if (isRequest(name)) {
            StandardStreams.ofProcess().awaitErrors();
            Libc.restoreDefault(number(name));
            Libc.kill(ProcessHandle.current(), number(name));
        }
    }

    private static void listen(String name, Consumer<String> listener) {
        try {
            handle(name, listener);
        } catch (ReflectiveOperationException | IllegalArgumentException unknownHere) {
            LOG.log(System.Logger.Level.DEBUG, name + " is not passed on", unknownHere);
        }
    }

    /**
     * Returns the signals that still have their default effect. If the parent of this process
     * ignores one, the command inherits that. One that the JVM or an agent uses, such as a
     * profiler, is not meant for the command.
     */
    private static List<String> unused(Set<String> names) {
        BigInteger used = marked("SigIgn:").or(marked("SigCgt:"));
        return names.stream()
                .filter(name -> name.equals(OF_THE_RECORDER) ? !isRecording() : !used.testBit(number(name)))
                .toList();
    }

    /**
     * Returns a set of signals, a bit each, from the status of this process. Known on Linux only.
     */
    private static BigInteger marked(String set) {
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)) {
            return status.filter(line -> line.startsWith(set))
                    .map(line -> new BigInteger(line.substring(set.length()).strip(), 16))
                    .reduce(BigInteger.ZERO, BigInteger::or)
                    .shiftLeft(1); // The lowest bit stands for signal 1.
        } catch (IOException elsewhere) {
            return BigInteger.ZERO;
        }
    }

    /** Whether the flight recorder of the JVM runs, or has run. */
    private static boolean isRecording() {
        try {
            return (boolean) Class.forName("jdk.jfr.FlightRecorder")
                    .getMethod("isInitialized")
                    .invoke(null);
        } catch (ReflectiveOperationException noRecorder) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static void handle(String name, Consumer<String> listener) throws ReflectiveOperationException {
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        Object signalHandler = Proxy.newProxyInstance(
                Signals.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                    if (method.getName().equals("handle")) {
                        if (!name.equals(OF_THE_RECORDER) || !isRecording()) {
                            listener.accept(name);
                        }
                        return null;
                    }
                    return method.getName().equals("equals") ? Boolean.valueOf(proxy == arguments[0]) : (Object) 0;
                });
        try {
            type().getMethod("handle", type(), handler).invoke(null, signal(name), signalHandler);
        } catch (InvocationTargetException refused) {
            throw new IllegalArgumentException(name, refused.getCause());
        }
    }

    private static Class<?> type() throws ReflectiveOperationException {
        return Class.forName("sun.misc.Signal");
    }

    private static Object signal(String name) throws ReflectiveOperationException {
        return type().getConstructor(String.class).newInstance(name);
    }

    /** Returns the number of a signal on this system, or 0 if it has none. */
    static int number(String name) {
        try {
            return (int) type().getMethod("getNumber").invoke(signal(name));
        } catch (ReflectiveOperationException unknownHere) {
            return 0;
        }
    }

    /** Returns the exit status that a shell reports for a process that this signal has ended. */
    public static int exitStatus(String name) {
        return 128 + number(name);
    }
}
