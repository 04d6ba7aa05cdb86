package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.protocol.OwnerArgs;
import dev.carabiner.internal.protocol.RingDocuments;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/**
 * The member of a made-up cluster whose page a test opens. The cluster is healthy, and has three
 * members and 47 locks, until the test says otherwise.
 */
final class ShopMember {
    static final GatewaySettings SETTINGS = settings(0);

    final ScriptedOperations operations = new ScriptedOperations();
    private final Gateways gateways;
    private boolean closed;

    private ShopMember(Vertx vertx, GatewaySettings settings) throws Exception {
        gateways = ScriptedGateways.open(vertx, operations, settings);
        answer("cluster.get", ShopDocuments.cluster("whole: all 3 voters are present", 1));
        haveMembers(3);
        haveLocks(47);
    }

    static GatewaySettings settings(int port) {
        return TestGatewaySettings.of("127.0.0.1", port, 1, 65_536, 4_096, 100);
    }

    static ShopMember open(Vertx vertx) throws Exception {
        return open(vertx, SETTINGS);
    }

    static ShopMember open(Vertx vertx, GatewaySettings settings) throws Exception {
        return new ShopMember(vertx, settings);
    }

    /** The address of its dashboard. */
    String page() {
        return "http://127.0.0.1:" + gateways.actualPort() + "/";
    }

    void close() throws Exception {
        if (!closed) {
            closed = true;
            Await.result(gateways.close());
        }
    }

    /** Answers an operation with what this returns. */
    void script(String op, Function<JsonObject, JsonObject> answer) {
        operations.scripts.put(op, args -> Future.succeededFuture(answer.apply(args)));
    }

    void answer(String op, JsonObject result) {
        script(op, args -> result);
    }

    void refuse(ErrorCode code, String message, JsonObject details, String... ops) {
        for (String op : ops) {
            operations.scripts.put(op, args -> Future.failedFuture(new OperationFailure(code, message, details)));
        }
    }

    void haveMembers(int count) {
        answer("members.list", ShopDocuments.members(count));
        haveRing(count, ShopDocuments.ring(count, RingHash.XXH3, 256));
    }

    void haveRing(long version, HashRing ring) {
        answer("ring.get", RingDocuments.ring(version, ring, true));
        script("ring.owner", args -> RingDocuments.owner(OwnerArgs.parse(args), version, ring));
    }

    void haveLocks(int count) {
        script("lock.list", args -> ShopDocuments.page(count, args));
    }
}
