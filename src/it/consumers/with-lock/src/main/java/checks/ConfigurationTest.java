package checks;

import static checks.Contexts.WITHOUT_CLIENT;
import static checks.Contexts.WITH_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpServer;
import dev.carabiner.BlockingLocks;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientState;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

@ExtendWith(OutputCaptureExtension.class)
class ConfigurationTest {
    @Test
    void mockedClient_breaksNoContext_andCanBeStubbedAfterItsStart() {
        BlockingClient client = mock();
        WITH_CLIENT.withBean(BlockingClient.class, () -> client).run(context -> {
            BlockingLocks locks = context.getBean(BlockingLocks.class);
            assertThatThrownBy(() -> locks.tryAcquire("a")).hasMessageStartingWith("BlockingClient.locks(): null");
            Object health = ReflectionTestUtils.invokeMethod(context.getBean("carabinerHealthIndicator"), "health");
            assertThat(health).asString().startsWith("UNKNOWN");

            BlockingLocks stub = mock();
            when(client.locks()).thenReturn(stub);

            assertThat(locks.tryAcquire("a")).isEmpty();
        });
    }

    @Test
    void locks_areThoseOfTheClient_unlessTheApplicationHasItsOwn() {
        BlockingLocks own = mock();
        WITH_CLIENT.run(context -> assertThat(context).getBean(BlockingLocks.class)
                .isSameAs(context.getBean(BlockingClient.class).locks()));
        WITH_CLIENT.withBean(BlockingLocks.class, () -> own)
                .run(context -> assertThat(context).getBean(BlockingLocks.class).isSameAs(own));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void client_closesAfterASchedulerThatWaitsForItsJob(boolean lazy) {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(60);
        CompletableFuture<ClientState> atTheEndOfTheJob = new CompletableFuture<>();

        WITH_CLIENT.withBean("jobs", ThreadPoolTaskScheduler.class, () -> scheduler, bean -> bean.setLazyInit(lazy))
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
        WITH_CLIENT.withBean("jobs", ThreadPoolTaskExecutor.class)
                .withBean(BlockingClient.class, () -> mock(BlockingClient.class), bean -> bean.setDependsOn("jobs"))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void ownClient_thatIsLazy_staysSo() {
        WITHOUT_CLIENT.withBean("own", BlockingClient.class, () -> mock(BlockingClient.class), bean -> bean.setLazyInit(true))
                .run(context -> assertThat(context.getBeanFactory().containsSingleton("own")).isFalse());
    }

    @Test
    void client_neverGivesUpItsCredential(CapturedOutput output) throws Exception {
        HttpServer member = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        member.createContext("/", request -> request.sendResponseHeaders(401, -1));
        member.start();
        try {
            WITH_CLIENT.withPropertyValues("carabiner.client.members=http://127.0.0.1:" + member.getAddress().getPort())
                    .run(context -> Awaitility.await().atMost(Duration.ofMinutes(1))
                            .until(() -> output.getAll().contains("401; the client keeps trying")));
        } finally {
            member.stop(0);
        }
        assertThat(output).doesNotContain("for a minute");
    }

    @Test
    void unknownProperty_withoutMembers_warnsWithoutItsValue(CapturedOutput output) {
        WITHOUT_CLIENT.withPropertyValues("carabiner.client.member=secret", "carabiner.client.inFlight=50")
                .run(context -> assertThat(context).doesNotHaveBean(BlockingClient.class));

        assertThat(output).containsOnlyOnce("unknown").contains("carabiner.client.member: unknown").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=URL,", "=URL,,URL", "=URL\r\nURL", "[0]=URL"})
    void members_asPeopleWriteThem_work(String form, CapturedOutput output) {
        WITH_CLIENT.withPropertyValues("carabiner.client.members" + form.replace("URL", System.getProperty("test.node")))
                .run(context -> assertThat(context).hasSingleBean(BlockingClient.class));

        assertThat(output).doesNotContain("unknown");
    }

    @ParameterizedTest
    @CsvSource({"cacert, own.key, cacert", "cert, own.pem, key", "key, own.key, cert", "in-flight, 1, in-flight"})
    void unusableProperty_isRefusedByName(String name, String value, String refused) {
        String given = value.startsWith("own.") ? Path.of(System.getProperty("test.files"), value).toString() : value;

        WITH_CLIENT.withPropertyValues("carabiner.client." + name + "=" + given)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("carabiner.client." + refused + ": "));
    }

    @Test
    void health_followsTheDefaultOfAllIndicators() {
        var off = WITH_CLIENT.withPropertyValues("management.health.defaults.enabled=false");

        off.run(context -> assertThat(context).doesNotHaveBean("carabinerHealthIndicator"));
        off.withPropertyValues("management.health.carabiner.enabled=true")
                .run(context -> assertThat(context).hasBean("carabinerHealthIndicator"));
    }
}
