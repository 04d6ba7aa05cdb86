package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.env.Environment;

/** Resolves the placeholders in the attributes of {@link WithLock}. */
final class Placeholders {
    private static final System.Logger LOG = System.getLogger(Placeholders.class.getName());

    private final ConfigurableBeanFactory beans;
    private final Environment environment;
    private final Set<Method> warned = ConcurrentHashMap.newKeySet();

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
     * Prefers the environment and the defaults to a configurer, as 0.5.0 does. Otherwise old and new
     * processes would take different locks during a rolling upgrade.
     */
    String resolveName(String text, Method method) {
        String configured = resolve(text);
        String name;
        try {
            name = environment.resolveRequiredPlaceholders(text);
        } catch (IllegalArgumentException noDefault) {
            return configured;
        }
        if (!name.equals(configured) && warned.add(method)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: the lock is named {1}, although a placeholder configurer gives {2} (expected: the property"
                            + " in the Environment, as from @PropertySource, or a placeholder without a default)",
                    LockedMethod.describe(method),
                    name,
                    configured);
        }
        return name;
    }
}
