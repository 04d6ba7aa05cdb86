package dev.carabiner.internal.cli.process;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A small shell beside a command that runs under a lock. If this process dies, nothing renews the
 * lock any more. The guard then ends the command and its descendants: TERM first, and KILL after
 * the grace. It notices any kind of death, because its standard input ends.
 *
 * <p>Meanwhile it sends the signals that this process passes on. The Java platform itself can only
 * send TERM and KILL, and the program {@code kill} is missing from many containers.
 */
final class OrphanGuard implements AutoCloseable {
    /**
     * The guard's script. It runs each line that this process sends, until its input ends. It
     * ignores signals such as INT and TERM, because those are meant for the command.
     */
    private static final String SCRIPT = """
            # Ends the command under lease $1 and its descendants if carabiner dies before them.
            trap '' HUP INT QUIT USR1 USR2 ALRM TERM TSTP TTIN TTOU
            family= tenths=$2 ask=TERM
            while read -r order; do eval "$order"; done
            # It may have died before it could say which process the command is.
            [ "$family" ] || family=$(grep -Fls "CARABINER_LEASE=$1" /proc/[0-9]*/environ | tr -dc '0-9\\n')
            descend() {
              echo "$1"
              for child in $(cat "/proc/$1/task/"*/children || pgrep -P "$1"); do descend "$child"; done
            }
            running() {
              for member in $family; do kill -0 "$member" && descend "$member"; done | sort -u
            }
            while family=$(running) && [ "$family" ] && [ "$tenths" -gt -50 ]; do
              if [ "$tenths" -le 0 ]; then kill -KILL $family
              elif [ "$ask" ]; then kill -TERM $family; kill -CONT $family; ask=
              fi
              tenths=$((tenths - 1))
              sleep 0.1 || sleep 1
            done
            """;

    private static final int TENTH_MILLIS = 100;

    private final OutputStream orders;

    OrphanGuard(OutputStream orders) {
        this.orders = orders;
    }

    /**
     * Starts the guard, before the command, so that the command is never without one. Returns
     * nothing if there is no shell.
     *
     * @param lease the id of the lease, which is in the command's environment
     * @param grace the time between TERM and KILL
     */
    static Optional<OrphanGuard> start(String lease, Duration grace) {
        try {
            return Optional.of(new OrphanGuard(shell(lease, grace).start().getOutputStream()));
        } catch (IOException noShell) {
            System.getLogger(OrphanGuard.class.getName())
                    .log(System.Logger.Level.DEBUG, "if this process dies, its command runs on", noShell);
            return Optional.empty();
        }
    }

    /** Returns the guard's shell, which ends the command when its standard input closes. */
    static ProcessBuilder shell(String lease, Duration grace) {
        String tenths = Long.toString(grace.toMillis() / TENTH_MILLIS);
        return new ProcessBuilder("sh", "-c", SCRIPT, "carabiner-guard", lease, tenths)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
    }

    /** Says which process the command is. */
    void watch(ProcessHandle command) throws IOException {
        order("family=" + command.pid());
    }

    void signal(String name, Collection<ProcessHandle> processes) throws IOException {
        order(processes.stream()
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" ", "kill -" + Signals.number(name) + " ", "")));
    }

    /** From now on, if this process dies, the guard kills at once: the grace has already begun. */
    void endGrace() throws IOException {
        order("tenths=0");
    }

    /** Dismisses the guard, which leaves the command alone. */
    @Override
    public void close() throws IOException {
        try (orders) {
            order("exit");
        }
    }

    private void order(String command) throws IOException {
        orders.write((command + "\n").getBytes(StandardCharsets.US_ASCII));
        orders.flush();
    }
}
