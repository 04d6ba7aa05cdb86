package dev.carabiner.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.config.SettingSurface;
import dev.carabiner.internal.cli.CommandSurface;
import dev.carabiner.internal.gateway.http.ProtocolSurface;
import dev.carabiner.internal.observe.MetricSurface;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fails if anything that a release offered is gone or has changed. Additions pass, except to the
 * components of a record, the constants of an enum and the subtypes of a sealed type.
 *
 * <p>Each release has a file in {@code src/test/resources/dev/carabiner/released}, which is never
 * edited. To add a release, copy {@code target/surface.txt} there as {@code COMMIT.txt}.
 */
@Tag("heavy")
class ReleasedSurfaceTest {
    private static final Path RELEASES = Path.of("src/test/resources/dev/carabiner/released");
    private static final Path CURRENT = Path.of("target/surface.txt");

    @BeforeAll
    static void writeCurrentSurface() throws IOException, ReflectiveOperationException {
        Surface surface = new Surface();
        JavaSurface.addTo(surface);
        CommandSurface.addTo(surface);
        SettingSurface.addTo(surface);
        ProtocolSurface.addTo(surface);
        MetricSurface.addTo(surface);
        SourceSurface.addTo(surface);
        Files.write(CURRENT, surface.lines());
    }

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(RELEASES)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void release_isStillOffered(Path release) throws IOException {
        assertThat(read(CURRENT).breaksSince(read(release)))
                .as("changes that break programs for %s; keep the old form, and deprecate it", release.getFileName())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java dev.carabiner.Semaphore
            java dev.carabiner.Lease.token(): long
            command lock-info
            flag lock --no-wait
            parameter drain 0
            exit LOST
            variable CARABINER_TOKEN
            setting locks.memory
            route POST /v1/locks/{lock}/check
            route /v1/ws
            operation lock.cancel
            argument GET /v1/locks query prefix
            argument lock.acquire .args.holder
            field lock.get.answer .result.holders[].remaining
            field lock.lost .data.reason
            field ring --what-if --json .flows[].share
            address of ring events
            socket subprotocol
            scope ring:read
            error stale
            metric carabiner_leases
            script connect
            script Lease.held
            """)
    void entry_removed_isReported(String name) throws IOException {
        Surface changed = read(CURRENT);
        changed.remove(name);

        assertThat(breaks(changed)).contains(name + ": gone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java dev.carabiner.ShardHandler                | extensible                   | sealed
            java dev.carabiner.Lease                       | is AutoCloseable             | is Runnable
            java dev.carabiner.config.Port.MAX: static int | = 65535                      | = 65534
            command lock                                   | exit 127                     | exit 126
            flag node --join                               | arity 1..*                   | arity 1
            flag lock --ttl                                | default 30s                  | default 10s
            parameter settings 0                           | arity 0..1                   | arity 1
            exit LOST                                      | = 75                         | = 76
            setting http.port                              | variable CARABINER_HTTP_PORT | variable CARABINER_PORT
            setting locks.shards                           | default 32                   | default 16
            setting locks.wait.max                         | takes 5s                     | takes 5
            route GET /v1/ring                             | status 304                   | status 204
            argument lock.acquire .args.mode               | value shared                 | value read
            field lock.acquire.answer .result.token        | integer                      | string
            field lock.acquire.answer .result.waited       | always                       | optional
            address of requests                            | = carabiner                  | = locks
            error held                                     | status 409                   | status 423
            metric carabiner_requests_total                | label gateway                | label door
            metric carabiner_raft_state                    | state=whole                  | state=healthy
            metric carabiner_leases                        | gauge                        | counter
            script Client                                  | exported                     | hidden
            """)
    void trait_changed_isReported(String name, String before, String after) throws IOException {
        Surface changed = read(CURRENT);
        changed.remove(name, before);
        changed.add(name, after);

        assertThat(breaks(changed)).contains(name + ": lost '" + before + "'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java dev.carabiner.ShardHandler        | requires paused(int): void
            java dev.carabiner.Lease.close(): void | requires catching Exception
            command drain                          | requires --reason
            route GET /v1/locks                    | requires query prefix
            route GET /v1/locks                    | requires scope admin
            argument lock.acquire .args            | requires holder
            argument lock.list .args.count         | requires maximum 999
            argument lock.list .args.count         | requires minimum 2
            script LockOptions                     | requires ttl
            """)
    void obligation_added_isReported(String name, String obligation) throws IOException {
        Surface changed = read(CURRENT);
        changed.add(name, obligation);

        assertThat(breaks(changed)).contains(name + ": now " + obligation);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java dev.carabiner.config.JoinAddress  | components (host, port)
            java dev.carabiner.LockOptions.Mode    | constants (EXCLUSIVE, SHARED, PERMIT)
            java dev.carabiner.ring.ProposedChange | permits (Add, Remove)
            """)
    void closedList_extended_isReported(String name, String list) throws IOException {
        Surface changed = read(CURRENT);
        changed.remove(name, list);
        changed.add(name, list.replace(")", ", added)"));

        assertThat(changed.breaksSince(read(CURRENT))).containsExactly(name + ": lost '" + list + "'");
    }

    @Test
    void springProperty_removedOrChanged_isReported() throws IOException {
        Surface changed = read(CURRENT);
        changed.remove("spring carabiner.client.members");
        changed.remove("spring carabiner.client.cacert", "takes java.lang.String");
        changed.remove("spring management.health.carabiner.enabled", "default true");

        assertThat(changed.breaksSince(read(CURRENT)))
                .containsExactly(
                        "spring carabiner.client.cacert: lost 'takes java.lang.String'",
                        "spring carabiner.client.members: gone",
                        "spring management.health.carabiner.enabled: lost 'default true'");
    }

    @Test
    void additionsAndRelaxedObligations_pass() throws IOException {
        Surface changed = read(CURRENT);
        changed.add("command backup", "requires --file");
        changed.add("setting ring.hash", "takes sha1");
        changed.remove("command break", "requires --reason");
        changed.remove("argument lock.list .args.count", "requires maximum 1000");
        changed.add("argument lock.list .args.count", "requires maximum 1000000", "requires minimum 0");

        assertThat(breaks(changed)).isEqualTo(breaks(read(CURRENT)));
    }

    private static List<String> breaks(Surface surface) throws IOException {
        return surface.breaksSince(read(RELEASES.resolve("49e6137.txt")));
    }

    private static Surface read(Path file) throws IOException {
        return Surface.parse(Files.readAllLines(file));
    }
}
