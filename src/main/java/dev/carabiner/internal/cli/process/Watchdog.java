package dev.carabiner.internal.cli.process;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A small shell beside a job, which ends the job when this process cannot. If this process dies,
 * the shell's standard input ends, and it sends TERM, and KILL after the grace. If this process is
 * suspended, the shell's timer is not put off, and it sends KILL just before the lease ends.
 *
 * <p>Where the system has setsid(1), the shell leaves the process group, so that KILL or STOP to the
 * group spares it.
 */
final class Watchdog {
    /** Runs each line that this process sends, until its input ends. */
    private static final String SCRIPT = """
            # Ends the job under lease $1 if carabiner dies or is suspended.
            lease=$1 tenths=$2 job= timer=
            trap '' QUIT $3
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
                trap 'kill -KILL $!; wait; exit' VTALRM
                # Stays until it is canceled, so that no other process gets its id.
                while sleep "$1" & wait $!; do tenths=0; kill -KILL $job; end_job; set -- 86400; done
              ) &
              timer=$!
            }
            while read -r order; do eval "$order"; done
            end_job
            cancel_timer
            """;

    /** Cancels the timer, so the shell must not ignore it. */
    private static final String OF_THE_TIMER = "VTALRM";

    private static final int TENTH_MILLIS = 100;

    private final Shell shell;

    // Owned by the thread that supervises the job.
    private Set<ProcessHandle> watched = Set.of();
    private Duration left = Duration.ZERO;

    private Watchdog(Shell shell) {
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
        String ignored = Signals.numbersOfRelayed(name -> !name.equals(OF_THE_TIMER));
        List<String> words = List.of("sh", "-c", SCRIPT, "carabiner-watchdog", lease, tenths, ignored);
        Shell apart =
                Shell.start(Stream.concat(Stream.of("setsid"), words.stream()).toList());
        return new Watchdog(apart.hasStarted() ? apart : Shell.start(words));
    }

    /**
     * Has the job killed after this time, unless a later call gives it more. Cheap while the
     * processes stay the same and the time only runs down.
     */
    void watch(Set<ProcessHandle> job, Duration untilKill) {
        if (!job.equals(watched) || untilKill.compareTo(left) > 0) {
            String ids = job.stream().map(one -> Long.toString(one.pid())).collect(joining(" "));
            shell.order("job='" + ids + "'; kill_in " + BigDecimal.valueOf(untilKill.toMillis(), 3));
        }
        watched = job;
        left = untilKill;
    }

    /** From now on, if this process dies, the job is killed at once: its grace has already begun. */
    void endGrace() {
        shell.order("tenths=0");
    }

    /** Ends the watchdog, which leaves the job alone. */
    void dismiss() throws InterruptedException {
        shell.order("cancel_timer");
        shell.exit();
    }
}
