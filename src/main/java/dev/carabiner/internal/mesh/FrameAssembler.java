package dev.carabiner.internal.mesh;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/** Reassembles a message from its frames. */
final class FrameAssembler {
    private final int maxBytes;

    private Optional<Buffer> partial = Optional.empty();

    FrameAssembler(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Adds the next frame of this kind of traffic.
     *
     * @return the message, if this was its last frame
     */
    Optional<Buffer> add(Buffer content, boolean more) {
        if (partial.isEmpty() && !more) {
            return Optional.of(content);
        }
        Buffer all = partial.orElseGet(Buffer::buffer).appendBuffer(content);
        if (all.length() > maxBytes) {
            throw new FrameReader.BadFrame("a message of over " + maxBytes + " bytes");
        }
        partial = more ? Optional.of(all) : Optional.empty();
        return more ? Optional.empty() : Optional.of(all);
    }
}
