package app;

import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Billing {
    private final OrderRepository orders;

    Billing(OrderRepository orders) {
        this.orders = orders;
    }

    @WithLock(value = "orders/#{#id}", waitFor = "5s")
    @Transactional
    public void bill(String id, long amount) {
        if (orders.fence(id, CurrentLease.get().token()) == 0) {
            throw new IllegalStateException("order " + id + " is unknown, or a later holder has written it");
        }
        Order order = orders.findById(id).orElseThrow();
        order.setTotal(order.getTotal() + amount);
    }
}
