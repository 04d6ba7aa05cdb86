package app;

import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import java.util.concurrent.locks.LockSupport;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Work that stops halfway until its lease is lost, and the work of its rival. */
@Component
public class Pausing {
    private final JdbcClient database;
    private final OrderRepository orders;

    Pausing(JdbcClient database, OrderRepository orders) {
        this.database = database;
        this.orders = orders;
    }

    @WithLock(value = "orders/#{#id}", waitFor = "2m", ttl = "6s")
    @Transactional
    public void hold(String id) {
        database.sql("INSERT INTO ledger VALUES (?)").param(id).update();
        switch (id) {
            case "before-update" -> {
                pause(id);
                new Billing(orders).bill(id, 1); // Without a proxy, so that only the token can stop it.
            }
            case "after-commit" -> TransactionSynchronizationManager.registerSynchronization(
                    new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            pause(id);
                        }
                    });
            default -> pause(id);
        }
    }

    @WithLock(value = "orders/#{#id}", waitFor = "2m")
    @Transactional
    public void compete(String id) {
        new Billing(orders).bill(id, 100);
    }

    private static void pause(String id) {
        System.out.println(id + ": pausing");
        while (CurrentLease.get().isHeld()) {
            LockSupport.parkNanos(20_000_000);
        }
    }
}
