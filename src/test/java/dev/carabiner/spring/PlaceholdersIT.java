package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.MutablePropertySources;

/** Placeholders whose values are not in the environment. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@Tag("core")
@ExtendWith(SharedMembers.class)
final class PlaceholdersIT {
    private final ApplicationContextRunner runner;

    PlaceholdersIT(ThreeMembers members) {
        runner = Contexts.with(members);
    }

    static class WithDefaults {
        @WithLock(value = "${prefix:default}/a", waitFor = "${wait:0s}")
        public String run() {
            return CurrentLease.get().lock();
        }
    }

    static class WithoutDefaults {
        @WithLock(value = "${prefix}/a", waitFor = "${wait}")
        public String run() {
            return CurrentLease.get().lock();
        }
    }

    private ApplicationContextRunner withConfigurer() {
        Properties properties = new Properties();
        properties.putAll(Map.of("prefix", "configured", "wait", "20ms"));
        PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
        configurer.setProperties(properties);
        return runner.withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer);
    }

    @Test
    void duration_comesFromTheConfigurer() {
        withConfigurer()
                .withPropertyValues("prefix=default")
                .withBean(WithDefaults.class)
                .run(context -> {
                    try (BlockingLease rival =
                            context.getBean(BlockingLocks.class).acquire("default/a")) {
                        assertFails("timeout", context.getBean(WithDefaults.class)::run);
                    }
                });
    }

    @Test
    void name_withoutADefault_comesFromTheConfigurer() {
        withConfigurer()
                .withBean(WithoutDefaults.class)
                .run(context ->
                        assertThat(context.getBean(WithoutDefaults.class).run()).isEqualTo("configured/a"));
    }

    @Test
    void name_whoseDefaultHidesTheConfigurer_failsTheStart() {
        withConfigurer()
                .withBean(WithDefaults.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("WithDefaults.run", "default/a", "configured/a", "keep default/a"));
    }

    @Test
    void environment_stillCounts_besideAConfigurerThatIgnoresIt() {
        PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
        configurer.setPropertySources(new MutablePropertySources());

        runner.withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
                .withPropertyValues("prefix=environment", "wait=1m")
                .withBean(WithoutDefaults.class)
                .run(context ->
                        assertThat(context.getBean(WithoutDefaults.class).run()).isEqualTo("environment/a"));
    }

    @Test
    void placeholder_withoutAValue_failsTheStart() {
        runner.withBean(WithoutDefaults.class)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContainingAll("WithoutDefaults.run", "prefix"));
    }
}
