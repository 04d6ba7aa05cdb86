package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.http.ContractExamples.Request;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends the example requests of the HTTP contract over a WebSocket, and tests both sides against
 * the AsyncAPI document.
 */
@ExtendWith(VertxExtension.class)
class MessageContractIT {
    private static final Contract CONTRACT = Contract.load();
    private static final WireOperations OPERATIONS = new WireOperations();
    private static int port;

    @BeforeAll
    static void open(Vertx vertx) throws Exception {
        port = OPERATIONS.serve(vertx);
    }

    @BeforeEach
    void succeed() {
        OPERATIONS.failure = Optional.empty();
    }

    static Stream<Request> requests() {
        return new ContractExamples(
                        ContractCompiler.parsed(CONTRACT.document().bytes().toString()))
                .requests().stream()
                        .filter(request -> Op.find(request.operation()).isPresent());
    }

    @ParameterizedTest
    @MethodSource("requests")
    void exampleRequest_isAnsweredAsTheContractSays(Request request) throws Exception {
        JsonObject message = message(request);
        SocketMessages.check(request.operation(), message);
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port).status()).isEqualTo(101);
            peer.sendText(message.encode());

            SocketMessages.check(request.operation() + ".answer", peer.readJson());
        }
    }

    /** Turns a request over HTTP into one over a WebSocket. */
    private static JsonObject message(Request request) {
        OperationEndpoint endpoint = CONTRACT.endpoints().stream()
                .filter(one -> one.op().label().equals(request.operation()))
                .findFirst()
                .orElseThrow();
        String[] target = request.target().split("\\?", 2);
        Map<String, String> names = new LinkedHashMap<>();
        Matcher variable = Pattern.compile("\\{(\\w+)}").matcher(endpoint.path());
        for (int group = 1; variable.find(); group++) {
            Matcher value = Pattern.compile(endpoint.path().replaceAll("\\{\\w+}", "([^/]+)"))
                    .matcher(target[0]);
            assertThat(value.matches()).isTrue();
            names.put(variable.group(1), decoded(value.group(group)));
        }
        Map<String, String> query = new LinkedHashMap<>();
        if (target.length > 1) {
            Arrays.stream(target[1].split("&", -1))
                    .map(one -> one.split("=", 2))
                    .forEach(one -> {
                        query.put(one[0], decoded(one[1]));
                    });
        }
        JsonObject args = endpoint.arguments(names, query, Buffer.buffer(request.body()));
        if (endpoint.op() == Op.RING_GET || endpoint.op() == Op.MEMBERS_LIST) {
            args.clear(); // On a WebSocket, a client watches instead of waiting for a version.
        }
        return new JsonObject().put("id", 1).put("op", request.operation()).put("args", args);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void failure_ofEachCode_isAsTheContractSays(ErrorCode code) throws Exception {
        OPERATIONS.failure = Optional.of(code);
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port).status()).isEqualTo(101);
            peer.sendText("{\"id\": 1, \"op\": \"cluster.get\"}");

            SocketMessages.check("failure", peer.readJson());
        }
    }

    @Test
    void greeting_isAsTheContractSays() throws Exception {
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Sec-WebSocket-Protocol: carabiner.v1")
                            .status())
                    .isEqualTo(101);

            SocketMessages.check("hello", peer.readJson());
            SocketMessages.check("welcome", peer.readJson());
        }
    }
}
