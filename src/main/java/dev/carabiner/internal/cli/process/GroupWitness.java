package dev.carabiner.internal.cli.process;

import java.util.Map;

/**
 * A shell in the process group of this process, which notes the signals that it receives. By itself,
 * a process cannot tell a signal to its whole group from one to it alone.
 */
final class GroupWitness {
    /** A signal ends a read, as the end of the input does. */
    private static final String SCRIPT = """
            trap '' QUIT $signals
            begin() {
              for signal in $signals; do trap "received_$signal=yes interrupted=yes" "$signal"; done
            }
            while interrupted=; read -r order || [ "$interrupted" ]; do eval "$order"; done
            """;

    private final Shell shell;

    private GroupWitness(Shell shell) {
        this.shell = shell;
    }

    static GroupWitness start() {
        return new GroupWitness(Shell.start(SCRIPT, Map.of("signals", Signals.numbersOfRelayed(_ -> true))));
    }

    /** Call this when the command has started: an earlier signal has not reached it. */
    void begin() {
        shell.order("begin");
    }

    /** Whether the shell has received this signal since the last such question. */
    boolean hasReceived(String signal) {
        String flag = "received_" + Signals.number(signal);
        return shell.ask("echo \"$" + flag + "\"; " + flag + "=")
                .filter("yes"::equals)
                .isPresent();
    }

    void dismiss() throws InterruptedException {
        shell.exit();
    }
}
