package dev.carabiner.internal.cli.process;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A small shell beside a job, which ends the job when this process cannot. If this process dies,
 * the shell's standard input ends, and it sends TERM, and KILL after the grace. If this process is
 * suspended, the shell's timer is not put off, and it sends KILL just before the lease ends.
 *
 * <p>It is also the witness of signals to the whole process group, which a process cannot tell from
 * those to itself alone.
 *
 * <p>On a system without {@code sh}, it does nothing.
 */
final class Watchdog implements AutoCloseable {
    /** Runs each line that this process sends, until its input ends. */
    private static final String SCRIPT = """
            # Ends the job under lease $1 if carabiner dies or is suspended.
            lease=$1 tenths=$2 signals=$3 job= timer=
            trap '' QUIT PIPE $signals
            witness() {
              for signal in $signals; do trap "received_$signal=yes interrupted=yes" "$signal"; done
            }
            descend() {
              echo "$1"
              for child in $(cat "/proc/$1/task/"*/children || pgrep -P "$1"); do descend "$child"; done
            }
            running() {
              # The variable finds those that carabiner has not named yet.
              for one in $job $(grep -Fls "CARABINER_LEASE=$lease" /proc/[0-9]*/environ | tr -dc '0-9\\n'); do
                kill -0 "$one" && descend "$one"
              done | sort -u
            }
            end_job() {
              ask=yes
              while job=$(running) && [ "$job" ] && [ "$tenths" -gt -50 ]; do
                if [ "$tenths" -le 0 ]; then kill -KILL $job
                elif [ "$ask" ]; then kill -TERM $job; kill -CONT $job; ask=
                fi
                tenths=$((tenths - 1))
                sleep 0.1 || sleep 1
              done
              job=
            }
            cancel_timer() {
              [ "$timer" ] && kill -VTALRM "$timer" && wait
            }
            kill_in() {
              cancel_timer
              (
                trap '' $signals
                trap 'kill -KILL $!; wait; exit' VTALRM
                # Stays until it is canceled, so that no other process gets its id.
                while sleep "$1" & wait $!; do tenths=0; kill -KILL $job; end_job; set -- 86400; done
              ) &
              timer=$!
            }
            while interrupted=; read -r order || [ "$interrupted" ]; do eval "$order"; done
            trap '' $signals
            end_job
            cancel_timer
            """;

    /** Cancels the timer, so the shell cannot be a witness of it. */
    private static final String OF_THE_TIMER = "VTALRM";

    private static final int TENTH_MILLIS = 100;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(Watchdog.class.getName());

    private final Optional<Process> shell;

    // Owned by the thread that supervises the job.
    private Set<ProcessHandle> watched = Set.of();
    private Duration left = Duration.ZERO;

    private Watchdog(Optional<Process> shell) {
        this.shell = shell;
    }

    /**
     * Starts the watchdog. Call this before the job starts, so that the job is never without one.
     *
     * @param lease the id of the lease, which is in the job's environment
     * @param grace the time between TERM and KILL
     */
    static Watchdog start(String lease, Duration grace) {
        String tenths = Long.toString(grace.toMillis() / TENTH_MILLIS);
        String signals = Signals.relayed()
                .filter(name -> !name.equals(OF_THE_TIMER))
                .map(name -> Integer.toString(Signals.number(name)))
                .collect(joining(" "));
        try {
            return new Watchdog(
                    Optional.of(new ProcessBuilder("sh", "-c", SCRIPT, "carabiner-watchdog", lease, tenths, signals)
                            .redirectError(Redirect.DISCARD)
                            .start()));
        } catch (IOException noShell) {
            LOG.log(System.Logger.Level.DEBUG, "if this process dies, its command runs on", noShell);
            return new Watchdog(Optional.empty());
        }
    }

    /**
     * Has the job killed after this time, unless a later call gives it more. Cheap while the
     * processes stay the same and the time only runs down.
     */
    void watch(Set<ProcessHandle> job, Duration untilKill) {
        if (!job.equals(watched) || untilKill.compareTo(left) > 0) {
            String ids = job.stream().map(one -> Long.toString(one.pid())).collect(joining(" "));
            order("job='" + ids + "'; kill_in " + BigDecimal.valueOf(untilKill.toMillis(), 3));
        }
        watched = job;
        left = untilKill;
    }

    /** From now on, the shell notes the signals that it receives. */
    void witness() {
        order("witness");
    }

    /** Whether the shell has received this signal since the last such question. */
    synchronized boolean hasReceived(String signal) {
        String flag = "received_" + Signals.number(signal);
        order("echo \"$" + flag + "\"; " + flag + "=");
        try {
            return shell.isPresent() && "yes".equals(shell.get().inputReader().readLine());
        } catch (IOException gone) {
            return false;
        }
    }

    /** From now on, if this process dies, the job is killed at once: its grace has already begun. */
    void endGrace() {
        order("tenths=0");
    }

    /** Dismisses the watchdog, and waits a moment for it, so that it does not outlive this process. */
    @Override
    public void close() {
        order("cancel_timer; exit");
        try {
            var _ = shell.isEmpty() || shell.get().waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void order(String command) {
        try {
            if (shell.isPresent()) {
                shell.get().outputWriter().append(command + "\n").flush();
            }
        } catch (IOException gone) {
            LOG.log(System.Logger.Level.DEBUG, "the watchdog of the command has ended", gone);
        }
    }
}
