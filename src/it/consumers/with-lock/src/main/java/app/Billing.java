package app;

import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Billing {
    private final JdbcClient database;

    Billing(JdbcClient database) {
        this.database = database;
    }

    @WithLock(value = "orders/#{#id}", waitFor = "5s")
    @Transactional
    public void bill(String id, long amount) {
        long token = CurrentLease.get().token();
        int rows = database.sql("UPDATE orders SET total = total + ?, token = ? WHERE id = ? AND token <= ?")
                .params(amount, token, id, token)
                .update();
        if (rows == 0) {
            throw new IllegalStateException("order " + id + " is unknown, or a later holder has written it");
        }
    }
}
