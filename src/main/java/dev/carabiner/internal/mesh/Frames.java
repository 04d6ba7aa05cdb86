package dev.carabiner.internal.mesh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.vertx.core.buffer.Buffer;

/**
 * The frames of a connection: four bytes for the length of the content, one for the kind, and
 * the content. A longer message travels in several frames, and each but the last has the flag
 * {@link #MORE}. Frames of other kinds may come between them, so a long message delays no
 * urgent one.
 */
final class Frames {
    static final int HEADER_BYTES = 5;
    /** The most bytes of content in one frame. */
    static final int MAX_CONTENT = 64 << 10;

    static final int HELLO = 1;
    static final int WELCOME = 2;
    static final int REFUSED = 3;
    static final int HEARTBEAT = 4;

    static final int MORE = 0x80;

    private Frames() {}

    static Buffer of(int kind, Buffer content) {
        Buffer frame = Buffer.buffer(HEADER_BYTES + content.length());
        return append(frame, kind, content, 0, content.length());
    }

    /** Appends one frame with this part of the content, and returns {@code out}. */
    @CanIgnoreReturnValue
    static Buffer append(Buffer out, int kind, Buffer content, int from, int length) {
        return out.appendInt(length).appendByte((byte) kind).appendBuffer(content, from, length);
    }
}
