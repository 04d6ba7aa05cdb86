package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.Checked;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.protocol.Downgraded;
import dev.carabiner.internal.protocol.Granted;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.LockPage;
import dev.carabiner.internal.protocol.MemberDocuments;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.OwnerArgs;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.protocol.RenewedAll;
import dev.carabiner.internal.protocol.RingDocuments;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Operations that answer with a document of each kind, with all fields set, or fail with the
 * configured code.
 */
public final class WireOperations implements Operations {
    private static final LockName LOCK = new LockName("orders/42");
    private static final LeaseId LEASE = new LeaseId("billing-7/0193");
    private static final long TOKEN = 1_843_772_417_835_009L;
    private static final Duration TTL = Duration.ofSeconds(60);
    private static final HashRing OLD = HashRing.of(RingHash.XXH3, 64, List.of(RingMember.of("node-1")));
    private static final HashRing RING = HashRing.of(
            RingHash.XXH3, 64, List.of(RingMember.of("node-1"), new RingMember("node-2", 2, Optional.of("b"))));

    volatile Optional<ErrorCode> failure = Optional.empty();

    /** Opens ready gateways with these operations behind them. Returns the port. */
    int serve(Vertx vertx) throws Exception {
        return Await.result(Gateways.open(
                        vertx,
                        this,
                        () -> Future.succeededFuture(Readiness.Verdict.READY),
                        TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 65_536, 100),
                        GatewayInstrumentation.NONE))
                .actualPort();
    }

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        return new Session() {
            @Override
            public Future<JsonObject> call(String op, JsonObject args) {
                return failure.<Future<JsonObject>>map(code -> Future.failedFuture(failed(code)))
                        .orElseGet(() -> Future.succeededFuture(example(op, args)));
            }

            @Override
            public Future<JsonObject> welcome() {
                return Future.succeededFuture(new WelcomeDocument(
                                "shop",
                                "node-1",
                                List.of("node-1", "node-2", "node-3"),
                                new LockBounds(TTL, Duration.ofMillis(100), TTL, TTL),
                                List.of("http://10.0.0.5:8080"))
                        .toJson()
                        .put("features", new JsonArray(WelcomeDocument.FEATURES)));
            }

            @Override
            public void actAs(Caller next) {}

            @Override
            public Future<Void> retire() {
                return Future.succeededFuture();
            }

            @Override
            public void close(Close cause) {}
        };
    }

    private static OperationFailure failed(ErrorCode code) {
        JsonObject details = code == ErrorCode.HELD
                ? new JsonObject()
                        .put("holders", lock().toJson().getJsonArray("holders"))
                        .put("waiting", 2)
                : new JsonObject();
        return new OperationFailure(code, "because the test says so", details);
    }

    /** An answer with the form that real members give. */
    public static JsonObject example(String op, JsonObject args) {
        return switch (Op.parse(op)) {
            case LOCK_ACQUIRE ->
                Granted.toJson(new Grant(
                        new LeaseRequest(
                                new LeaseKey(LOCK, LEASE),
                                LockMode.PERMIT,
                                2,
                                5,
                                TTL.toMillis(),
                                "billing-7",
                                "{}",
                                ""),
                        new FencingToken(TOKEN),
                        TTL.toMillis(),
                        3));
            case LOCK_RENEW -> new Renewed(LOCK, LEASE, TOKEN, TTL).toJson();
            case LOCK_RENEW_ALL -> renewedAll();
            case LOCK_RELEASE -> new Released(LOCK, LEASE, TOKEN).toJson();
            case LOCK_DOWNGRADE -> new Downgraded(LOCK, LEASE, TOKEN).toJson();
            case LOCK_CANCEL -> new Cancelled(LOCK, LEASE, true, Optional.of(TOKEN)).toJson();
            case LOCK_GET -> lock().toJson();
            case LOCK_NAMES -> new NamesPage(List.of("orders/42"), Optional.of("orders/42")).toJson();
            case LOCK_HISTORY ->
                JsonObject.of("lock", "orders/42", "leases", JsonArray.of(), "incomplete", JsonArray.of());
            case ENTITY_REQUEST -> JsonObject.of("reply", 110);
            case COUNTER_GET, COUNTER_ADD -> JsonObject.of("value", 42);
            case COUNTER_COMPARE_AND_SET -> JsonObject.of("set", true);
            case ENTITY_HOSTS -> JsonObject.of("entity", "accounts", "hosts", JsonArray.of());
            case LOCK_DEADLOCKS -> JsonObject.of("deadlocks", JsonArray.of(), "silent", JsonArray.of());
            case LOCK_LIST -> new LockPage(List.of(lock(), free()), Optional.of("orders/43")).toJson();
            case LOCK_CHECK -> new Checked(LOCK, TOKEN, true, TOKEN).toJson();
            case LOCK_BREAK -> new Broken(LOCK, List.of(new Broken.Lease(TOKEN, "billing-7"))).toJson();
            case RING_OWNER -> RingDocuments.owner(OwnerArgs.parse(args), 7, RING);
            case RING_DIFF -> RingDocuments.diff(6, 7, OLD.diff(RING));
            case WATCH_START -> watching(args.getJsonArray("topics"));
            case CLUSTER_BEGIN_ANEW -> JsonObject.of("group", "117667706470400000/5d0c7c5e@10.0.0.3:5901");
            case MEMBERS_DRAIN ->
                new JsonObject().put("name", args.getString("name")).put("drained", true);
            case CLUSTER_HEALTH -> JsonObject.of("contact", 740);
            case CLUSTER_GET ->
                new ClusterDocument(
                                "shop",
                                Optional.empty(),
                                "node-1",
                                3,
                                new ClusterDocument.Raft(
                                        "3",
                                        List.of("node-1", "node-2", "node-3"),
                                        List.of("node-1", "node-2"),
                                        List.of("10.0.0.7:5901"),
                                        List.of("node-1"),
                                        List.of(),
                                        Map.of("node-1", 100),
                                        3,
                                        1,
                                        "whole: all 3 voters are present",
                                        Optional.of("node-1"),
                                        Optional.of("117/node-1"),
                                        4,
                                        Optional.of(Instant.ofEpochSecond(1_795_000_000)),
                                        Optional.of("node-1")),
                                "0.1.0",
                                1_795_000_000,
                                3,
                                List.of())
                        .toJson();
            case RING_GET -> RingDocuments.ring(7, RING, true);
            case MEMBERS_LIST -> MemberDocuments.list(7, List.of(member("node-1", true)), Reach.NONE);
            case WATCH_STOP -> new JsonObject().put("watching", new JsonArray());
        };
    }

    private static JsonObject renewedAll() {
        LeaseArgs lease = new LeaseArgs(LOCK, LEASE, Optional.empty());
        return new RenewedAll(List.of(
                        new RenewedAll.Succeeded(TTL.toMillis()),
                        new RenewedAll.Succeeded(5_000),
                        new RenewedAll.Failed(failed(ErrorCode.LOST))))
                .toJson(new RenewAllArgs(List.of(lease, lease, lease), RenewalTimeout.DEFAULT));
    }

    private static JsonObject watching(JsonArray topics) {
        JsonObject state = new JsonObject()
                .put("ring", RingDocuments.ring(7, RING, true))
                .put(
                        "members",
                        MemberDocuments.list(7, List.of(member("node-1", false), member("node-2", true)), Reach.NONE));
        return new JsonObject().put("watching", topics).put("state", state);
    }

    private static Member member(String name, boolean full) {
        return new Member(
                name,
                "0d9e1c64",
                full ? MemberState.LEAVING : MemberState.JOINING,
                full ? Optional.of("b") : Optional.empty(),
                2.5,
                "10.0.0.5:5801",
                full ? Optional.of("http://10.0.0.5:8080") : Optional.empty(),
                1_795_000_000,
                full ? 3 : 0,
                1,
                full ? "1.2.3" : "",
                !full,
                true);
    }

    private static LockDocument lock() {
        LockDocument.Holder holder = new LockDocument.Holder(
                Optional.of(LEASE),
                "billing-7",
                TOKEN,
                2,
                TTL,
                Duration.ofMillis(-5),
                1_795_000_000,
                3,
                new JsonObject().put("job", new JsonObject().put("run", 12)));
        LockDocument.Waiter waiter =
                new LockDocument.Waiter(Optional.empty(), "", 1, LockMode.SHARED, Duration.ofMillis(812));
        return new LockDocument(
                LOCK,
                Optional.of(LockMode.PERMIT),
                Optional.of(10),
                TOKEN,
                List.of(holder),
                List.of(waiter),
                1,
                Optional.of("node-2"),
                17);
    }

    private static LockDocument free() {
        return new LockDocument(
                new LockName("orders/43"),
                Optional.empty(),
                Optional.empty(),
                0,
                List.of(),
                List.of(),
                0,
                Optional.empty(),
                0);
    }
}
