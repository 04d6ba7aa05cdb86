package app;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest({"carabiner.client.members=${test.node:http://127.0.0.1:8080}",
        "carabiner.client.credential=", "carabiner.client.cacert="})
class BillingNodeTest {
    @Test
    void billsOnlyWithTheLock(@Autowired Billing billing, @Autowired BlockingLocks locks) throws Exception {
        try (BlockingLease rival = locks.acquire("orders/2")) {
            assertThatThrownBy(() -> billing.bill("2", 10)).hasMessageContaining("not granted");
        }
        billing.bill("2", 10);
    }
}
