package dev.carabiner.internal.consensus.journal;

import dev.carabiner.internal.vertx.Buffers;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The frames of a journal, and their layout. The page {@code journal-format.md} describes each
 * byte.
 *
 * @param format the number that the file states; 0 if its header is damaged
 * @param frames the content of each intact frame, up to the first bad one
 * @param tornBytes how many bytes at the end belong to a write that never completed. Trailing zeros
 *     are preallocated for later frames, and do not count
 * @param damage describes a corruption of bytes that had been synced
 */
public record JournalFile(int format, List<Buffer> frames, int tornBytes, Optional<String> damage) {
    /** The format that this release writes. It reads this one and all earlier ones. */
    public static final int FORMAT = 1;

    /** The name of the file in its directory. */
    public static final String NAME = "journal";

    /** The name under which the last damaged file is kept. */
    public static final String DAMAGED_NAME = "journal.damaged";

    /** The name of the file with the state of the last group that yielded to another one. */
    public static final String SUPERSEDED_NAME = "journal.superseded";

    /** The name of a new file until its checkpoint is synced. */
    static final String NEW_NAME = "journal.new";

    /** All formats have this header, so that each release can tell a later format from damage. */
    static final int HEADER_BYTES = 24;

    static final int FRAME_HEADER_BYTES = 16;

    private static final long MAGIC =
            ByteBuffer.wrap("CRBNJRNL".getBytes(StandardCharsets.US_ASCII)).getLong();
    private static final int FORMAT_AT = 8;
    private static final int SALT_AT = 12;
    private static final int HEADER_SUM_AT = 20;
    private static final int NUMBER_AT = 4;
    private static final int CONTENT_SUM_AT = 8;
    private static final int FRAME_SUM_AT = 12;

    public JournalFile {
        frames = List.copyOf(frames);
    }

    /**
     * @param salt random, so that neither another file's frame nor a user's value passes as a frame
     */
    static Buffer header(long salt) {
        Buffer header = Buffer.buffer(HEADER_BYTES).appendLong(MAGIC).appendInt(FORMAT);
        header.appendLong(salt);
        return header.appendInt(sum(Buffers.view(header)));
    }

    /** @param number 1 for the first frame of a file */
    static Buffer frame(long salt, int number, Buffer content) {
        int contentSum = sum(Buffers.view(content));
        return Buffer.buffer(FRAME_HEADER_BYTES + content.length())
                .appendInt(content.length())
                .appendInt(number)
                .appendInt(contentSum)
                .appendInt(frameSum(salt, content.length(), number, contentSum))
                .appendBuffer(content);
    }

    /**
     * Reads a file. The frames share its memory, so no length in it decides what is allocated.
     *
     * @throws IllegalArgumentException if a later release has written it
     */
    public static JournalFile read(Buffer file) {
        ByteBuffer bytes = Buffers.view(file).slice();
        if (bytes.limit() < HEADER_BYTES
                || bytes.getLong(0) != MAGIC
                || bytes.getInt(HEADER_SUM_AT) != sum(bytes.slice(0, HEADER_SUM_AT))) {
            return new JournalFile(0, List.of(), 0, Optional.of("its header is not that of a journal"));
        }
        int format = bytes.getInt(FORMAT_AT);
        if (format != FORMAT) {
            throw new IllegalArgumentException("journal format: " + Integer.toUnsignedString(format) + " (expected: "
                    + FORMAT + "; start the release that wrote it, or a later one)");
        }
        long salt = bytes.getLong(SALT_AT);
        List<Buffer> frames = new ArrayList<>();
        int at = HEADER_BYTES;
        while (isIntactFrame(bytes, at, salt, frames.size() + 1)) {
            int end = at + FRAME_HEADER_BYTES + bytes.getInt(at);
            frames.add(file.slice(at + FRAME_HEADER_BYTES, end));
            at = end;
        }
        int bad = frames.size() + 1;
        return hasSuccessor(bytes, at, salt, bad)
                ? new JournalFile(format, frames, 0, Optional.of("frame " + bad + " at byte " + at + " has changed"))
                : new JournalFile(format, frames, endBeforeZeros(bytes, at) - at, Optional.empty());
    }

    private static int endBeforeZeros(ByteBuffer bytes, int least) {
        int end = bytes.limit();
        while (end > least && bytes.get(end - 1) == 0) {
            end--;
        }
        return end;
    }

    private static boolean isIntactFrame(ByteBuffer bytes, int at, long salt, int number) {
        if (!isFrameHeader(bytes, at, salt) || bytes.getInt(at + NUMBER_AT) != number) {
            return false;
        }
        int length = bytes.getInt(at);
        return length >= 0
                && length <= bytes.limit() - at - FRAME_HEADER_BYTES
                && bytes.getInt(at + CONTENT_SUM_AT) == sum(bytes.slice(at + FRAME_HEADER_BYTES, length));
    }

    /** Whether a later frame exists. Even its header proves that the bad frame had been synced. */
    private static boolean hasSuccessor(ByteBuffer bytes, int from, long salt, int bad) {
        for (int at = from; at <= bytes.limit() - FRAME_HEADER_BYTES; at++) {
            if (bytes.getInt(at + NUMBER_AT) > bad && isFrameHeader(bytes, at, salt)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFrameHeader(ByteBuffer bytes, int at, long salt) {
        return at <= bytes.limit() - FRAME_HEADER_BYTES
                && bytes.getInt(at + FRAME_SUM_AT)
                        == frameSum(
                                salt,
                                bytes.getInt(at),
                                bytes.getInt(at + NUMBER_AT),
                                bytes.getInt(at + CONTENT_SUM_AT));
    }

    private static int frameSum(long salt, int length, int number, int contentSum) {
        ByteBuffer fields = ByteBuffer.allocate(Long.BYTES + FRAME_SUM_AT);
        return sum(fields.putLong(salt)
                .putInt(length)
                .putInt(number)
                .putInt(contentSum)
                .flip());
    }

    private static int sum(ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
