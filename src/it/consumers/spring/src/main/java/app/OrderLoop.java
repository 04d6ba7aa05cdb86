package app;

import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Takes a lock five times a second. Spring logs each failure. */
@Component
@ConditionalOnProperty("order-loop")
public class OrderLoop {
    @Scheduled(fixedDelay = 200)
    @WithLock(value = "orders/loop", waitFor = "5s")
    public void order() {
        System.out.println("ordered with token " + CurrentLease.get().token());
    }
}
