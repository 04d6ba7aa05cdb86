package app;

import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.shedlock.CarabinerLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of an application that does without the auto-configuration. */
@Configuration
@ConditionalOnProperty("locks.members")
public class OwnBeans {
    @Bean
    BlockingClient carabiner(@Value("${locks.members}") String[] members) {
        return BlockingClient.connect(ClientOptions.of(members).connectingInBackground());
    }

    @Bean
    static LockProvider lockProvider(BlockingClient carabiner) {
        return new CarabinerLockProvider(carabiner.locks());
    }
}
