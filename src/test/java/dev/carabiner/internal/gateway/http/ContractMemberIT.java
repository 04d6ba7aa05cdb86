package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ThreeMembers;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the answers of a real member against the contract. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContractMemberIT {
    private static ThreeMembers cluster;
    private static ContractCheck contract;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        cluster = ThreeMembers.start(1, 0, Map.of("limits.headers", "2KiB"));
        port = URI.create(cluster.member(0).http()).getPort();
        contract = ContractCheck.of(
                cluster.member(0).vertx(),
                ContractCompiler.parsed(Contract.load().document().bytes().toString()));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /**
     * Sends a request, and checks the status and form of the answer. A member that could not answer
     * in time says {@code unavailable}, and the test asks again, as the contract says. Therefore
     * requests that must not run twice name their lease.
     */
    @CanIgnoreReturnValue
    private static JsonObject ask(int status, String operation, String method, String target, String body)
            throws Exception {
        Response response = RawPeer.request(port, method, target, body, "Host: localhost");
        for (int i = 0; i < 10 && response.status() == 503; i++) {
            contract.check(operation, response);
            response = RawPeer.request(port, method, target, body, "Host: localhost");
        }
        assertThat(response.status()).as("%s: %s", operation, response.body()).isEqualTo(status);
        contract.check(operation, response);
        return response.json();
    }

    @CanIgnoreReturnValue
    private static JsonObject post(int status, String lock, String action, String body) throws Exception {
        return ask(status, "lock." + action, "POST", "/v1/locks/" + lock + "/" + action, body);
    }

    @CanIgnoreReturnValue
    private static JsonObject get(int status, String operation, String target) throws Exception {
        return ask(status, operation, "GET", target, "");
    }

    @Test
    void locks_areAnsweredAsTheContractSays() throws Exception {
        String mine = "{\"leaseId\":\"mine\"}";
        JsonObject first = post(
                200, "a%2Fb", "acquire", "{\"leaseId\":\"mine\",\"holder\":\"me\",\"metadata\":{\"job\":{\"run\":1}}}");
        assertThat(first.getString("lock")).isEqualTo("a/b");
        long token = first.getLong("token");
        assertThat(post(409, "a%2Fb", "acquire", "").encode()).contains("\"held\"", "holders");
        assertThat(post(408, "a%2Fb", "acquire", "{\"wait\":50}").encode()).contains("\"timeout\"");
        assertThat(post(409, "a%2Fb", "acquire", "{\"leaseId\":\"mine\",\"mode\":\"shared\"}")
                        .encode())
                .contains("\"conflict\"");
        assertThat(post(400, "a%2Fb", "acquire", "{\"ttl\":50}").encode()).contains("100 to 86400000");
        assertThat(post(400, "a%2Fb", "acquire", "{\"mode\":\"permit\"}").encode())
                .contains("limit: missing");
        post(200, "a%2Fb", "renew", mine);
        assertThat(get(200, "lock.get", "/v1/locks/a%2Fb").getString("state")).isEqualTo("held");
        assertThat(get(200, "lock.list", "/v1/locks?prefix=a%2F&count=1")
                        .getJsonArray("locks")
                        .size())
                .isEqualTo(1);
        assertThat(post(200, "a%2Fb", "check", "{\"token\":" + token + "}").getBoolean("current"))
                .isTrue();
        post(412, "a%2Fb", "check", "{\"token\":1}");
        post(200, "a%2Fb", "release", mine);
        post(200, "a%2Fb", "release", mine);
        post(410, "a%2Fb", "renew", mine);
        post(200, "a%2Fb", "cancel", mine);
        assertThat(get(200, "lock.get", "/v1/locks/a%2Fb").getString("state")).isEqualTo("free");
        post(200, "permits", "acquire", "{\"leaseId\":\"two\",\"mode\":\"permit\",\"permits\":2,\"limit\":3}");
        assertThat(post(409, "permits", "acquire", "{\"mode\":\"permit\",\"limit\":4}")
                        .encode())
                .contains("\"conflict\"");
        assertThat(ask(200, "lock.break", "DELETE", "/v1/locks/permits?reason=stuck+job", "")
                        .getJsonArray("broken"))
                .hasSize(1);
    }

    @Test
    void renewAll_listsOnlyWhatDiffers() throws Exception {
        JsonObject usual = take("usual", 60_000);
        JsonObject longer = take("longer", 90_000).putNull("token");
        JsonObject outdated = take("outdated", 60_000).put("token", 1);

        JsonObject answer = renewAll(200, usual, longer, outdated);

        assertThat(answer.getInteger("renewed")).isEqualTo(2);
        assertThat(answer.getInteger("ttl")).isEqualTo(60_000);
        assertThat(answer.getJsonArray("otherTtl"))
                .containsExactly(JsonObject.of("index", 1, "lock", "longer", "leaseId", "bulk", "ttl", 90_000));
        assertThat(answer.getJsonArray("failed").encode()).contains("\"index\":2", "\"lost\"");
        assertThat(renewAll(200, outdated).fieldNames()).doesNotContain("ttl");
    }

    @Test
    void renewAll_malformed_namesTheEntry() throws Exception {
        JsonObject good = JsonObject.of("lock", "a", "leaseId", "b");

        assertThat(renewAll(400, good, JsonObject.of("lock", "a")).encode()).contains("leases[1].leaseId: missing");
        assertThat(renewAll(400, good.copy().put("ttl", 5)).encode()).contains("leases[0].ttl: unknown field");
        assertThat(renewAll(400).encode()).contains("1 to 1000 leases");
    }

    private static JsonObject take(String lock, int ttl) throws Exception {
        JsonObject granted = post(200, lock, "acquire", "{\"leaseId\":\"bulk\",\"ttl\":" + ttl + "}");
        return JsonObject.of("lock", lock, "leaseId", "bulk", "token", granted.getLong("token"));
    }

    private static JsonObject renewAll(int status, JsonObject... leases) throws Exception {
        String body = JsonObject.of("leases", List.of(leases)).encode();
        return ask(status, "lock.renewAll", "POST", "/v1/leases/renew", body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    acquire | "ttl":"30s"          | ttl: "30s" (expected: an integer, milliseconds, 100 to 86400000)
                    acquire | "ttl":5              | ttl: 5 (expected: an integer, milliseconds, 100 to 86400000)
                    acquire | "wait":1e300         | wait: 1.0E300 (expected: an integer, milliseconds, 0 to 3600000)
                    renew   | "ttl":[]             | ttl: an array (expected: an integer, milliseconds, 100 to 86400000)
                    release | "after":-1           | after: -1 (expected: an integer, milliseconds, 0 to 86400000)
                    """)
    void time_unusable_isToldTheBoundsOfTheMember(String action, String field, String message) throws Exception {
        JsonObject answer = post(400, "timed", action, "{\"leaseId\":\"timed\"," + field + "}");

        assertThat(answer.getJsonObject("error").getString("message")).isEqualTo(message);
    }

    @Test
    void leaseId_withAnInvisibleCharacter_isRefused() throws Exception {
        assertThat(post(400, "hidden", "acquire", "{\"leaseId\":\"a\\u200bb\"}").encode())
                .contains("leaseId: a non-printable character");
    }

    @Test
    void headers_beyondTheSetting_areToldItsValue() throws Exception {
        Response refused = RawPeer.request(port, "GET", "/v1/ring", "", "Host: localhost", "X: " + "x".repeat(2048));

        contract.check("ring.get", refused);
        assertThat(refused.errorMessage()).endsWith("(expected: at most 2048, the setting limits.headers)");
    }

    @Test
    void ringAndMembers_areAnsweredAsTheContractSays() throws Exception {
        JsonObject ring = get(200, "ring.get", "/v1/ring");
        long version = ring.getLong("version");
        assertThat(get(200, "members.list", "/v1/members").getLong("version")).isEqualTo(version);
        get(200, "ring.owner", "/v1/ring/owner?key=&replicas=3");
        get(200, "ring.diff", "/v1/ring/diff?from=" + version);
        get(404, "ring.diff", "/v1/ring/diff?from=" + (version + 1));
    }

    @Test
    void otherAnswers_areAsTheContractSays() throws Exception {
        assertThat(get(200, "cluster.get", "/v1/cluster").fieldNames()).contains("saturated");
        get(200, "health.live", "/health/live");
        get(200, "health.ready", "/health/ready");
        ask(404, "cluster.beginAnew", "POST", "/v1/cluster/begin-anew", "{\"member\":\"unknown\"}");
        ask(404, "members.drain", "POST", "/v1/members/nobody/drain", "");
    }

    @Test
    @Order(Integer.MAX_VALUE) // Runs last, because the versions change for some time afterwards.
    void change_ofTheMembers_endsAWaitForIt() throws Exception {
        long version = get(200, "members.list", "/v1/members").getLong("version");
        try (RawPeer ring = new RawPeer(port);
                RawPeer members = new RawPeer(port)) {
            ring.socket.setSoTimeout(60_000);
            members.socket.setSoTimeout(60_000);
            ring.sendRequest("GET", "/v1/ring?wait=60000&version=" + version, "", "Host: localhost");
            members.sendRequest("GET", "/v1/members?wait=60000&version=" + version, "", "Host: localhost");

            String joined = cluster.startAnother().name();

            Response newMembers = members.readResponse(false);
            contract.check("members.list", newMembers);
            assertThat(newMembers.json().getLong("version")).isGreaterThan(version);
            assertThat(newMembers.body()).contains("\"" + joined + "\"");
            Response newRing = ring.readResponse(false);
            contract.check("ring.get", newRing);
            assertThat(newRing.json().getLong("version")).isGreaterThan(version);
        }
    }

    @Test
    void wait_clientGoesAway_givesUpItsPlace() throws Exception {
        post(200, "left", "acquire", "{\"leaseId\":\"holder\"}");
        try (RawPeer peer = new RawPeer(port)) {
            peer.sendRequest("POST", "/v1/locks/left/acquire", "{\"wait\":600000}", "Host: localhost");
            awaitWaiting(1);
        }

        awaitWaiting(0);
    }

    private static void awaitWaiting(int count) throws InterruptedException {
        Await.until(count + " waiting", () -> {
            try {
                return get(200, "lock.get", "/v1/locks/left").getInteger("waiting") == count;
            } catch (Exception unreadable) {
                throw new IllegalStateException(unreadable);
            }
        });
    }

    @Test
    void values_thatTheContractForbids_areRefusedInItsWords() throws Exception {
        for (String dots : List.of("%2e", "%2E%2E")) {
            assertThat(post(400, dots, "acquire", "").encode()).contains("lock: ");
        }
        for (String action : List.of("acquire", "renew", "release")) {
            assertThat(post(400, "c", action, "{\"leaseId\":\"\"}").encode())
                    .contains("(expected: 1 to 128 printable characters)");
        }
        assertThat(get(200, "lock.get", "/v1/locks/c").getString("state")).isEqualTo("free");
    }
}
