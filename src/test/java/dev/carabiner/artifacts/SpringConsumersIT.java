package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the application of the page "ShedLock and WebFlux", with the class paths that Spring Boot 4 and 3.5 give it. */
@ExtendWith(SharedMembers.class)
final class SpringConsumersIT {
    private static final Pattern ATTEMPT = Pattern.compile("tried from (\\d+) to (\\d+) and (runs|skips)");
    private static final long PERIOD_MILLIS = 2_000;
    private static final long AT_LEAST_MILLIS = 1_500;

    @TempDir
    Path logs;

    private record Attempt(ConsumerProcess application, long fromMillis, long toMillis, boolean runs) {
        long period() {
            return fromMillis / PERIOD_MILLIS;
        }

        /** A later attempt may rightly find the minimum hold over. */
        boolean isWithinTheHold() {
            return toMillis < period() * PERIOD_MILLIS + AT_LEAST_MILLIS;
        }
    }

    @Test
    void application_withTheClientJarOnBoot4AndTheMainJarOnBoot3_runsEachPeriodOnce(ThreeMembers members)
            throws IOException {
        String address = "--locks.members=" + String.join(",", members.urls());
        try (ConsumerProcess four = ConsumerProcess.start(logs, "spring", "spring", "app.Application", address);
                ConsumerProcess three =
                        ConsumerProcess.start(logs, "spring", "spring-3-netty", "app.Application", address)) {
            for (ConsumerProcess application : List.of(four, three)) {
                assertThat(application.await(Pattern.compile("stock: (.*)")).group(1))
                        .isEqualTo("granted to this thread true, to another false");
            }

            TestCluster.awaitUntil(
                    "three periods in which both applications tried in time, and the job ran",
                    () -> periods(four, three).stream()
                                    .filter(period -> period.stream()
                                                    .map(Attempt::application)
                                                    .distinct()
                                                    .count()
                                            == 2)
                                    .filter(period -> period.stream().anyMatch(Attempt::runs))
                                    .count()
                            >= 3);

            assertThat(periods(four, three))
                    .allSatisfy(period ->
                            assertThat(period).filteredOn(Attempt::runs).hasSizeLessThanOrEqualTo(1));
            for (ConsumerProcess application : List.of(four, three)) {
                assertThat(application.text()).doesNotContainPattern("and skips\\Rwrote the report");
            }
            assertThat(four.text() + three.text()).contains("wrote the report");
        }
    }

    private static Collection<List<Attempt>> periods(ConsumerProcess... applications) {
        return Stream.of(applications)
                .flatMap(application -> ATTEMPT.matcher(application.text())
                        .results()
                        .map(line -> new Attempt(
                                application,
                                Long.parseLong(line.group(1)),
                                Long.parseLong(line.group(2)),
                                line.group(3).equals("runs"))))
                .filter(Attempt::isWithinTheHold)
                .collect(Collectors.groupingBy(Attempt::period))
                .values();
    }

    @Test
    void clientAndMember_onBoot3_nameItsNettyAndTheProperty(ThreeMembers members) throws IOException {
        String line = "Netty: " + netty("spring-3") + " (expected: 4.2 or later; with Spring Boot 3, set the property"
                + " netty.version to " + netty("client") + ")";
        String address = "--locks.members=" + members.urls().get(0);
        try (ConsumerProcess client = ConsumerProcess.start(logs, "spring", "spring-3", "app.Application", address);
                ConsumerProcess member = ConsumerProcess.start(logs, "member", "spring-3", "app.Member")) {
            for (ConsumerProcess application : List.of(client, member)) {
                application.await(Pattern.compile(Pattern.quote("IllegalStateException: " + line)));
                assertThat(application.text()).doesNotContain("NoClassDefFoundError");
            }
        }
        assertThat(netty("spring-3-netty")).isEqualTo(netty("client"));
    }

    @Test
    void application_onTheFirstBoot4_startsWithoutACluster_andRunsWithOne(ThreeMembers members) throws IOException {
        String nobody = "--carabiner.client.members=ws://127.0.0.1:"
                + TestCluster.freePorts(1).remove();
        try (ConsumerProcess early = ConsumerProcess.start(logs, "spring", "spring-4-0", "app.Application", nobody);
                ConsumerProcess served = ConsumerProcess.start(
                        logs,
                        "spring",
                        "spring-4-0",
                        "app.Application",
                        nobody, // The application's own beans win.
                        "--locks.members=" + members.urls().get(0))) {
            early.await(Pattern.compile("Started Application"));
            early.await(Pattern.compile("was not taken: .*no member responded in time"));
            served.await(Pattern.compile("stock: granted to this thread true, to another false"));
        }
    }

    @Test
    void entries_withOurVertxOnTheFirstBoot4_nameItsNettyAndTheProperty(ThreeMembers members) throws IOException {
        List<String> jars = withOurVertx("spring-4-0");

        assertRefused(
                jars,
                members,
                "Netty: " + netty("spring-4-0") + " .expected: 4.2.16 or later.* netty.version to " + netty("client"));
    }

    @ParameterizedTest
    @CsvSource({"vertx-5-0, 5.0.5", "vertx-4-5, 4.5.21"})
    void entries_besideAnOldVertx_letItStart_andNameIt(String module, String version, ThreeMembers members)
            throws IOException {
        assertRefused(ConsumerProcess.libraries(module), members, "Vert.x: " + version + " .expected: 5.1 or 5.2");
    }

    /** The libraries of an application that does not declare a Vert.x. */
    private static List<String> withOurVertx(String module) {
        return Stream.concat(
                        ConsumerProcess.libraries("client").stream().filter(jar -> jar.contains("vertx-core")),
                        ConsumerProcess.libraries(module).stream().filter(jar -> !jar.contains("vertx-core")))
                .toList();
    }

    private void assertRefused(List<String> jars, ThreeMembers members, String line) throws IOException {
        try (ConsumerProcess entries = ConsumerProcess.start(
                logs, "client", jars, "app.Entries", members.urls().get(0))) {
            for (String entry : List.of("member", "blocking", "async", "client")) {
                entries.await(Pattern.compile(entry + ": .*IllegalStateException: " + line));
            }
        }
    }

    /** So a check in {@code CarabinerClient.connect} would never be reached. */
    @Test
    void vertxOfTheApplication_onBoot3_failsBeforeAClientIsMade(ThreeMembers members) throws IOException {
        try (ConsumerProcess job = ConsumerProcess.start(
                logs, "client", "spring-3", "app.Job", members.urls().get(0))) {
            job.await(Pattern.compile("NoClassDefFoundError: io/netty/"));
            job.await(Pattern.compile("at io.vertx.core.Vertx.vertx"));
        }
    }

    private static String netty(String module) {
        return ConsumerProcess.libraries(module).stream()
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches("netty-transport-\\d.*"))
                .map(jar -> jar.getFileName().toString().replaceAll("netty-transport-|\\.jar", ""))
                .findFirst()
                .orElseThrow();
    }
}
