package dev.carabiner.spring;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.vertx.LibraryVersions;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Makes a {@link BlockingClient} if {@code carabiner.client.members} is set, and the application has no client of its own. */
@AutoConfiguration
@Conditional(MembersAreSet.class)
@ConditionalOnMissingBean({BlockingClient.class, AsyncClient.class})
@EnableConfigurationProperties(ClientProperties.class)
public final class CarabinerAutoConfiguration {
    CarabinerAutoConfiguration() {}

    @Bean
    BlockingClient carabinerBlockingClient(ClientProperties properties) {
        LibraryVersions.require();
        ClientOptions options = properties.toOptions();
        return properties
                .readCredentialFile()
                .map(file -> BlockingClient.connectUntilClosed(options, file))
                .orElseGet(() -> BlockingClient.connectUntilClosed(options));
    }
}
