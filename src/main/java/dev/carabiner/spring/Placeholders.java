package dev.carabiner.spring;

import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/** Resolves the placeholders in the attributes of {@link WithLock}. */
final class Placeholders {
    private final ConfigurableBeanFactory beans;
    private final Environment environment;

    Placeholders(ConfigurableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /**
     * Resolves as {@code @Value} does, and so also with a {@code PropertySourcesPlaceholderConfigurer}.
     *
     * @throws IllegalArgumentException if a placeholder has neither a value nor a default
     */
    String resolve(String text) {
        try {
            // Without a configurer, or with a lenient one, unknown placeholders are left in the text.
            return environment.resolveRequiredPlaceholders(
                    Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), text));
        } catch (IllegalArgumentException unknown) {
            // A configurer with sources of its own does not ask the environment.
            return environment.resolveRequiredPlaceholders(text);
        }
    }

    /**
     * Refuses a name that a configurer and the environment resolve differently. Either value may be
     * the one that other processes lock, and a wrong guess would exclude none of them.
     */
    String resolveName(String text) {
        String configured = resolve(text);
        String ofEnvironment;
        try {
            ofEnvironment = environment.resolveRequiredPlaceholders(text);
        } catch (IllegalArgumentException noDefault) {
            return configured;
        }
        Assert.isTrue(
                configured.equals(ofEnvironment),
                () -> "value: " + text + " is " + ofEnvironment + " in the Environment, but " + configured
                        + " by a placeholder configurer (expected: the same value in the Environment. Another name is another lock, so keep "
                        + ofEnvironment + ", or stop all processes first)");
        return configured;
    }
}
