package dev.carabiner.build;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Ends {@code verify} with the slowest classes and the tests that were skipped or retried. Maven retries
 * any failure and passes if the retry does, so this fails the build for each {@link FailureKind#FAULT}.
 */
public final class RunReport {
    private static final int CLASS_LIMIT = 10;
    private static final int MESSAGE_LIMIT = 300;

    private final Map<String, Long> classNanos = new TreeMap<>();
    private final Set<String> skips = new TreeSet<>();
    private final List<Failure> failures = new ArrayList<>();

    private record Failure(String test, FailureKind kind, String message) {
        String line() {
            String flat = message.replaceAll("\\s+", " ");
            return "  " + test + ", " + kind.words() + ": " + flat.substring(0, Math.min(flat.length(), MESSAGE_LIMIT));
        }
    }

    /** Reads what {@link RunRecorder} has written. The directory is missing if no test ran. */
    RunReport(Path directory) throws IOException {
        try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
            for (Path file : files.sorted().toList()) {
                Files.readAllLines(file).forEach(line -> add(new JsonObject(line)));
            }
        }
    }

    /** Takes the directory of the run as its argument. */
    public static void main(String[] args) throws IOException {
        RunReport report = new RunReport(Path.of(args[0]));
        report.lines().forEach(System.out::println);
        report.check();
    }

    private void add(JsonObject line) {
        if (line.containsKey("class")) {
            classNanos.merge(line.getString("class"), line.getLong("nanos"), Long::sum);
        } else if (line.containsKey("skipped")) {
            skips.add("  " + line.getString("skipped") + ": " + line.getString("reason"));
        } else {
            failures.add(new Failure(
                    line.getString("failed"), FailureKind.valueOf(line.getString("kind")), line.getString("message")));
        }
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Slowest classes:");
        classNanos.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(CLASS_LIMIT)
                .forEach(type ->
                        lines.add(String.format(Locale.ROOT, "%7.1f s  %s", type.getValue() / 1e9, type.getKey())));
        if (!skips.isEmpty()) {
            lines.add("Skipped tests:");
            lines.addAll(skips);
        }
        lines.add("Retried or failed tests:" + (failures.isEmpty() ? " none" : ""));
        failures.forEach(failure -> lines.add(failure.line()));
        return lines;
    }

    void check() {
        List<String> faults = failures.stream()
                .filter(failure -> failure.kind() == FailureKind.FAULT)
                .map(Failure::test)
                .distinct()
                .toList();
        if (!faults.isEmpty()) {
            throw new IllegalStateException("failed at least once: " + String.join(", ", faults)
                    + " (expected: no failure but a taken port or a slow start; see target/failsafe-reports)");
        }
    }
}
