package dev.carabiner.internal.mesh;

import io.vertx.core.buffer.Buffer;

/** Splits the bytes of a connection into frames. Invalid input causes a {@link BadFrame}. */
final class FrameReader {
    /** Never written to. */
    private static final Buffer NOTHING = Buffer.buffer(0);

    private Buffer rest = NOTHING;
    private int maxContent;

    @FunctionalInterface
    interface Sink {
        /**
         * Called with each frame, in order.
         *
         * @param kind with the flag {@link Frames#MORE}
         * @param content shares the memory of the input
         * @return whether to continue; if not, the rest of the input is dropped
         */
        boolean frame(int kind, Buffer content);
    }

    /** Reports that the peer does not speak this protocol. */
    static final class BadFrame extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BadFrame(String message) {
            super(message, null, false, false);
        }
    }

    FrameReader(int maxContent) {
        this.maxContent = maxContent;
    }

    /** Sets the most bytes of content that a frame may have from now on. */
    void limit(int bytes) {
        maxContent = bytes;
    }

    /** Passes all frames that are complete now to the sink. */
    void read(Buffer arrived, Sink sink) {
        Buffer all = rest.length() == 0 ? arrived : rest.appendBuffer(arrived);
        int at = 0;
        while (all.length() - at >= Frames.HEADER_BYTES) {
            int length = all.getInt(at);
            if (length < 0 || length > maxContent) {
                throw new BadFrame("a frame of " + Integer.toUnsignedString(length) + " bytes (expected: at most "
                        + maxContent + ")");
            }
            int end = at + Frames.HEADER_BYTES + length;
            if (all.length() < end) {
                break;
            }
            if (!sink.frame(all.getByte(at + 4) & 0xFF, all.slice(at + Frames.HEADER_BYTES, end))) {
                rest = NOTHING;
                return;
            }
            at = end;
        }
        // A frame that is not complete yet keeps its buffer, so a long one is copied only once.
        rest = at == all.length() ? NOTHING : at == 0 ? all : all.getBuffer(at, all.length());
    }
}
