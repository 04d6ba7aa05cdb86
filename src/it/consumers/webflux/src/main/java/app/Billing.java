package app;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.micrometer.LockMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Reports what the metrics say during the work, and what a blocking call does on an event loop. */
@RestController
public class Billing {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final AsyncClient carabiner;

    Billing(AsyncClient carabiner) {
        this.carabiner = carabiner;
        new LockMetrics(carabiner.blocking()).bindTo(registry);
    }

    Mono<String> bill(String order, long token) {
        return Mono.just("billed " + order + " with token " + token + " under leases: "
                + registry.get("carabiner.client.leases").gauge().value());
    }

    @PostMapping("/blocking")
    String block() throws InterruptedException {
        try {
            return "got " + carabiner.blocking().acquire("webflux");
        } catch (IllegalStateException refused) {
            return refused.getMessage();
        }
    }
}
