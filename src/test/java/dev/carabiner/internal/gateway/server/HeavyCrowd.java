package dev.carabiner.internal.gateway.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.carabiner.internal.gateway.RawPeer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Crowds of clients that send the widest, deepest and slowest requests, within and beyond the default limits. */
final class HeavyCrowd {
    /** A lock that the bystander holds, so that each acquire of it waits. */
    static final String HELD = "held";

    private static final String HOST = "Host: localhost";
    private static final String ACQUIRE = "/v1/locks/" + HELD + "/acquire";
    private static final String WAIT = "{\"wait\":60000}";
    private static final String LONG_HEADER = "X: " + "x".repeat(32_000);
    private static final List<String> SOCKETS = List.of("/v1/ws", "/eventbus/websocket", "/eventbus/0/a/websocket");

    /** A heap of 128 MiB allows 66,000 tokens, or a few more. */
    private static final List<String> IN_BODIES = List.of(
            list("{}", 349_000),
            list("{}", 124_000),
            list("{}", 32_900),
            list("{}", 9_900),
            list("\"a\"", 65_900),
            list("{\"a\":\"a\"}", 16_400),
            list("[".repeat(60) + "]".repeat(60), 545),
            list("9".repeat(400), 2_500),
            names(90_000),
            "[".repeat(500_000) + "]".repeat(500_000),
            "\"" + "\u20ac".repeat(340_000) + "\"",
            "\"" + "x".repeat(1_040_000) + "\"",
            "\"" + "x".repeat(3_000_000) + "\"");

    private static final List<String> IN_FRAMES = List.of(
            list("{}", 21_000),
            list("[".repeat(60) + "]".repeat(60), 500),
            "[".repeat(32_000) + "]".repeat(32_000),
            "\"" + "x".repeat(65_000) + "\"");

    private final int port;
    private final EventBus bus;
    private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();

    /** So many clients, each of which does this on one connection after another. */
    record Wave(String name, int clients, Client client) {}

    interface Client {
        void run(RawPeer peer) throws IOException;
    }

    HeavyCrowd(int port, EventBus bus) {
        this.port = port;
        this.bus = bus;
    }

    /** Returns how often each status has come back. */
    Map<String, Integer> outcomes() {
        return outcomes;
    }

    List<Wave> waves(String gateway) {
        return switch (gateway) {
            case "http" -> http();
            case "websocket" -> webSocket();
            default -> eventBus();
        };
    }

    private List<Wave> http() {
        String padded = " ".repeat(1_000_000) + WAIT;
        String wide = "{\"wait\":60000,\"metadata\":{\"a\":" + list("{}", 335) + "}}";
        byte[] tiny = "GET / HTTP/1.1\r\n\r\n".repeat(20_000).getBytes(US_ASCII);
        return List.of(
                new Wave("wide bodies", 100, this::postWide),
                new Wave("bodies without their end", 300, peer -> {
                    peer.send(head("Content-Length: 1048576"));
                    peer.send(padded.getBytes(US_ASCII));
                    note(peer);
                }),
                new Wave("chunks without their end", 300, peer -> {
                    peer.send(head("Transfer-Encoding: chunked"));
                    peer.send(("f0000\r\n" + padded.substring(0, 900_000)).getBytes(US_ASCII));
                    note(peer);
                }),
                new Wave("padded waits", 300, peer -> post(peer, ACQUIRE, padded, HOST)),
                new Wave("waits with wide metadata", 3_500, peer -> post(peer, ACQUIRE, wide, HOST)),
                new Wave("waits with long headers", 3_500, peer -> post(peer, ACQUIRE, WAIT, HOST, LONG_HEADER)),
                new Wave("headers without their end", 3_500, peer -> {
                    peer.send(("GET /" + "x".repeat(16_000) + " HTTP/1.1\r\n" + LONG_HEADER).getBytes(US_ASCII));
                    note(peer);
                }),
                new Wave("tiny headers without their end", 3_500, peer -> {
                    peer.send(("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(780)).getBytes(US_ASCII));
                    note(peer);
                }),
                new Wave("requests behind a wait", 2_000, peer -> {
                    peer.sendRequest("POST", ACQUIRE, WAIT, HOST);
                    peer.send(tiny);
                    note(peer);
                }));
    }

    private List<Wave> webSocket() {
        return List.of(
                new Wave("wide messages", 100, peer -> {
                    String path = upgrade(peer);
                    while (true) {
                        sendWide(peer, path);
                        RawPeer.Frame reply = peer.readFrame();
                        if (reply.opcode() == RawPeer.CLOSE) {
                            return;
                        }
                        count(reply.text().contains("internal") ? "500" : "reply");
                    }
                }),
                new Wave("replies that nobody reads", 300, peer -> {
                    String path = upgrade(peer);
                    while (true) {
                        sendWide(peer, path);
                    }
                }),
                new Wave("fragments without their end", 3_500, peer -> {
                    var _ = upgrade(peer);
                    peer.sendFrame(false, RawPeer.TEXT, new byte[65_000]);
                    count("close " + peer.readCloseCode());
                }),
                new Wave("frames without their end", 3_500, peer -> {
                    var _ = upgrade(peer, LONG_HEADER);
                    peer.send(new byte[] {(byte) 0x81, (byte) 0xFE, (byte) 0xFF, (byte) 0xFF, 0, 0, 0, 0});
                    peer.send(new byte[65_000]);
                    count("close " + peer.readCloseCode());
                }),
                new Wave("frames with the start of the next", 3_500, peer -> {
                    var _ = upgrade(peer);
                    byte[] head = {(byte) 0x81, (byte) 0xFE, (byte) 0xFD, (byte) 0xE8, 0, 0, 0, 0};
                    peer.send(ByteBuffer.allocate(65_018)
                            .put(head)
                            .put(65_008, head)
                            .array());
                    count("close " + peer.readCloseCode());
                }),
                new Wave("frames beyond the limit", 100, peer -> {
                    var _ = upgrade(peer);
                    peer.sendFrame(true, RawPeer.TEXT, new byte[1 << 20]);
                    count("close " + peer.readCloseCode());
                }));
    }

    private List<Wave> eventBus() {
        List<Object> values = new ArrayList<>();
        IN_BODIES.stream()
                .filter(json -> !json.startsWith("[[[[[[[[[[".repeat(10)))
                .map(Json::decodeValue)
                .forEach(values::add);
        JsonObject metadata = JsonObject.of("a", new JsonArray(list("{}", 335)));
        return List.of(
                new Wave("wide messages", 30, _ -> {
                    Object value = pick(values);
                    pick(List.<Runnable>of(
                                    () -> ask(
                                            "lock.acquire",
                                            JsonObject.of("lock", "a", "metadata", JsonObject.of("a", value))),
                                    () -> ask("lock.renewAll", JsonObject.of("leases", value)),
                                    () -> ask(
                                            "entity.request",
                                            JsonObject.of("entity", "e", "key", "k", "message", value))))
                            .run();
                }),
                new Wave(
                        "waits with wide metadata",
                        3_000,
                        _ -> ask("lock.acquire", JsonObject.of("lock", HELD, "wait", 2_000, "metadata", metadata))));
    }

    /** Runs waves side by side, with this share of their clients, and then ends their connections. */
    void run(List<Wave> waves, int percent, Duration duration) throws InterruptedException {
        List<Thread> clients = new ArrayList<>();
        for (Wave wave : waves) {
            for (int i = 0; i < wave.clients * percent / 100; i++) {
                clients.add(Thread.startVirtualThread(() -> repeat(wave)));
            }
        }
        Thread.sleep(duration);
        clients.forEach(Thread::interrupt); // That closes the socket of a virtual thread.
        for (Thread client : clients) {
            client.join();
        }
    }

    private void repeat(Wave wave) {
        while (!Thread.currentThread().isInterrupted()) {
            try (RawPeer peer = new RawPeer(port)) {
                wave.client.run(peer);
            } catch (IOException closed) {
                count("closed");
            }
            LockSupport.parkNanos(wave.clients * 100_000L);
        }
    }

    private void postWide(RawPeer peer) throws IOException {
        String value = pick(IN_BODIES);
        switch (ThreadLocalRandom.current().nextInt(4)) {
            case 0 -> post(peer, "/v1/locks/a/acquire", "{\"metadata\":{\"a\":" + value + "}}", HOST);
            case 1 -> post(peer, "/v1/locks/a/acquire", "{\"holding\":" + value + "}", HOST);
            case 2 -> post(peer, "/v1/leases/renew", "{\"leases\":" + value + "}", HOST);
            default -> post(peer, "/v1/entities/e/k", "{\"message\":" + value + "}", HOST);
        }
    }

    private void post(RawPeer peer, String path, String body, String... headers) throws IOException {
        peer.sendRequest("POST", path, body, headers);
        note(peer);
    }

    private static byte[] head(String framing) {
        return ("POST " + ACQUIRE + " HTTP/1.1\r\n" + HOST + "\r\n" + framing + "\r\n\r\n").getBytes(US_ASCII);
    }

    private String upgrade(RawPeer peer, String... headers) throws IOException {
        String path = pick(SOCKETS);
        if (peer.upgradeAt(path, port, headers).status() != 101) {
            throw new IOException("refused");
        }
        return path;
    }

    private static void sendWide(RawPeer peer, String path) throws IOException {
        String call = pick(List.of(
                        "\"op\":\"lock.acquire\",\"args\":{\"lock\":\"a\",\"metadata\":{\"a\":%s}}",
                        "\"op\":\"lock.renewAll\",\"args\":{\"leases\":%s}",
                        "\"op\":\"entity.request\",\"args\":{\"entity\":\"e\",\"key\":\"k\",\"message\":%s}",
                        "\"op\":\"ping\",\"args\":{\"a\":%s}"))
                .formatted(pick(IN_FRAMES));
        String bridged = "{\"type\":\"send\",\"address\":\"carabiner\",\"replyAddress\":\"r\",\"body\":{" + call + "}}";
        String text = switch (SOCKETS.indexOf(path)) {
            case 0 -> "{\"id\":1," + call + "}";
            case 1 -> bridged;
            default -> JsonArray.of(bridged).encode();
        };
        peer.sendFrame(true, RawPeer.TEXT, text.getBytes(US_ASCII));
    }

    private void ask(String op, JsonObject args) {
        try {
            bus.request(
                            "carabiner",
                            JsonObject.of("op", op, "args", args),
                            new DeliveryOptions().setSendTimeout(20_000))
                    .toCompletionStage()
                    .handle((_, failure) -> failure instanceof ReplyException refused ? refused.failureCode() : 200)
                    .thenAccept(status -> count("" + status))
                    .toCompletableFuture()
                    .get();
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private void note(RawPeer peer) throws IOException {
        count("" + peer.readResponse(false).status());
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    private static <T> T pick(List<T> choices) {
        return choices.get(ThreadLocalRandom.current().nextInt(choices.size()));
    }

    private static String list(String item, int count) {
        return "[" + (item + ",").repeat(count - 1) + item + "]";
    }

    private static String names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "\"" + i + "\":0").collect(Collectors.joining(",", "{", "}"));
    }
}
