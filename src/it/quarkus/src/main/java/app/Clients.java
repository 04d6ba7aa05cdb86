package app;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.ClientOptions;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

public class Clients {
    @Produces
    @Singleton
    @Startup
    AsyncClient connect(
            @ConfigProperty(name = "locks.members") String[] members,
            @ConfigProperty(name = "locks.credential") Optional<String> credential,
            @ConfigProperty(name = "locks.cacert") Optional<Path> cacert) {
        ClientOptions options = ClientOptions.of(members).connectingInBackground();
        options = credential.map(options::withCredential).orElse(options);
        options = cacert.map(options::trusting).orElse(options);
        return AsyncClient.connect(options, Infrastructure.getDefaultExecutor()).toCompletableFuture().join();
    }

    void close(@Disposes AsyncClient carabiner) {
        carabiner.close().toCompletableFuture().join();
    }
}
