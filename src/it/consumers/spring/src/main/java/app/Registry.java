package app;

import dev.carabiner.client.BlockingClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;

@Configuration
public class Registry {
    @Bean
    LockRegistry lockRegistry(BlockingClient carabiner) {
        return key -> carabiner.locks().asLock("integration/" + key);
    }
}
