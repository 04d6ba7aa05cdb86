package dev.carabiner.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

final class RunReportTest {
    @TempDir
    private Path run;

    /** Fails once, where it is told to. Maven does not run nested classes by themselves. */
    static final class Flaky {
        private static final Map<String, Throwable> NEXT = new HashMap<>();

        @BeforeAll
        static void before() throws Throwable {
            reach("before");
        }

        @Test
        void test() throws Throwable {
            reach("test");
        }

        @AfterAll
        static void after() throws Throwable {
            reach("after");
        }

        private static void reach(String place) throws Throwable {
            Throwable failure = NEXT.remove(place);
            if (failure != null) {
                throw failure;
            }
        }
    }

    static Stream<Throwable> faults() {
        AssertionError beforeCleanUp = new AssertionError("two holders");
        beforeCleanUp.addSuppressed(new BindException());
        return Stream.of(
                beforeCleanUp,
                new AssertionError("another exception was expected", new BindException()),
                new IllegalStateException(new TimeoutException()),
                new IllegalStateException("BindException: Address already in use\n\uD800"),
                new NullPointerException());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("faults")
    void check_afterAFaultAndARetryThatPasses_fails(Throwable fault) throws IOException {
        assertThatThrownBy(retried("test", fault)::check)
                .hasMessageStartingWith("failed at least once: Flaky#test() (");
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void check_afterAFaultOutsideTheTestsOfAClass_fails(String place) throws IOException {
        assertThatThrownBy(retried(place, new AssertionError())::check)
                .hasMessageStartingWith("failed at least once: Flaky (");
    }

    @Test
    void check_afterATakenPort_passesAndListsTheTest() throws IOException {
        RunReport report = retried("test", new IllegalStateException("port: 80", new BindException()));

        assertThatCode(report::check).doesNotThrowAnyException();
        assertThat(report.lines()).endsWith("  Flaky#test(), a taken port: java.lang.IllegalStateException: port: 80");
    }

    @Test
    void check_afterASlowStart_passesAndListsTheClass() throws IOException {
        RunReport report = retried("before", new StartTimeout("not\nready"));

        assertThatCode(report::check).doesNotThrowAnyException();
        assertThat(report.lines()).endsWith("  Flaky, a slow start: dev.carabiner.build.StartTimeout: not ready");
        assertThat(report.lines().get(1)).endsWith(" s  Flaky");
    }

    @ParameterizedTest
    @CsvSource({"before, Flaky", "test, Flaky#test()"})
    void check_afterASkip_passesAndListsTheReason(String place, String name) throws IOException {
        RunReport report = retried(place, new TestAbortedException("Assumption failed: needs curl"));

        assertThatCode(report::check).doesNotThrowAnyException();
        assertThat(report.lines()).containsSequence("Skipped tests:", "  " + name + ": needs curl");
    }

    @Test
    void bound_ofAStart_excusesOnlyItsOwnTimeout() {
        assertThatThrownBy(() -> StartTimeout.bound(Promise.promise().future(), Duration.ZERO))
                .isInstanceOf(StartTimeout.class);
        assertThat(StartTimeout.bound(Future.failedFuture(new TimeoutException()), Duration.ZERO)
                        .cause())
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void lines_ofSeveralProcesses_nameTheTenSlowestClasses() throws IOException {
        String line = "{\"class\": \"C%d\", \"nanos\": %d000000000}";
        Files.write(
                run.resolve("1"),
                IntStream.rangeClosed(1, 12).mapToObj(i -> line.formatted(i, i)).toList());
        Files.writeString(run.resolve("2"), line.formatted(1, 20));

        assertThat(new RunReport(run).lines())
                .hasSize(12)
                .startsWith("Slowest classes:", "   21.0 s  C1", "   12.0 s  C12")
                .endsWith("    4.0 s  C4", "Retried or failed tests: none");
    }

    @Test
    void recorder_isFoundByJUnit() {
        assertThat(ServiceLoader.load(TestExecutionListener.class)).hasAtLeastOneElementOfType(RunRecorder.class);
    }

    private RunReport retried(String place, Throwable failure) throws IOException {
        Flaky.NEXT.put(place, failure);
        LauncherConfig apart = LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .addTestExecutionListeners(new RunRecorder(run))
                .build();
        for (int attempt = 0; attempt < 2; attempt++) {
            LauncherFactory.create(apart)
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(Flaky.class))
                            .build());
        }
        return new RunReport(run);
    }
}
