package dev.carabiner.internal.consensus.journal;

import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.gateway.Chance;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** Gives the reader of journals a real one that has been mangled. */
public final class JournalNoise {
    private static final byte[] REAL = real();

    private JournalNoise() {}

    /** Returns the journal that the first release with data directories has written. */
    public static byte[] real() {
        try (InputStream in = JournalNoise.class.getResourceAsStream("/journals/format-1/journal")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns whether the reader trusts the file. It may throw nothing but its one kind of refusal. */
    public static boolean isRead(Chance chance) {
        Buffer file = chance.oneIn(2) ? Buffer.buffer(chance.mangled(REAL.clone())) : withRightChecksums(chance);
        try {
            return JournalContent.read(file).damage().isEmpty();
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    /** Only such a file gets as far as the records. */
    private static Buffer withRightChecksums(Chance chance) {
        List<Buffer> frames = JournalFile.read(Buffer.buffer(REAL)).frames();
        int chosen = chance.below(frames.size());
        Buffer file = JournalFile.header(1);
        for (int at = 0; at < frames.size(); at++) {
            byte[] content = frames.get(at).getBytes();
            if (at == chosen) {
                content = content.length == 0 || chance.oneIn(4) ? chance.bytes(40) : chance.mangled(content);
            }
            file.appendBuffer(JournalFile.frame(1, at + 1, Buffer.buffer(content)));
        }
        return file;
    }
}
