package app;

import dev.carabiner.LockOptions;
import dev.carabiner.client.AsyncClient;
import java.time.Duration;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

@RestController
public class Orders {
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(20));

    private final AsyncClient carabiner;
    private final Billing billing;

    Orders(AsyncClient carabiner, Billing billing) {
        this.carabiner = carabiner;
        this.billing = billing;
    }

    @PostMapping("/orders/{id}")
    Mono<String> bill(@PathVariable String id) {
        return Mono.fromCompletionStage(() ->
                carabiner.withLock("orders/" + id, WAITING, lease -> billing.bill(id, lease.token()).toFuture()));
    }
}
