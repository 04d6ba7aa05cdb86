package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestJvm;
import dev.carabiner.internal.gateway.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a member with little heap against peers that send tiny requests and read no answers. A parsed
 * request takes ten to twenty times its size, and a member that runs out of memory loses its vote.
 */
class FloodIT {
    private static final int PEERS = 100;
    private static final int ROUNDS = 10;
    /** A round costs the member seconds of processor time, which it shares with other tests. */
    private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(2);

    private static final String UPGRADE = """
            GET /v1/ws HTTP/1.1\r
            Host: localhost\r
            Upgrade: websocket\r
            Connection: Upgrade\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
            \r
            """;

    private final List<Peer> peers = new ArrayList<>();
    private MemberProcess member;

    /** Sends the same bytes again and again. */
    private record Peer(SocketChannel channel, ByteBuffer bytes) {
        /** Sends what the connection takes now. Returns false if the member has closed it. */
        boolean send() {
            try {
                channel.write(bytes.hasRemaining() ? bytes : bytes.rewind());
                return true;
            } catch (IOException closed) {
                return false;
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        member = MemberProcess.start(TestJvm.program(), "-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
        for (Peer peer : peers) {
            peer.channel().close();
        }
    }

    @Test
    void pipelinedRequests_ofManyPeers_doNotFillTheHeap() throws IOException {
        ByteBuffer requests = bytes("GET /openapi.yaml HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(20_000));
        for (int i = 0; i < PEERS; i++) {
            peers.add(new Peer(connect(), requests.duplicate()));
        }

        assertServesDuringFlood();
    }

    @Test
    void tinyFrames_ofManyPeers_doNotFillTheHeap() throws IOException {
        // A whole text frame of two bytes, with a mask of zeros.
        ByteBuffer frames = bytes("\u0081\u0082\0\0\0\0{}".repeat(100_000));
        for (int i = 0; i < PEERS; i++) {
            SocketChannel channel = connect();
            peers.add(new Peer(channel, frames.duplicate()));
            channel.write(bytes(UPGRADE));
            channel.socket().setSoTimeout(20_000);
            assertThat(channel.socket().getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 101");
        }

        assertServesDuringFlood();
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private SocketChannel connect() throws IOException {
        SocketChannel channel = SocketChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4_096);
        channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), member.port()));
        return channel;
    }

    private void assertServesDuringFlood() throws IOException {
        List<Peer> open = new ArrayList<>(peers);
        for (Peer peer : open) {
            peer.channel().configureBlocking(false);
        }
        for (int round = 0; round < ROUNDS; round++) {
            open.removeIf(peer -> !peer.send());
            // The same event loop answers, so it has read from the peers by then.
            try (RawPeer probe = new RawPeer(member.port())) {
                probe.readTimeout(ROUND_TIMEOUT);
                probe.sendRequest("GET", "/health/live", "", "Host: localhost");
                assertThat(probe.readResponse(false).status()).isEqualTo(200);
            }
        }
        assertThat(member.process().isAlive()).isTrue();
    }
}
