package dev.carabiner.bench;

import dev.carabiner.bench.report.ThreadKind;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processor time and the allocation of the threads of one process since they began.
 *
 * @param times by the thread's directory in {@code /proc}. The kernel is asked, because a JVM does
 *     not report its compilers and collectors
 * @param allocated in bytes
 */
record ThreadUsage(Map<Path, Time> times, Map<ThreadKind, Long> allocated) {
    /** Linux reports times in hundredths of a second on all common platforms. */
    private static final long MICROS_PER_TICK = 10_000;

    /** The place of {@code utime} among the fields after the name. {@code stime} follows it. */
    private static final int USER_TIME_FIELD = 11;

    record Time(ThreadKind kind, long micros) {
        /** Parses the file {@code stat} of a thread. Its name may contain spaces and parentheses. */
        static Time parse(String stat) {
            int nameEnd = stat.lastIndexOf(')');
            String[] fields = stat.substring(nameEnd + 2).split(" ", -1);
            long ticks = Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[USER_TIME_FIELD + 1]);
            return new Time(ThreadKind.of(stat.substring(stat.indexOf('(') + 1, nameEnd)), ticks * MICROS_PER_TICK);
        }
    }

    /**
     * Reads the times of a process and of the servers that it has started.
     *
     * @param bytesByName what each thread has allocated
     */
    static ThreadUsage of(ProcessHandle process, JsonObject bytesByName) {
        Map<Path, Time> times = new HashMap<>();
        Stream.concat(Stream.of(process), process.descendants())
                .flatMap(each -> ProcFiles.threads(each).stream())
                .forEach(thread -> {
                    String stat = ProcFiles.text(thread.resolve("stat"));
                    if (!stat.isEmpty()) {
                        times.put(thread, Time.parse(stat));
                    }
                });
        Map<ThreadKind, Long> allocated = new EnumMap<>(ThreadKind.class);
        for (String name : bytesByName.fieldNames()) {
            allocated.merge(ThreadKind.of(name), bytesByName.getLong(name), Long::sum);
        }
        return new ThreadUsage(times, allocated);
    }

    /** Leaves out the last work of threads that have ended meanwhile. */
    Map<ThreadKind, Long> microsSince(ThreadUsage before) {
        Map<ThreadKind, Long> micros = new EnumMap<>(ThreadKind.class);
        times.forEach((thread, now) -> micros.merge(
                now.kind(),
                now.micros()
                        - before.times
                                .getOrDefault(thread, new Time(now.kind(), 0))
                                .micros(),
                Long::sum));
        return micros;
    }

    Map<ThreadKind, Long> bytesSince(ThreadUsage before) {
        Map<ThreadKind, Long> bytes = new EnumMap<>(ThreadKind.class);
        allocated.forEach((kind, now) -> bytes.put(kind, now - before.allocated.getOrDefault(kind, 0L)));
        return bytes;
    }
}
