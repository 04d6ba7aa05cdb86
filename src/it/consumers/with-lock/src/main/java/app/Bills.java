package app;

import dev.carabiner.LockException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Looks an order up before it takes the lock, as controllers do to respond with 404. */
@RestController
public class Bills {
    private final OrderRepository orders;
    private final Billing billing;
    private final CachedBilling cached;

    Bills(OrderRepository orders, Billing billing, CachedBilling cached) {
        this.orders = orders;
        this.billing = billing;
        this.cached = cached;
    }

    @PostMapping("/fenced/{id}")
    void billFenced(@PathVariable String id) {
        billing.bill(existing(id), 1);
    }

    @PostMapping("/cached/{id}")
    void billCached(@PathVariable String id) {
        cached.bill(existing(id), 1);
    }

    @ExceptionHandler(LockException.class)
    @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
    String notBilled(LockException failure) {
        return failure.code();
    }

    private String existing(String id) {
        if (orders.findById(id).isEmpty()) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        return id;
    }
}
