package dev.carabiner.spring;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientHealth;
import dev.carabiner.internal.holder.blocking.HolderBlockingLocks;
import dev.carabiner.micrometer.LockMetrics;
import dev.carabiner.shedlock.CarabinerLockProvider;
import java.util.Objects;
import net.javacrumbs.shedlock.core.LockProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Adapts the {@link BlockingClient} to the libraries that the application has, if {@code carabiner.client.members} is set. */
@AutoConfiguration(after = CarabinerAutoConfiguration.class)
@Conditional(MembersAreSet.class)
@ConditionalOnSingleCandidate(BlockingClient.class)
public final class CarabinerAdaptersAutoConfiguration {
    CarabinerAdaptersAutoConfiguration() {}

    /** Its stages complete on threads of the client. It closes with the blocking client, for which Spring waits. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    AsyncClient carabinerAsyncClient(BlockingClient client) {
        return client.async(Runnable::run);
    }

    private static ClientHealth healthOf(BlockingClient client) {
        return Objects.requireNonNullElse(
                client.checkHealth(), new ClientHealth(ClientHealth.Status.UNKNOWN, "the client is a mock"));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockProvider.class)
    static final class ShedLock {
        @Bean
        @ConditionalOnMissingBean
        LockProvider carabinerLockProvider(BlockingClient client) {
            return new CarabinerLockProvider(ClientLocks.of(client));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static final class Metrics {
        /** A mock has nothing to measure. */
        @Bean
        @ConditionalOnMissingBean
        @Nullable
        LockMetrics carabinerLockMetrics(BlockingClient client) {
            return client.locks() instanceof HolderBlockingLocks locks ? new LockMetrics(locks) : null;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @Conditional(HealthIsEnabled.class)
    static final class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = {"carabinerHealthIndicator", "carabinerHealthContributor"})
        org.springframework.boot.actuate.health.HealthIndicator carabinerHealthIndicator(BlockingClient client) {
            return () -> {
                ClientHealth health = healthOf(client);
                return org.springframework.boot.actuate.health.Health.status(
                                health.status().name())
                        .withDetail("reason", health.reason())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    @Conditional(HealthIsEnabled.class)
    static final class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = {"carabinerHealthIndicator", "carabinerHealthContributor"})
        org.springframework.boot.health.contributor.HealthIndicator carabinerHealthIndicator(BlockingClient client) {
            return () -> {
                ClientHealth health = healthOf(client);
                return org.springframework.boot.health.contributor.Health.status(
                                health.status().name())
                        .withDetail("reason", health.reason())
                        .build();
            };
        }
    }
}
