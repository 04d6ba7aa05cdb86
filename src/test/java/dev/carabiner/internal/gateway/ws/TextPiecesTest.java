package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketFrame;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextPiecesTest {
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 8, 9, 10, 29})
    void split_withinAnyCharacter_keepsTheMessage(int limit) {
        String message = "\uD83D\uDE00a\u00e9\u20ac".repeat(3);
        List<WebSocketFrame> frames = new ArrayList<>();
        Buffer joined = Buffer.buffer();

        TextPieces.split(message, limit, (frame, size) -> {
            assertThat(frame.binaryData().length()).isEqualTo(size).isLessThanOrEqualTo(limit);
            frames.add(frame);
            joined.appendBuffer(frame.binaryData());
        });

        assertThat(joined.toString()).isEqualTo(message);
        assertThat(frames).filteredOn(WebSocketFrame::isText).containsExactly(frames.get(0));
        assertThat(frames).filteredOn(WebSocketFrame::isFinal).containsExactly(frames.get(frames.size() - 1));
    }
}
