package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.InitCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application of the page "ShedLock and WebFlux" with both jars on both lines of Spring Boot, against a cluster from {@code init}. */
@Tag("alone")
final class SpringAutoConfigurationIT {
    private static final Pattern WORKS = Pattern.compile("stock: granted to this thread true");
    private static final Predicate<String> OURS =
            Pattern.compile("/(dev/carabiner|io/vertx|io/netty)/").asPredicate();

    @TempDir
    private Path folder;

    private final List<ConsumerProcess> applications = new ArrayList<>();

    @AfterEach
    void stop() {
        applications.forEach(ConsumerProcess::close);
    }

    @Test
    void application_withThreeProperties_takesLocks_andIsDownOnlyWithoutAQuorum() throws Exception {
        try (InitCluster cluster = new InitCluster(folder, Map.of())) {
            cluster.start(0, 1, 2);
            List<Integer> ports = new ArrayList<>();
            for (List<String> jars : List.of(
                    ConsumerProcess.libraries("client"),
                    ConsumerProcess.libraries("spring").stream().filter(OURS).toList())) {
                for (String boot : List.of("spring-3", "spring")) {
                    start(cluster, jars, boot).close();
                }
                for (String boot : List.of("actuator-3", "actuator-4")) {
                    ports.add(Integer.valueOf(start(cluster, jars, boot)
                            .await(Pattern.compile("Tomcat started on port (\\d+)"))
                            .group(1)));
                }
            }
            for (int port : ports) {
                assertEndpoints(port, cluster.token());
            }

            cluster.member(1).close();
            cluster.member(2).close();
            for (int port : ports) {
                new WebPage(port, "/actuator/health").await("^503.*no quorum");
                assertThat(new WebPage(port, "/actuator/health/readiness").read())
                        .startsWith("200");
            }
            cluster.start(1);
            ports.forEach(port -> new WebPage(port, "/actuator/health").await("^200"));
            for (ConsumerProcess application : applications) {
                assertThat(application.text())
                        .contains("carabiner.client.token: unknown")
                        .doesNotContain(cluster.token());
            }
        }
    }

    private static void assertEndpoints(int port, String token) {
        new WebPage(port, "/actuator/health/carabiner").await("UP");
        for (String endpoint : List.of("health", "env", "configprops", "metrics")) {
            assertThat(new WebPage(port, "/actuator/" + endpoint).read())
                    .startsWith("200")
                    .contains("carabiner")
                    .doesNotContain(token, "Cannot serialize");
        }
        assertThat(new WebPage(port, "/actuator/beans").read())
                .contains("carabinerLockProvider")
                .doesNotContain("carabinerAsyncClient");
    }

    private ConsumerProcess start(InitCluster cluster, List<String> jars, String boot) throws IOException {
        ConsumerProcess application = ConsumerProcess.start(
                folder,
                "spring",
                Stream.concat(ConsumerProcess.libraries(boot).stream().filter(OURS.negate()), jars.stream())
                        .toList(),
                "app.Application",
                "--carabiner.client.members=" + cluster.urls(),
                "--carabiner.client.credential=" + cluster.token(),
                "--carabiner.client.cacert=" + cluster.ca(),
                "--carabiner.client.token=" + cluster.token(),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoint.health.show-details=always",
                "--management.endpoint.health.probes.enabled=true");
        applications.add(application);
        application.await(WORKS);
        return application;
    }
}
