package dev.carabiner.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What processes have used of the machine since they began.
 *
 * @param cpu the processor time of all their threads, also of those that have ended
 * @param switches how often the kernel has switched away from each thread that still runs, by the
 *     thread's directory in {@code /proc}
 * @param writtenBytes to sockets, pipes and files; empty if the kernel does not count them
 * @param residentBytes the memory that they have now
 */
record Usage(Duration cpu, Map<Path, Long> switches, Optional<Long> writtenBytes, long residentBytes) {
    private static final Pattern SWITCHES = Pattern.compile("(?m)^(?:non)?voluntary_ctxt_switches:\\s*(\\d+)");
    private static final Pattern WRITTEN = Pattern.compile("(?m)^wchar:\\s*(\\d+)");
    private static final Pattern RESIDENT_KIB = Pattern.compile("(?m)^VmRSS:\\s*(\\d+)");

    record Difference(Duration cpu, long switches, Optional<Long> writtenBytes) {}

    /** Returns nothing if the system does not tell, as without {@code /proc}. */
    static Optional<Usage> of(List<ProcessHandle> processes) {
        Duration cpu = Duration.ZERO;
        Map<Path, Long> switches = new HashMap<>();
        for (ProcessHandle process : processes) {
            Optional<Duration> own = process.info().totalCpuDuration();
            List<Path> threads = ProcFiles.threads(process);
            if (own.isEmpty() || threads.isEmpty()) {
                return Optional.empty();
            }
            cpu = cpu.plus(own.get());
            for (Path thread : threads) {
                switchesIn(ProcFiles.text(thread.resolve("status"))).ifPresent(count -> switches.put(thread, count));
            }
        }
        Optional<Long> resident = sum(RESIDENT_KIB, texts(processes, "status"));
        return switches.isEmpty() || resident.isEmpty()
                ? Optional.empty()
                : Optional.of(new Usage(
                        cpu, Map.copyOf(switches), sum(WRITTEN, texts(processes, "io")), resident.get() * 1_024));
    }

    /** Adds the switches that the thread wanted to those that were forced on it. */
    static Optional<Long> switchesIn(String status) {
        return sum(SWITCHES, status);
    }

    /** Leaves out the last switches of threads that have ended meanwhile. */
    Difference since(Usage before) {
        long switched = switches.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.switches.getOrDefault(thread.getKey(), 0L))
                .sum();
        return new Difference(
                cpu.minus(before.cpu),
                switched,
                writtenBytes.flatMap(now -> before.writtenBytes.map(then -> now - then)));
    }

    private static Optional<Long> sum(Pattern lines, String text) {
        return lines.matcher(text)
                .results()
                .map(line -> Long.valueOf(line.group(1)))
                .reduce(Long::sum);
    }

    private static String texts(List<ProcessHandle> processes, String name) {
        return processes.stream()
                .map(process -> ProcFiles.text(ProcFiles.file(process, name)))
                .collect(Collectors.joining());
    }
}
