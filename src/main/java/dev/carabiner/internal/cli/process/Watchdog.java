package dev.carabiner.internal.cli.process;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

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
            trap '' QUIT $signals
            job= strangers= timer=
            add() {
              case " $job $strangers " in *" $1 "*) return ;; esac
              kill -0 "$1" && job="$job $1" && add_children "$1"
            }
            add_children() {
              for file in "/proc/$1/task/"*/children; do
                children=
                read -r children < "$file"
                for child in $children; do add "$child"; done
              done
            }
            find_job() {
              # The variable finds those that carabiner has not named, and that are no longer its children.
              set -- $job $(grep -Fls "CARABINER_LEASE=$lease" /proc/[0-9]*/environ | tr -dc '0-9\\n')
              job=
              add_children "$PPID"
              for one do add "$one"; done
              [ "$job" ]
            }
            kill_job() {
              rounds=0
              while [ $((rounds += 1)) -le 50 ] && find_job; do kill -KILL $job; sleep 0.1; done
            }
            cancel_timer() {
              [ "$timer" ] && kill -VTALRM "$timer" && wait "$timer"
            }
            kill_in() {
              cancel_timer
              (
                trap 'kill -KILL $!; wait; exit' VTALRM
                # Stays until it is canceled, so that no other process gets its id.
                while sleep "$1" & wait $! && kill -0 $$; do
                  # The ids that carabiner named may be old by now. Its children are not.
                  [ -e "/proc/$PPID/task/$PPID/children" ] && job=
                  kill_job
                  job=
                  set -- 3600
                done
              ) &
              timer=$!
            }

            while read -r order; do eval "$order"; done
            if [ "$grace" ] && find_job; then
              kill -TERM $job
              kill -CONT $job
              sleep "$grace" &
              while kill -0 $! && find_job; do sleep 0.1; done
              kill -KILL $!
            fi
            kill_job
            cancel_timer
            """;

    /** Cancels the timer, so the shell must not ignore it. */
    private static final String OF_THE_TIMER = "VTALRM";

    private final Shell shell;

    // Owned by the thread that supervises the job.
    private Set<ProcessHandle> watched = Set.of();
    private Duration left = Duration.ZERO;
    private OptionalLong dueNanos = OptionalLong.empty();
    private boolean wasDue;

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
        String ignored = Signals.numbersOfRelayed(name -> !name.equals(OF_THE_TIMER));
        Map<String, String> variables = Map.of("lease", lease, "grace", seconds(grace), "signals", ignored);
        Shell apart = Shell.start(SCRIPT, variables, "setsid");
        return new Watchdog(apart.hasStarted() ? apart : Shell.start(SCRIPT, variables));
    }

    /** Names the children of this process that are no part of the job. Call this before {@link #watch}. */
    void spare(Set<ProcessHandle> strangers) {
        shell.order("strangers=" + ids(strangers));
    }

    /**
     * Has the job killed after this time, unless a later call gives it more. Cheap while the
     * processes stay the same and the time only runs down.
     */
    void watch(Set<ProcessHandle> job, Duration untilKill) {
        if (!job.equals(watched) || untilKill.compareTo(left) > 0) {
            wasDue = wasDue();
            dueNanos = OptionalLong.of(System.nanoTime() + untilKill.toNanos());
            shell.order("job=" + ids(job) + "; kill_in " + seconds(untilKill));
        }
        watched = job;
        left = untilKill;
    }

    /** Whether a time has ever run out, so that the job may have been killed. */
    boolean wasDue() {
        return wasDue || dueNanos.stream().anyMatch(due -> System.nanoTime() - due >= 0);
    }

    /** From now on, if this process dies, the job is killed at once: its grace has already begun. */
    void endGrace() {
        shell.order("grace=");
    }

    /** Ends the watchdog, which leaves the job alone. */
    void dismiss() throws InterruptedException {
        shell.order("cancel_timer");
        shell.exit();
    }

    private static String ids(Set<ProcessHandle> processes) {
        return processes.stream().map(one -> Long.toString(one.pid())).collect(joining(" ", "'", "'"));
    }

    private static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).toPlainString();
    }
}
