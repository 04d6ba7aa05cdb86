package dev.carabiner.campaigns.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One member: a fixed name and two fixed addresses, and one process after the other behind them.
 */
final class LiveMember {
    private final int number;
    private final MemberAddress address;
    private final Path directory;
    private final MemberCommand command;
    private final List<String> prefix;
    private final List<String> arguments;
    private final Map<String, String> environment;
    private final Orphans orphans;

    // Owned by the thread of the test; a shutdown hook of the JVM closes it too.
    private volatile @Nullable Process process;
    private volatile boolean wanted;
    private boolean retired;
    private int lives;

    LiveMember(
            int number,
            MemberAddress address,
            Path directory,
            MemberCommand command,
            List<String> prefix,
            List<String> arguments,
            Map<String, String> environment,
            Orphans orphans) {
        this.number = number;
        this.address = address;
        this.directory = directory;
        this.command = command;
        this.prefix = prefix;
        this.arguments = arguments;
        this.environment = environment;
        this.orphans = orphans;
        setClock(Duration.ZERO);
    }

    int number() {
        return number;
    }

    String name() {
        return address.name();
    }

    MemberAddress address() {
        return address;
    }

    synchronized void start() {
        if (retired) {
            return;
        }
        lives++;
        List<String> words = new ArrayList<>(prefix);
        words.addAll(command.words(clock(), arguments));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectOutput(log(lives, "out").toFile())
                .redirectError(log(lives, "err").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment().putAll(environment);
        try {
            Process started = builder.start();
            process = started;
            wanted = true;
            orphans.remember(started.toHandle());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Kills the process, as a crash does. */
    void kill() {
        wanted = false;
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            await(running, Duration.ofSeconds(10));
        }
    }

    /** Kills the processes before it waits for any, so that none has time to react to another's end. */
    static void killAtOnce(List<LiveMember> members) {
        for (LiveMember member : members) {
            Process running = member.process;
            if (running != null) {
                running.destroyForcibly();
            }
        }
        members.forEach(LiveMember::kill);
    }

    /** Kills the process for good; it is never started again. */
    synchronized void retire() {
        retired = true;
        kill();
    }

    /** Asks the process to stop in order. */
    void terminate() {
        wanted = false;
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }

    /**
     * Waits for the end of the process and returns its exit status; empty if it still runs after
     * {@code bound}.
     */
    Optional<Integer> awaitExit(Duration bound) {
        Process running = process;
        return running != null && await(running, bound) ? Optional.of(running.exitValue()) : Optional.empty();
    }

    private static boolean await(Process process, Duration bound) {
        try {
            return process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The id of the current or latest process. */
    long pid() {
        return Objects.requireNonNull(process, "not started").pid();
    }

    void pause() {
        signal("-STOP");
    }

    void resume() {
        signal("-CONT");
    }

    private void signal(String name) {
        Process running = process;
        if (running != null) {
            Command.run("sh", "-c", "kill " + name + " " + running.pid());
        }
    }

    /** Shifts the wall clock of the member from that of the host. */
    void setClock(Duration offset) {
        try {
            Path written = Files.writeString(directory.resolve("clock-" + number + ".new"), "" + offset.toMillis());
            Files.move(written, clock(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    boolean isRunning() {
        Process running = process;
        return running != null && running.isAlive();
    }

    /** Whether the process has ended without being asked to. */
    boolean hasEndedByItself() {
        return wanted && !isRunning();
    }

    /** The last message of the current or latest process. */
    String lastWords() {
        return lastLine(log(lives, "err"));
    }

    private static String lastLine(Path file) {
        List<String> lines = lines(file);
        return lines.stream()
                .filter(line -> line.startsWith("carabiner: "))
                .reduce((first, second) -> second)
                .orElse(lines.isEmpty() ? "nothing" : lines.get(lines.size() - 1));
    }

    /** The log lines of all its processes. */
    List<String> log() {
        List<String> all = new ArrayList<>();
        for (int life = 1; life <= lives; life++) {
            all.addAll(lines(log(life, "err")));
        }
        return all;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file).lines().toList() : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Path log(int life, String kind) {
        return directory.resolve(name() + "-" + life + "." + kind);
    }

    private Path clock() {
        return directory.resolve("clock-" + number);
    }

    @Override
    public String toString() {
        return name();
    }
}
