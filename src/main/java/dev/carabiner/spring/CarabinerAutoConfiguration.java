package dev.carabiner.spring;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.internal.vertx.LibraryVersions;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/** Makes a {@link BlockingClient} if {@code carabiner.client.members} is set, and the application has no client of its own. */
@AutoConfiguration
@Conditional(MembersAreSet.class)
@ConditionalOnMissingBean({BlockingClient.class, AsyncClient.class})
@EnableConfigurationProperties(ClientProperties.class)
public final class CarabinerAutoConfiguration {
    private static final System.Logger LOG = System.getLogger(CarabinerAutoConfiguration.class.getName());

    CarabinerAutoConfiguration() {}

    @Bean
    BlockingClient carabinerBlockingClient(ClientProperties properties, Environment environment) {
        warnOfUnknownProperties(environment);
        LibraryVersions.require();
        return BlockingClient.connect(properties.toOptions().connectingInBackground());
    }

    /** Spring could refuse them, but would print their values, and one may be a credential under a mistyped name. */
    private static void warnOfUnknownProperties(Environment environment) {
        Map<String, Object> given = Binder.get(environment)
                .bind(ClientProperties.PREFIX, Bindable.mapOf(String.class, Object.class))
                .orElse(Map.of());
        for (String name : given.keySet()) {
            if (!ClientProperties.NAMES.contains(name.toLowerCase(Locale.ROOT).replaceAll("[-_]", ""))) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}.{1}: unknown, and ignored (expected: one of {2})",
                        ClientProperties.PREFIX,
                        name,
                        ClientProperties.NAMES);
            }
        }
    }
}
