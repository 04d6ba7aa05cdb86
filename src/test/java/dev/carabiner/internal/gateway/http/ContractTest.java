package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.management.ThreadMXBean;
import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.CheckArgs;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.DiffArgs;
import dev.carabiner.internal.protocol.DrainArgs;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.NoArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.OwnerArgs;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the contract against the argument readers behind it, which serve the other gateways too.
 */
class ContractTest {
    private static final Contract CONTRACT = Contract.load();
    private static final JsonObject DOCUMENT =
            ContractCompiler.parsed(CONTRACT.document().bytes().toString());
    private static final Map<Op, OperationEndpoint> ENDPOINTS = endpoints();

    /** The widest bounds that a member can be configured with. */
    private static final LockBounds WIDEST =
            new LockBounds(Duration.ofSeconds(30), Duration.ofMillis(10), Duration.ofDays(30), Duration.ofDays(30));

    private static Map<Op, OperationEndpoint> endpoints() {
        Map<Op, OperationEndpoint> endpoints = new LinkedHashMap<>();
        CONTRACT.endpoints().forEach(endpoint -> endpoints.put(endpoint.op(), endpoint));
        return endpoints;
    }

    private static OperationEndpoint endpoint(Op op) {
        return Objects.requireNonNull(ENDPOINTS.get(op), op.label());
    }

    /** The reader behind the gateway. */
    private static Consumer<JsonObject> reader(Op op) {
        return args -> {
            var _ = switch (op) {
                case LOCK_ACQUIRE -> AcquireArgs.parse(args, WIDEST);
                case LOCK_RENEW -> RenewArgs.parse(args, WIDEST);
                case LOCK_RENEW_ALL -> RenewAllArgs.parse(args);
                case LOCK_RELEASE -> ReleaseArgs.parse(args, WIDEST);
                case LOCK_DOWNGRADE, LOCK_CANCEL -> LeaseArgs.parse(args);
                case LOCK_GET -> LockArgs.parse(args);
                case LOCK_HISTORY -> HistoryArgs.parse(args);
                case LOCK_DEADLOCKS -> NoArgs.parse(args);
                case ENTITY_REQUEST -> EntityArgs.parse(args);
                case ENTITY_HOSTS -> EntityArgs.parseName(args);
                case COUNTER_GET -> CounterArgs.parseGet(args);
                case COUNTER_ADD -> CounterArgs.parseAdd(args);
                case COUNTER_COMPARE_AND_SET -> CounterArgs.parseCompareAndSet(args);
                case LOCK_LIST, LOCK_NAMES -> ListArgs.parse(args);
                case LOCK_CHECK -> CheckArgs.parse(args);
                case LOCK_BREAK -> BreakArgs.parse(args);
                case RING_OWNER -> OwnerArgs.parse(args);
                case RING_DIFF -> DiffArgs.parse(args);
                case CLUSTER_BEGIN_ANEW -> BeginAnewArgs.parse(args);
                case MEMBERS_DRAIN -> DrainArgs.parse(args);
                case RING_GET, MEMBERS_LIST, CLUSTER_GET, CLUSTER_HEALTH, WATCH_START, WATCH_STOP ->
                    throw new AssertionError(op + " has no arguments there");
            };
        };
    }

    private static boolean refuses(Runnable reading) {
        try {
            reading.run();
            return false;
        } catch (OperationFailure refused) {
            assertThat(refused.code()).isEqualTo(ErrorCode.BAD_REQUEST);
            assertThat(refused.getMessage()).contains(" (expected: ");
            return true;
        }
    }

    /** Values at and around each bound, with the other required arguments of the operation. */
    static Stream<List<Object>> values() {
        List<List<Object>> rows = new ArrayList<>();
        integers(rows, Op.LOCK_ACQUIRE, "limit", 1, AcquireArgs.MAX_LIMIT);
        integers(rows, Op.LOCK_ACQUIRE, "permits", 1, AcquireArgs.MAX_LIMIT);
        integers(rows, Op.LOCK_LIST, "count", 1, ListArgs.MAX_COUNT);
        integers(rows, Op.LOCK_CHECK, "token", 0, Long.MAX_VALUE);
        integers(rows, Op.RING_OWNER, "replicas", 1, OwnerArgs.MAX_REPLICAS);
        integers(rows, Op.RING_DIFF, "from", 0, Long.MAX_VALUE);
        integers(rows, Op.RING_DIFF, "to", 0, Long.MAX_VALUE);
        integers(rows, Op.LOCK_RENEW, "token", 1, FencingToken.MAX);
        integers(rows, Op.LOCK_RELEASE, "token", 1, FencingToken.MAX);
        for (Op op : List.of(Op.LOCK_ACQUIRE, Op.LOCK_RENEW, Op.LOCK_RELEASE, Op.LOCK_CANCEL, Op.LOCK_BREAK)) {
            texts(rows, op, "leaseId", LeaseId.MAX_LENGTH);
            texts(rows, op, "lock", LockName.MAX_BYTES);
        }
        texts(rows, Op.COUNTER_ADD, "counter", LockName.MAX_BYTES);
        integers(rows, Op.COUNTER_ADD, "delta", Long.MIN_VALUE, Long.MAX_VALUE);
        texts(rows, Op.LOCK_GET, "lock", LockName.MAX_BYTES);
        for (String invisible : List.of("..\u2028", "a\u200bb", "a\u2028b")) {
            rows.add(List.of(Op.LOCK_ACQUIRE, "lock", invisible));
            rows.add(List.of(Op.LOCK_ACQUIRE, "holder", invisible));
        }
        texts(rows, Op.LOCK_ACQUIRE, "holder", 256);
        texts(rows, Op.LOCK_BREAK, "reason", 256);
        texts(rows, Op.MEMBERS_DRAIN, "name", 256);
        texts(rows, Op.LOCK_LIST, "prefix", LockName.MAX_BYTES);
        texts(rows, Op.LOCK_LIST, "after", LockName.MAX_BYTES);
        for (Object value : List.of("exclusive", "shared", "Shared", "\u017fhared", "", 1)) {
            rows.add(List.of(Op.LOCK_ACQUIRE, "mode", value));
        }
        for (Object value : List.of("keep", "never", 1)) {
            rows.add(List.of(Op.LOCK_ACQUIRE, "onClose", value));
        }
        for (Object value : List.of(new JsonObject(), new JsonObject().put("a", 1), new JsonArray(), "x", 1)) {
            rows.add(List.of(Op.LOCK_ACQUIRE, "metadata", value));
        }
        rows.add(List.of(Op.LOCK_ACQUIRE, "tll", 500));
        rows.add(List.of(Op.LOCK_GET, "count", 5));
        return rows.stream();
    }

    private static void integers(List<List<Object>> rows, Op op, String field, long min, long max) {
        Object above = max == Long.MAX_VALUE ? new BigInteger("9223372036854775808") : max + 1;
        for (Object value :
                List.of(min, max, min - 1, above, min + 0.5, (double) (min + 1), "1", true, new JsonArray())) {
            rows.add(List.of(op, field, value));
        }
    }

    private static void texts(List<List<Object>> rows, Op op, String field, int longest) {
        for (Object value : List.of(
                "",
                "a",
                ".",
                "..",
                "...",
                "a/b",
                "a\"b\\",
                "1.5",
                "null",
                "ü🔒",
                "a b",
                "a\nb",
                "a\n",
                "\u0000",
                "a\u007f",
                "a\u0085b",
                "x".repeat(longest),
                "x".repeat(longest + 1),
                7,
                new JsonObject())) {
            rows.add(List.of(op, field, value));
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    @Tag("heavy")
    void contract_isNeitherWeakerNorStrongerThanWhatIsBehindIt(List<Object> row) {
        Op op = (Op) row.get(0);
        JsonObject args = needed(op);
        if (row.get(1).equals("limit") || row.get(1).equals("permits")) {
            args.put("mode", "permit").put("limit", AcquireArgs.MAX_LIMIT);
        }
        args.put((String) row.get(1), row.get(2));

        boolean behind = refuses(() -> reader(op).accept(args));

        assertThat(refuses(() -> endpoint(op).schema().check(args)))
                .as("%s, where what is behind it says %s", args.encode(), behind)
                .isEqualTo(behind);
    }

    private static JsonObject needed(Op op) {
        return switch (op) {
            case COUNTER_ADD -> JsonObject.of("counter", "a", "delta", 1);
            case LOCK_ACQUIRE, LOCK_GET, LOCK_BREAK -> new JsonObject().put("lock", "a");
            case LOCK_RENEW, LOCK_RELEASE, LOCK_CANCEL ->
                new JsonObject().put("lock", "a").put("leaseId", "l");
            case LOCK_CHECK -> new JsonObject().put("lock", "a").put("token", 5);
            case RING_OWNER -> new JsonObject().put("key", "k");
            case RING_DIFF -> new JsonObject().put("from", 1);
            default -> new JsonObject();
        };
    }

    @Test
    void required_missing_isNamedAsBehindIt() {
        for (Op op :
                List.of(Op.LOCK_RENEW, Op.LOCK_RELEASE, Op.LOCK_CANCEL, Op.LOCK_CHECK, Op.RING_OWNER, Op.RING_DIFF)) {
            JsonObject args = op.label().startsWith("lock.") ? new JsonObject().put("lock", "a") : new JsonObject();

            assertThat(refuses(() -> reader(op).accept(args))).isTrue();
            assertThatThrownBy(() -> endpoint(op).schema().check(args)).hasMessageContaining(": missing (expected: ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"limit\":0}              | limit: 0 (expected: an integer, 1 to 1000000)",
                "{\"limit\":\"1\\u0007\"}   | limit: \"1\uFFFD\" (expected: an integer, 1 to 1000000)",
                "{\"tll\":null}             | tll: unknown field",
                "{\"mode\":\"open\"}        | mode: \"open\" (expected: exclusive | shared | permit)",
                "{\"metadata\":[]}          | metadata: an array (expected: an object)",
                "{\"leaseId\":\"\"}         | leaseId: \"\" (expected: 1 to 128 printable characters)",
                "{\"onClose\":\"release\"}  | onClose: \"release\" (expected: keep; release needs a WebSocket)",
                "{\"lock\":\"b\"}           | lock: given twice (expected: in the path only)",
                "{\"tll\":5}                | tll: unknown field (expected: one of ttl, wait, mode, permits, limit,"
            })
    void refusal_namesFieldValueAndExpectation(String row) {
        String[] parts = row.split("\\|", 2);
        Buffer body = Buffer.buffer(parts[0].trim());

        assertThat(refusalOfAcquire(body)).hasMessageStartingWith(parts[1].trim());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'limit':0}                         | {'field':'limit','min':1,'max':1000000}",
                "{'ttl':1}                           | {'field':'ttl','min':10,'max':2592000000}",
                "{'wait':-1}                         | {'field':'wait','min':0,'max':2592000000}",
                "{'tll':5}                           | {'field':'tll','unknown':true}",
                "{'mode':'open'}                     | {'field':'mode'}"
            })
    void refusal_hasItsFiguresInDetails(String row) {
        String[] parts = row.replace('\'', '"').split("\\|", 2);

        OperationFailure refusal = (OperationFailure) refusalOfAcquire(Buffer.buffer(parts[0].trim()));

        assertThat(refusal.details()).isEqualTo(new JsonObject(parts[1]));
    }

    private static Throwable refusalOfAcquire(Buffer body) {
        OperationEndpoint acquire = endpoint(Op.LOCK_ACQUIRE);
        return catchThrowable(() -> {
            JsonObject args = acquire.arguments(Map.of("lock", "a"), Map.of(), body);
            throw acquire.explainer(Map.of("lock", "a"), Map.of(), body)
                    .apply(catchThrowable(() -> reader(Op.LOCK_ACQUIRE).accept(args)));
        });
    }

    @Test
    void arguments_nullOrInCapitals_areReadAsTheyAreMeant() {
        Buffer body = Buffer.buffer("{\"holder\":null,\"mode\":\"Shared\",\"leaseId\":\"Keep\"}");

        assertThat(endpoint(Op.LOCK_ACQUIRE).arguments(Map.of("lock", "a"), Map.of(), body))
                .isEqualTo(new JsonObject("{\"lock\":\"a\",\"mode\":\"shared\",\"leaseId\":\"Keep\"}"));
    }

    @Test
    void refusal_ofAVeryLongValue_cutsIt() {
        Buffer body =
                Buffer.buffer(new JsonObject().put("mode", "x".repeat(5000)).encode());

        assertThat(refusalOfAcquire(body).getMessage()).startsWith("mode: ").hasSizeLessThan(200);
    }

    @Test
    void operations_areAllInTheContract_butTheOnesThatNeedASocket() {
        assertThat(ENDPOINTS.keySet())
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(Op.values())
                        .filter(op -> op != Op.WATCH_START && op != Op.WATCH_STOP)
                        .toList());
        assertThat(endpoint(Op.LOCK_BREAK).method()).isEqualTo(HttpMethod.DELETE);
        assertThat(endpoint(Op.LOCK_BREAK).path()).isEqualTo("/v1/locks/{lock}");
    }

    @Test
    void errorCodes_areAllInTheContract() {
        JsonArray codes = DOCUMENT.getJsonObject("components")
                .getJsonObject("schemas")
                .getJsonObject("Error")
                .getJsonObject("properties")
                .getJsonObject("error")
                .getJsonObject("properties")
                .getJsonObject("code")
                .getJsonArray("enum");

        assertThat(codes.stream().map(String::valueOf))
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(ErrorCode.values()).map(ErrorCode::label).toList());
    }

    @Test
    void defaultsAndBounds_areThoseOfTheSettings() {
        ParsedOptions.Locks locks = ParsedOptions.defaults().locks();
        JsonObject schemas = DOCUMENT.getJsonObject("components").getJsonObject("schemas");
        JsonObject acquire = schemas.getJsonObject("AcquireRequest").getJsonObject("properties");

        assertThat(acquire.getJsonObject("ttl").getLong("default"))
                .isEqualTo(locks.ttlDefault().toMillis());
        assertThat(schemas.getJsonObject("Ttl").getLong("minimum"))
                .isEqualTo(WIDEST.ttlMin().toMillis());
        assertThat(schemas.getJsonObject("Ttl").getLong("maximum"))
                .isEqualTo(WIDEST.ttlMax().toMillis());
        assertThat(acquire.getJsonObject("wait").getLong("maximum"))
                .isEqualTo(WIDEST.waitMax().toMillis());
        assertThat(schemas.getJsonObject("LockDocument")
                        .getJsonObject("properties")
                        .getJsonObject("waiters")
                        .getInteger("maxItems"))
                .isEqualTo(LockDocument.MAX_WAITERS);
        assertThat(DOCUMENT.getJsonObject("components")
                        .getJsonObject("parameters")
                        .getJsonObject("Wait")
                        .getString("description"))
                .contains("lets " + VersionedReads.MAX_WAITING);
        assertThat(DOCUMENT.getJsonObject("info").getString("description"))
                .contains("(100 ms)", "(24 h)", "(1 h)", "(1 MiB)", "(32 KiB)");
    }

    @Test
    void check_ofAnAcquire_isCheap() {
        OperationEndpoint acquire = endpoint(Op.LOCK_ACQUIRE);
        JsonObject args = new JsonObject(
                "{\"lock\":\"orders/42\",\"ttl\":60000,\"wait\":5000,\"leaseId\":\"billing-7/0193\",\"holder\":\"b\"}");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 2; round++) {
            long start = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 1000; i++) {
                acquire.schema().check(args);
            }
            best = Math.min(best, threads.getCurrentThreadAllocatedBytes() - start);
        }

        // Unlike processor time, allocation does not depend on the machine's speed. Seen: 9,480 bytes.
        assertThat(best / 1000).as("bytes").isLessThan(20_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"FORBIDDEN", "UNAVAILABLE"})
    void explained_badValueThatTheOperationNeverRead_isABadRequest(ErrorCode code) {
        OperationFailure failure = new OperationFailure(code, "not now");
        OperationEndpoint release = endpoint(Op.LOCK_RELEASE);

        assertThat(release.explainer(Map.of(), Map.of(), needed(Op.LOCK_RELEASE).toBuffer())
                        .apply(failure))
                .isSameAs(failure);
        assertThat(release.explainer(
                                Map.of(),
                                Map.of(),
                                needed(Op.LOCK_RELEASE).put("token", 0).toBuffer())
                        .apply(failure))
                .hasMessageStartingWith("token: 0");
    }
}
