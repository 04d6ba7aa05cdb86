package app;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.ClientHealth;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.health.api.Wellness;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheckResponse;

@Wellness
@Singleton
public class LocksCheck implements AsyncHealthCheck {
    @Inject
    AsyncClient carabiner;

    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().completionStage(carabiner::checkHealth).map(health -> HealthCheckResponse.named("carabiner")
                .status(health.status() != ClientHealth.Status.DOWN)
                .withData("reason", health.reason())
                .build());
    }
}
