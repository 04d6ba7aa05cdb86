package dev.carabiner.internal.gateway.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestBudgetTest {
    private static final String UPLOAD = "POST / HTTP/1.1\r\nContent-Length: 30000\r\n\r\n" + "x\n".repeat(15_000);

    private final RequestBudget budget = new RequestBudget(100_000);
    private final List<String> evicted = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"body", "header", "headers", "pipelined"})
    void sender_thatHasHeldMemoryLongest_givesWayToANewOne(String kind) {
        send(connect("ordinary"), "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
        send(
                connect("slow"),
                switch (kind) {
                    case "body" -> UPLOAD.substring(0, 29_000);
                    case "header" -> "GET / HTTP/1.1\r\nX: " + "x".repeat(30_000);
                    case "headers" -> "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(500);
                    default -> "GET / HTTP/1.1\r\n\r\n".repeat(30);
                });
        assertThat(evicted).isEmpty();

        send(connect("new"), UPLOAD);

        assertThat(evicted).containsExactly("slow");
    }

    @Test
    void budget_untilEvictedConnectionsAreFreed_isOverdrawn() {
        String headers = "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(500);
        EmbeddedChannel first = connect("first");
        // An embedded channel frees everything as it closes, so this one is closed but runs no task.
        ReceivedBytes.of(first).orElseThrow().onEviction(() -> first.unsafe().close(first.voidPromise()));
        send(first, headers);
        send(connect("second"), headers);

        assertThat(budget.isOverdrawn()).isTrue();
        first.runPendingTasks();
        assertThat(budget.isOverdrawn()).isFalse();
    }

    @Test
    void request_withItsResponseOrWithoutItsConnection_countsNoMore() {
        EmbeddedChannel answered = connect("answered");
        for (int i = 0; i < 10; i++) {
            send(answered, UPLOAD);
            respond(answered, HttpResponseStatus.OK);
            EmbeddedChannel closed = connect("closed");
            send(closed, UPLOAD);
            closed.finishAndReleaseAll();
        }

        assertThat(evicted).isEmpty();
    }

    @Test
    void body_afterARefusal_doesNotCountButAfterContinueDoes() {
        for (HttpResponseStatus status :
                List.of(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, HttpResponseStatus.CONTINUE)) {
            EmbeddedChannel channel = connect(status.codeAsText().toString());
            send(channel, "POST / HTTP/1.1\r\nContent-Length: 900000\r\n\r\n");
            respond(channel, status);
            send(channel, "x".repeat(200_000));
        }

        assertThat(evicted).containsExactly("100");
    }

    @Test
    void frames_countUntilTheSocketTakesThem() {
        for (String name : List.of("reading", "paused")) {
            EmbeddedChannel channel = socket(name);
            for (int i = 0; i < 2; i++) {
                channel.writeInbound(Unpooled.buffer().writeBytes(frame(40_000)));
                if (name.equals("reading")) {
                    ReceivedBytes.of(channel).orElseThrow().frameTaken(40_000, 0);
                }
            }
        }

        assertThat(evicted).containsExactly("paused");
    }

    @Test
    void buffer_ofATakenFrame_countsWhileTheNextOneHasBegunInIt() {
        for (String name : List.of("whole", "begun", "last")) {
            EmbeddedChannel channel = socket(name);
            int more = name.equals("whole") ? 0 : 10;
            channel.writeInbound(Unpooled.buffer().writeBytes(frame(20_000)).writeBytes(frame(100), 0, more));
            ReceivedBytes.of(channel).orElseThrow().frameTaken(20_000, 0);
        }

        assertThat(evicted).containsExactly("begun");
    }

    private static byte[] frame(int payload) {
        ByteBuffer frame = ByteBuffer.allocate(payload + 8).put((byte) 0x81);
        return (payload < 126
                        ? frame.put((byte) (0x80 | payload))
                        : frame.put((byte) 0xFE).putShort((short) payload))
                .array();
    }

    private EmbeddedChannel socket(String name) {
        EmbeddedChannel channel = connect(name);
        respond(channel, HttpResponseStatus.SWITCHING_PROTOCOLS);
        channel.pipeline().replace(HttpRequestDecoder.class, null, new WebSocket13FrameDecoder(true, false, 65_536));
        return channel;
    }

    private EmbeddedChannel connect(String name) {
        EmbeddedChannel channel = new EmbeddedChannel(
                new HttpRequestDecoder(new HttpDecoderConfig().setMaxHeaderSize(32 << 10)),
                new ChannelInboundHandlerAdapter());
        ReceivedBytes.install(channel.pipeline().lastContext(), budget).onEviction(() -> evicted.add(name));
        return channel;
    }

    private static void send(EmbeddedChannel channel, String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
        channel.releaseInbound();
    }

    private static void respond(EmbeddedChannel channel, HttpResponseStatus status) {
        channel.writeOutbound(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status));
    }
}
