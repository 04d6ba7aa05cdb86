package dev.carabiner.internal.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RenewalChargesTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final ClientKey CLIENT = new ClientKey("subject billing");
    private static final Future<JsonObject> RENEWED = Future.succeededFuture(JsonObject.of("ttl", 10_000));

    // With this rate, a single charge puts the client in debt.
    private final ClientRates rates = new ClientRates(OptionalInt.of(1), OptionalInt.of(1));
    private final RenewalCharges charges = rates.renewalCharges().orElseThrow();

    @Test
    void renewals_eachTenthOfTheTtl_areFree() {
        for (long now = -20 * SECOND; now < 20 * SECOND; now += SECOND) {
            charges.settle(item("lock.renew", "a"), 0, RENEWED, now);
        }
        assertThat(rates.clients()).isZero();
    }

    @Test
    void renewal_fourthAtOnce_isCharged() {
        for (int i = 0; i < 4; i++) {
            assertThat(charges.tryPass(item("lock.renew", "a"), 0)).isTrue();
            charges.settle(item("lock.renew", "a"), 0, RENEWED, 0);
        }
        assertThat(charges.tryPass(item("lock.renew", "a"), 0)).isFalse();
        assertThat(charges.tryPass(item("lock.release", "a"), 0)).isTrue();
        assertThatThrownBy(() -> rates.take(CLIENT, 0)).isInstanceOf(OperationFailure.class);
    }

    @Test
    void release_repeated_isCharged() {
        Future<JsonObject> released = Future.succeededFuture(JsonObject.of("released", true));
        charges.settle(item("lock.release", "a"), 0, released, 0);
        assertThat(rates.isInDebt(CLIENT, 0)).isFalse();
        charges.settle(item("lock.release", "a"), 0, released, 0);
        assertThat(rates.isInDebt(CLIENT, 0)).isTrue();
    }

    @Test
    void cancel_ofNothing_isCharged() {
        charges.settle(item("lock.cancel", "a"), 0, Future.succeededFuture(JsonObject.of("cancelled", false)), 0);
        assertThat(rates.isInDebt(CLIENT, 0)).isTrue();
    }

    @Test
    void tryPass_inDebt_letsOneRequestForALiveLeasePassAtATime() {
        charges.granted(CLIENT, lease("live"), 0);
        charges.settle(item("lock.renew", "bogus"), 0, Future.failedFuture(failure(ErrorCode.LOST)), 0);

        assertThat(charges.tryPass(item("lock.renew", "bogus"), 0)).isFalse();
        assertThat(charges.tryPass(item("lock.renew", "live"), 0)).isTrue();
        assertThat(charges.tryPass(item("lock.renew", "live"), 0)).isFalse();
        charges.settle(item("lock.renew", "live"), 0, Future.failedFuture(failure(ErrorCode.UNAVAILABLE)), 0);
        assertThat(charges.tryPass(item("lock.renew", "live"), 0)).isTrue();
    }

    @Test
    void renewAll_isChargedForEachLostLease() {
        JsonObject args = JsonObject.of("leases", JsonArray.of(lease("a"), lease("b"), lease("c"), lease("d")));
        JsonArray failed = JsonArray.of(
                JsonObject.of("index", 1, "error", failure(ErrorCode.LOST).toJson()),
                JsonObject.of("index", 2, "error", failure(ErrorCode.LOST).toJson()),
                JsonObject.of(
                        "index", 3, "error", failure(ErrorCode.UNAVAILABLE).toJson()));
        JsonObject result = JsonObject.of("ttl", 10_000, "otherTtl", JsonArray.of(), "failed", failed);

        charges.settle(RenewalCharges.Item.of(CLIENT, "lock.renewAll", args), 0, Future.succeededFuture(result), 0);

        assertThat(rates.isInDebt(CLIENT, 2 * SECOND - 1)).isTrue();
        assertThat(rates.isInDebt(CLIENT, 2 * SECOND)).isFalse();
    }

    @Test
    void liveLease_outlastsMoreCyclesThanTheTableHasSlots() {
        KnownLeases known = new KnownLeases();
        known.granted(known.hash(CLIENT, "held"), 0);
        for (int i = 0; i < 600_000; i++) {
            long hash = known.hash(CLIENT, "order " + i);
            known.granted(hash, i);
            var _ = known.ended(hash, i);
        }
        assertThat(known.isLive(known.hash(CLIENT, "held"))).isTrue();
    }

    private static RenewalCharges.Item item(String op, String lock) {
        return RenewalCharges.Item.of(CLIENT, op, lease(lock));
    }

    private static JsonObject lease(String lock) {
        return JsonObject.of("lock", lock, "leaseId", "1");
    }

    private static OperationFailure failure(ErrorCode code) {
        return new OperationFailure(code, "because the test says so");
    }
}
