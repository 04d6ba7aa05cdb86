package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RenewedAllTest {
    private static final JsonObject LEASE = JsonObject.of("lock", "a", "leaseId", "x", "token", 7);

    private static RenewAllArgs args(List<?> leases) {
        return RenewAllArgs.parse(JsonObject.of("leases", new JsonArray(leases)));
    }

    @Test
    void toJson_listsOnlyWhatDiffers_andReadsBack() {
        RenewedAll all = new RenewedAll(List.of(
                new RenewedAll.Failed(new OperationFailure(ErrorCode.LOST, "gone")),
                new RenewedAll.Succeeded(30_000),
                new RenewedAll.Succeeded(5_000),
                new RenewedAll.Succeeded(30_000)));
        RenewAllArgs asked = args(Collections.nCopies(4, LEASE));

        JsonObject json = new JsonObject(all.toJson(asked).encode());

        assertThat(json).isEqualTo(new JsonObject("""
                {"renewed": 3, "ttl": 30000, "otherTtl": [{"index": 2, "lock": "a", "leaseId": "x", "ttl": 5000}],
                 "failed": [{"index": 0, "lock": "a", "leaseId": "x",
                             "error": {"code": "lost", "message": "gone", "details": {}}}]}"""));
        assertThat(RenewedAll.parse(json, 4).toJson(asked).encode()).isEqualTo(json.encode());
    }

    @Test
    void toJson_ifNoOwnerResponded_failsAsAWhole() {
        OperationFailure silent = LockFailures.unavailable("silent");

        assertThatThrownBy(() -> new RenewedAll(List.of(new RenewedAll.Failed(silent))).toJson(args(List.of(LEASE))))
                .isSameAs(silent);
    }

    @Test
    void parse_ofBadArguments_namesThePlace() {
        assertThatThrownBy(() -> args(List.of())).hasMessage("leases: 0 values (expected: a list of 1 to 1000 leases)");
        assertThatThrownBy(() -> args(Collections.nCopies(1_001, LEASE))).hasMessageStartingWith("leases: 1001 values");
        assertThatThrownBy(() -> args(List.of(LEASE, 5))).hasMessageStartingWith("leases[1]: 5 (expected: an object");
        assertThatThrownBy(() -> args(List.of(LEASE.copy().put("token", 0))))
                .hasMessageStartingWith("leases[0].token: 0 (");
    }
}
