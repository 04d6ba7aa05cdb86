package app;

import dev.carabiner.spring.WithLock;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads a total through the cache, and has no fence, so that only the lock protects it. */
@Service
public class CachedBilling {
    private final OrderRepository orders;
    private final Totals totals;

    CachedBilling(OrderRepository orders, Totals totals) {
        this.orders = orders;
        this.totals = totals;
    }

    @WithLock(value = "orders/#{#id}", waitFor = "2m")
    @CacheEvict(cacheNames = "totals", key = "#id")
    @Transactional
    public void bill(String id, long amount) {
        orders.findById(id).orElseThrow().setTotal(totals.of(id) + amount);
    }

    @Service
    public static class Totals {
        private final OrderRepository orders;

        Totals(OrderRepository orders) {
            this.orders = orders;
        }

        @Cacheable("totals")
        public long of(String id) {
            return orders.findById(id).orElseThrow().getTotal();
        }
    }
}
