package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.bench.ThreadUsage.Time;
import dev.carabiner.bench.report.ThreadKind;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ThreadUsageTest {
    @Test
    void parse_aNameWithSpacesAndParentheses_addsUserAndSystemTime() {
        assertThat(Time.parse("12 (C2 Compiler (x) S 1 1 1 0 -1 4194368 90 0 0 0 31 4 0 0 20 0 48 0\n"))
                .isEqualTo(new Time(ThreadKind.COMPILERS, 350_000));
    }

    @Test
    void microsSince_addsTheThreadsOfAKind_alsoNewOnes() {
        ThreadUsage before = new ThreadUsage(
                Map.of(Path.of("1"), new Time(ThreadKind.EVENT_LOOPS, 10), Path.of("2"), new Time(ThreadKind.OTHER, 5)),
                Map.of());
        ThreadUsage after = new ThreadUsage(
                Map.of(
                        Path.of("1"),
                        new Time(ThreadKind.EVENT_LOOPS, 30),
                        Path.of("3"),
                        new Time(ThreadKind.EVENT_LOOPS, 7)),
                Map.of());

        assertThat(after.microsSince(before)).isEqualTo(Map.of(ThreadKind.EVENT_LOOPS, 27L));
    }

    @Test
    void bytesSince_groupsThreadsByTheirFullNames() {
        ThreadUsage before = ThreadUsage.of(ProcessHandle.current(), JsonObject.of("vert.x-eventloop-thread-0", 100));
        ThreadUsage after = ThreadUsage.of(
                ProcessHandle.current(),
                JsonObject.of(
                        "vert.x-eventloop-thread-0",
                        150,
                        "vert.x-eventloop-thread-1",
                        5,
                        "vert.x-acceptor-thread-0",
                        9));

        assertThat(after.bytesSince(before))
                .isEqualTo(Map.of(ThreadKind.EVENT_LOOPS, 55L, ThreadKind.COORDINATION, 9L));
    }
}
