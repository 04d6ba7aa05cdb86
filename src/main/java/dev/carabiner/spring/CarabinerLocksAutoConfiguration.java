package dev.carabiner.spring;

import dev.carabiner.BlockingLocks;
import dev.carabiner.client.BlockingClient;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Makes {@link WithLock} work with any client. It has no condition, so that no annotation is ever ignored. */
@AutoConfiguration(after = CarabinerAutoConfiguration.class)
public final class CarabinerLocksAutoConfiguration {
    CarabinerLocksAutoConfiguration() {}

    /** Lazy, because the application's own client may be. */
    @Bean
    @Lazy
    @ConditionalOnSingleCandidate(BlockingClient.class)
    @ConditionalOnMissingBean
    BlockingLocks carabinerBlockingLocks(BlockingClient client) {
        return ClientLocks.of(client);
    }

    @Bean
    @Lazy(false)
    static ClosingOrder carabinerClosingOrder(ConfigurableApplicationContext context) {
        return new ClosingOrder(context);
    }

    /** Warns before a bean can fail for lack of the client, because {@code members} may be the mistyped one. */
    @Bean
    static BeanFactoryPostProcessor carabinerPropertyCheck(Environment environment) {
        return beans -> ClientProperties.warnOfUnknown(environment);
    }

    @Bean
    static WithLockCheck carabinerWithLockCheck(ConfigurableListableBeanFactory beans, Environment environment) {
        return new WithLockCheck(beans, new Placeholders(beans, environment));
    }

    @Bean
    static WithLockAdvice carabinerWithLockAdvice(WithLockCheck check, Environment environment) {
        return new WithLockAdvice(
                new LockInterceptor(check::locks, check.placeholders(), new CallerCheck(environment)),
                check.proxies(),
                environment);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = CommitGuard.NEEDED_CLASS)
    static final class Transactions {
        @Bean
        static CommitGuard carabinerCommitGuard() {
            return new CommitGuard();
        }
    }
}
