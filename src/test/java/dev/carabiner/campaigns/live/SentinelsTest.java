package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SentinelsTest {
    private final Map<String, JsonObject> held = new HashMap<>();
    private final Sentinels sentinels = new Sentinels(this::answer);
    private long lastToken;
    private boolean available = true;

    @BeforeEach
    void takeTwo() {
        assertThat(sentinels.take(List.of("a", "b"), "at the start")).isTrue();
    }

    @Test
    void confirm_ofLeasesThatAreKept_findsNothing() {
        assertThat(sentinels.take(List.of("b"), "before")).isTrue();
        assertThat(sentinels.confirm("after")).isTrue();
        assertThat(sentinels.violations()).isEmpty();
        assertThat(sentinels.confirmed()).isEqualTo(2);
    }

    @Test
    void confirm_ofALostLease_findsItOnce() {
        held.remove("b");
        assertThat(sentinels.confirm("first")).isTrue();
        assertThat(sentinels.confirm("second")).isTrue();
        assertThat(sentinels.violations())
                .containsExactly("SentinelLost: first: b had Lease[id=sentinel-2, token=2], and is now lost");
    }

    @Test
    void confirm_ofALeaseWithAnotherToken_findsIt() {
        held.put("a", new JsonObject().put("leaseId", "sentinel-1").put("token", ++lastToken));
        assertThat(sentinels.confirm("after")).isTrue();
        assertThat(sentinels.violations()).singleElement().asString().startsWith("SentinelLost: after: a ");
    }

    @Test
    void confirm_afterTheLatestWritesWereForgotten_findsTheLoss() {
        Map<String, JsonObject> earlier = Map.copyOf(held);
        assertThat(sentinels.take(List.of("b"), "before")).isTrue();
        held.putAll(earlier);
        assertThat(sentinels.confirm("after")).isFalse();
        assertThat(sentinels.violations())
                .containsExactly(
                        "SentinelLost: after: b had Lease[id=sentinel-3, token=3], and is now lost",
                        "SentinelRefused: after: b is answered held");
    }

    @Test
    void confirm_withoutAnAnswer_isAViolation() {
        available = false;
        assertThat(sentinels.confirm("after")).isFalse();
        assertThat(sentinels.violations()).singleElement().asString().startsWith("SentinelUnconfirmed: ");
    }

    @Test
    void take_withATokenThatDoesNotRise_findsIt() {
        lastToken--;
        assertThat(sentinels.take(List.of("b"), "before")).isTrue();
        assertThat(sentinels.violations()).singleElement().asString().startsWith("SentinelToken: ");
    }

    private MemberGateway.Answer answer(String lock, String operation, JsonObject args) {
        if (!available) {
            return refusal(503, "unavailable");
        }
        String id = args.getString("leaseId");
        if (operation.equals("acquire")) {
            held.putIfAbsent(lock, new JsonObject().put("leaseId", id).put("token", ++lastToken));
        }
        JsonObject lease = held.get(lock);
        if (lease == null || !lease.getString("leaseId").equals(id)) {
            return refusal(409, operation.equals("acquire") ? "held" : "lost");
        }
        if (operation.equals("release")) {
            held.remove(lock);
        }
        return new MemberGateway.Answer(200, lease);
    }

    private static MemberGateway.Answer refusal(int status, String code) {
        return new MemberGateway.Answer(status, new JsonObject().put("error", new JsonObject().put("code", code)));
    }
}
