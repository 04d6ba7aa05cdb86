package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class JsonBudgetTest {
    private static final JsonObject WIDE = new JsonObject("{\"a\":[" + "{},".repeat(2_000) + "{}]}");

    private final JsonBudget budget = new JsonBudget(100_000, 100_000);

    @Test
    void take_whileAWideTreeWaits_isRefusedUntilThatLeaves() {
        Runnable left = budget.take("lock.acquire", WIDE);
        assertThatThrownBy(() -> budget.take("entity.request", WIDE)).hasMessageContaining("too many");

        left.run();
        assertThatCode(() -> budget.take("entity.request", WIDE)).doesNotThrowAnyException();
    }

    @Test
    void take_ofAnOrdinaryRequestOrARenewal_isNotRefusedForOthers() {
        var _ = budget.take("lock.acquire", WIDE);

        assertThatCode(() -> {
                    var _ = budget.take(
                            "lock.acquire",
                            JsonObject.of("lock", "orders/42", "leaseId", "x".repeat(64), "wait", 5_000));
                    var _ = budget.take("lock.renewAll", WIDE);
                    var _ = budget.take(
                            "lock.acquire", new JsonObject("{\"metadata\":{\"a\":[" + "0,".repeat(500) + "0]}}"));
                    var _ = budget.take(
                            "lock.renewAll", new JsonObject("{\"leases\":[" + "{\"lock\":\"a\"},".repeat(50) + "{}]}"));
                })
                .doesNotThrowAnyException();
    }
}
