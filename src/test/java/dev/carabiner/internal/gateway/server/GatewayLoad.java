package dev.carabiner.internal.gateway.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures how fast a member serves acquire and release, over HTTP and over WebSockets. Not part of
 * the build; run with the class path and the flags of the tests.
 *
 * <p>Arguments: seconds for each measurement (3), and then the class paths of the builds to compare
 * (default: this one). Several builds are measured in turns, three rounds, because a busy machine
 * slows both down. Each line gives the requests a second, the 99th percentile of their times, and
 * the processor time that the member used for each, which depends least on what else runs.
 *
 * <p>{@link ManySockets} measures idle sockets.
 */
final class GatewayLoad {
    private static final int ROUNDS = 3;
    private static final int[] CONNECTIONS = {1, 16, 64};

    private GatewayLoad() {}

    public static void main(String[] args) throws Exception {
        long seconds = args.length > 0 ? Long.parseLong(args[0]) : 3;
        List<String> builds = args.length > 1
                ? Arrays.asList(args).subList(1, args.length)
                : List.of(System.getProperty("java.class.path"));
        Vertx vertx = Vertx.vertx();
        List<MemberProcess> members = new ArrayList<>();
        try {
            for (String build : builds) {
                members.add(MemberProcess.start(build));
            }
            for (MemberProcess member : members) {
                for (Client.Protocol protocol : Client.Protocol.values()) {
                    var _ = measure(vertx, member, protocol, 16, 2 * seconds); // Warms up.
                }
            }
            for (Client.Protocol protocol : Client.Protocol.values()) {
                for (int connections : CONNECTIONS) {
                    for (int round = 0; round < ROUNDS; round++) {
                        for (int i = 0; i < members.size(); i++) {
                            System.out.printf(
                                    Locale.ROOT,
                                    "%-9s %2d connections, build %d: %s%n",
                                    protocol.name().toLowerCase(Locale.ROOT),
                                    connections,
                                    i + 1,
                                    measure(vertx, members.get(i), protocol, connections, seconds));
                        }
                    }
                }
            }
        } finally {
            members.forEach(MemberProcess::close);
            vertx.close().await(30, TimeUnit.SECONDS);
        }
    }

    private static String measure(
            Vertx vertx, MemberProcess member, Client.Protocol protocol, int connections, long seconds)
            throws Exception {
        NetClient client = vertx.createNetClient();
        double cpu = member.cpuSeconds();
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            clients.add(new Client(protocol, "load-" + i, end));
        }
        Future.all(clients.stream()
                        .map(each -> client.connect(member.port(), "127.0.0.1").compose(each::run))
                        .toList())
                .await(seconds + 30, TimeUnit.SECONDS);
        double took = (System.nanoTime() - start) / 1e9;
        double used = member.cpuSeconds() - cpu;
        client.close().await(10, TimeUnit.SECONDS);
        long[] times = clients.stream()
                .flatMapToLong(each -> each.nanos.stream().mapToLong(Long::longValue))
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "%6.0f requests/s, p99 %5.2f ms, %3.0f us of processor time each",
                times.length / took,
                times[times.length * 99 / 100] / 1e6,
                used * 1e6 / times.length);
    }

    /** Acquires and releases one lock over one connection, one request at a time. */
    private static final class Client {
        /** How a client sends its requests. */
        private enum Protocol {
            HTTP,
            WEBSOCKET
        }

        private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
        private static final String HANDSHAKE = String.join(
                "\r\n",
                "GET /v1/ws HTTP/1.1",
                "Host: 127.0.0.1",
                "Upgrade: websocket",
                "Connection: Upgrade",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                "",
                "");

        private final Protocol protocol;
        private final String lock;
        private final long endNanos;
        private final List<Long> nanos = new ArrayList<>();
        private final Promise<Void> done = Promise.promise();
        private Buffer answer = Buffer.buffer();
        private long count;
        private long askedNanos;

        private Client(Protocol protocol, String lock, long endNanos) {
            this.protocol = protocol;
            this.lock = lock;
            this.endNanos = endNanos;
        }

        private Future<Void> run(NetSocket socket) {
            socket.closeHandler(closed -> done.tryFail("closed by the member"));
            socket.handler(bytes -> onAnswer(socket, bytes));
            if (protocol == Protocol.HTTP) {
                ask(socket);
            } else {
                socket.write(HANDSHAKE).onFailure(done::tryFail);
            }
            return done.future();
        }

        private void onAnswer(NetSocket socket, Buffer bytes) {
            answer.appendBuffer(bytes);
            String text = answer.toString(StandardCharsets.ISO_8859_1);
            boolean upgraded = text.startsWith("HTTP/1.1 101");
            boolean response = upgraded || protocol == Protocol.HTTP;
            if (!(response ? isWholeResponse(text) : isWholeFrame(answer))) {
                return; // It may arrive in pieces.
            }
            answer = Buffer.buffer();
            if (upgraded) {
                ask(socket);
                return;
            }
            if (!text.contains(protocol == Protocol.HTTP ? "HTTP/1.1 200" : "\"ok\":true")) {
                done.tryFail(text);
                return;
            }
            nanos.add(System.nanoTime() - askedNanos);
            if (count % 2 == 1 || System.nanoTime() - endNanos < 0) { // Ends with a release.
                ask(socket);
            } else {
                done.tryComplete();
            }
        }

        private static boolean isWholeResponse(String text) {
            int head = text.indexOf("\r\n\r\n");
            Matcher length = LENGTH.matcher(text);
            return head >= 0 && text.length() >= head + 4 + (length.find() ? Integer.parseInt(length.group(1)) : 0);
        }

        private static boolean isWholeFrame(Buffer bytes) {
            int length = bytes.length() < 4 ? Integer.MAX_VALUE - 4 : bytes.getUnsignedByte(1);
            return bytes.length() >= (length == 126 ? 4 + bytes.getUnsignedShort(2) : 2 + length);
        }

        private void ask(NetSocket socket) {
            String action = count % 2 == 0 ? "acquire" : "release";
            String lease = "\"leaseId\":\"" + lock + "-" + endNanos + "-" + count / 2 + "\"";
            count++;
            Buffer request = protocol == Protocol.HTTP
                    ? http(action, "{" + lease + "}")
                    : frame("{\"id\":" + count + ",\"op\":\"lock." + action + "\",\"args\":{\"lock\":\"" + lock + "\","
                            + lease + "}}");
            askedNanos = System.nanoTime();
            socket.write(request).onFailure(done::tryFail);
        }

        private Buffer http(String action, String body) {
            return Buffer.buffer("POST /v1/locks/" + lock + "/" + action + " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                    + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
        }

        private static Buffer frame(String text) {
            Buffer frame = Buffer.buffer().appendByte((byte) 0x81);
            if (text.length() < 126) {
                frame.appendByte((byte) (0x80 | text.length()));
            } else {
                frame.appendByte((byte) (0x80 | 126)).appendShort((short) text.length());
            }
            return frame.appendInt(0).appendString(text); // A mask of zeroes changes nothing.
        }
    }
}
