package app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.carabiner.BlockingLocks;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.spring.CarabinerAdaptersAutoConfiguration;
import dev.carabiner.spring.CarabinerAutoConfiguration;
import dev.carabiner.spring.CarabinerLocksAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.util.ReflectionTestUtils;

class MockedClientTest {
    @Test
    void mockedClient_breaksNoContext_andCanBeStubbedAfterItsStart() {
        BlockingClient client = mock();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        CarabinerAutoConfiguration.class,
                        CarabinerAdaptersAutoConfiguration.class,
                        CarabinerLocksAutoConfiguration.class))
                .withBean(BlockingClient.class, () -> client)
                .run(context -> {
                    BlockingLocks locks = context.getBean(BlockingLocks.class);
                    assertThatThrownBy(() -> locks.tryAcquire("a")).hasMessageStartingWith("BlockingClient.locks(): null");
                    Object health = ReflectionTestUtils.invokeMethod(context.getBean("carabinerHealthIndicator"), "health");
                    assertThat(health).asString().startsWith("UNKNOWN");

                    BlockingLocks stub = mock();
                    when(client.locks()).thenReturn(stub);

                    assertThat(locks.tryAcquire("a")).isEmpty();
                });
    }
}
