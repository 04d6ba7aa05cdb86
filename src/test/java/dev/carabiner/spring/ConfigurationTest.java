package dev.carabiner.spring;

import static dev.carabiner.spring.Contexts.WITHOUT_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.carabiner.BlockingLocks;
import dev.carabiner.TestAuthority;
import dev.carabiner.Warnings;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.client.ClientState;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@Tag("slow")
final class ConfigurationTest {
    /** No member listens there. The client starts all the same. */
    private static final String MEMBER =
            "http://127.0.0.1:" + TestCluster.freePorts(1).remove();

    private static final ApplicationContextRunner WITH_CLIENT =
            WITHOUT_CLIENT.withPropertyValues("carabiner.client.members=" + MEMBER);

    private final Warnings warnings = Warnings.open();

    @AfterEach
    void stopRecording() {
        warnings.close();
    }

    private static BlockingClient ownClient() {
        return BlockingClient.connectUntilClosed(ClientOptions.of(MEMBER));
    }

    @Test
    void locks_areThoseOfTheClient_unlessTheApplicationHasItsOwn() {
        BlockingLocks own = Contexts.mockLocks();
        WITH_CLIENT.run(context -> assertThat(context)
                .getBean(BlockingLocks.class)
                .isSameAs(context.getBean(BlockingClient.class).locks()));
        WITH_CLIENT
                .withBean(BlockingLocks.class, () -> own)
                .run(context -> assertThat(context).getBean(BlockingLocks.class).isSameAs(own));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void client_closesAfterASchedulerThatWaitsForItsJob(boolean lazy) {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(60);
        CompletableFuture<ClientState> atTheEndOfTheJob = new CompletableFuture<>();

        WITH_CLIENT
                .withBean("jobs", ThreadPoolTaskScheduler.class, () -> scheduler, bean -> bean.setLazyInit(lazy))
                .withBean("first", Object.class, Object::new, bean -> bean.setDependsOn("jobs"))
                .run(context -> {
                    BlockingClient client = context.getBean(BlockingClient.class);
                    scheduler.execute(() -> {
                        while (!scheduler.getScheduledExecutor().isShutdown()) {
                            LockSupport.parkNanos(10_000_000);
                        }
                        atTheEndOfTheJob.complete(client.state());
                    });
                });

        assertThat(atTheEndOfTheJob).isCompletedWithValueMatching(state -> state != ClientState.CLOSED);
    }

    @Test
    void ownClient_thatDependsOnAnExecutor_makesNoCycle() {
        WITH_CLIENT
                .withBean("jobs", ThreadPoolTaskExecutor.class)
                .withBean(BlockingClient.class, ConfigurationTest::ownClient, bean -> bean.setDependsOn("jobs"))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void ownClient_thatIsLazy_staysSo() {
        WITHOUT_CLIENT
                .withBean("own", BlockingClient.class, ConfigurationTest::ownClient, bean -> bean.setLazyInit(true))
                .run(context -> assertThat(context.getBeanFactory().containsSingleton("own"))
                        .isFalse());
    }

    @Test
    void client_neverGivesUpItsCredential() throws Exception {
        HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext("/", request -> request.sendResponseHeaders(401, -1));
        member.start();
        try {
            WITH_CLIENT
                    .withPropertyValues("carabiner.client.members=http://127.0.0.1:"
                            + member.getAddress().getPort())
                    .run(context -> TestCluster.awaitUntil(
                            "a refusal in the log",
                            () -> !warnings.with("401; the client keeps trying").isEmpty()));
        } finally {
            member.stop(0);
        }
        assertThat(warnings.with("for a minute")).isEmpty();
    }

    @Test
    void unknownProperty_withoutMembers_warnsWithoutItsValue() {
        WITHOUT_CLIENT
                .withPropertyValues("carabiner.client.member=secret", "carabiner.client.inFlight=50")
                .run(context -> assertThat(context).doesNotHaveBean(BlockingClient.class));

        assertThat(warnings.with("unknown"))
                .singleElement()
                .asString()
                .contains("carabiner.client.member: unknown")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=URL,", "=URL,,URL", "=URL\r\nURL", "[0]=URL"})
    void members_asPeopleWriteThem_work(String form) {
        WITHOUT_CLIENT
                .withPropertyValues("carabiner.client.members" + form.replace("URL", MEMBER))
                .run(context -> assertThat(context).hasSingleBean(BlockingClient.class));

        assertThat(warnings.with("unknown")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cacert, own.key, cacert", "cert, own.pem, key", "key, own.key, cert", "in-flight, 1, in-flight"})
    void unusableProperty_isRefusedByName(String name, String value, String refused, @TempDir Path folder)
            throws IOException {
        TestAuthority.Leaf own = TestAuthority.named("ca").leaf("client");
        Files.writeString(folder.resolve("own.pem"), own.certificate());
        Files.writeString(folder.resolve("own.key"), own.key());
        String given = value.startsWith("own.") ? folder.resolve(value).toString() : value;

        WITH_CLIENT
                .withPropertyValues("carabiner.client." + name + "=" + given)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("carabiner.client." + refused + ": "));
    }

    @Test
    void credentialFile_thatIsMissingOrBesideACredential_failsTheStart(@TempDir Path folder) {
        Path absent = folder.resolve("absent");
        var withFile = WITH_CLIENT.withPropertyValues("carabiner.client.credential-file=file:" + absent);

        withFile.run(context -> assertThat(context)
                .getFailure()
                .hasMessageContaining("carabiner.client.credential-file: " + absent + " (expected: "));
        withFile.withPropertyValues("carabiner.client.credential=s3cret")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("(not shown) (expected: none with carabiner.client.credential-file)")
                        .hasMessageNotContaining("s3cret"));
    }

    @Test
    void health_followsTheDefaultOfAllIndicators() {
        var off = WITH_CLIENT.withPropertyValues("management.health.defaults.enabled=false");

        off.run(context -> assertThat(context).doesNotHaveBean("carabinerHealthIndicator"));
        off.withPropertyValues("management.health.carabiner.enabled=true")
                .run(context -> assertThat(context).hasBean("carabinerHealthIndicator"));
    }
}
