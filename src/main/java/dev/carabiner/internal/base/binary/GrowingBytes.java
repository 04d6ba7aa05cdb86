package dev.carabiner.internal.base.binary;

import dev.carabiner.internal.vertx.Buffers;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that never change, but can be continued without a copy: a value and its continuation share
 * their memory. Only the first continuation of a value gets the place behind it; a second one copies
 * the value. Not safe for use by several threads.
 */
public final class GrowingBytes {
    /** Room for some continuations of a short value, which would otherwise move several times. */
    private static final int SPARE_BYTES = 1 << 10;

    /** What a value and its continuations are written to, one behind the other. */
    private static final class Memory {
        private final byte[] bytes;
        private int used;

        Memory(int capacity) {
            bytes = new byte[capacity];
        }
    }

    private final @Nullable Memory memory;
    private final int length;
    /** Made when it is first asked for: voters seldom read what they keep. */
    private @Nullable Buffer value;

    private GrowingBytes(@Nullable Memory memory, int length, @Nullable Buffer value) {
        this.memory = memory;
        this.length = length;
        this.value = value;
    }

    /**
     * Returns a value that can be continued.
     *
     * @param value must not change from now on
     */
    public static GrowingBytes of(Buffer value) {
        return new GrowingBytes(null, value.length(), value);
    }

    /** Returns a copy of what a continuation has added to a value. {@code Buffer.getBuffer} would copy it twice. */
    public static Buffer added(Buffer value, Buffer continued) {
        byte[] more = continued.getBytes(value.length(), continued.length());
        return Buffers.wrap(more, more.length);
    }

    /** Returns these bytes, followed by more. */
    public GrowingBytes plus(Buffer more) {
        int added = more.length();
        Memory shared = memory;
        if (shared == null || shared.used != length || shared.bytes.length - length < added) {
            shared = new Memory(length + length / 4 + added + SPARE_BYTES);
            toBuffer().getBytes(0, length, shared.bytes, 0);
        }
        more.getBytes(0, added, shared.bytes, length);
        shared.used = length + added;
        return new GrowingBytes(shared, shared.used, null);
    }

    /** Returns the bytes, always as the same object. It must not be changed. */
    public Buffer toBuffer() {
        if (value == null) {
            value = Buffers.wrap(Objects.requireNonNull(memory).bytes, length);
        }
        return value;
    }

    public void addTo(Checksum sum) {
        sum.update(Buffers.view(toBuffer()));
    }

    public int length() {
        return length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GrowingBytes that && toBuffer().equals(that.toBuffer());
    }

    @Override
    public int hashCode() {
        return toBuffer().hashCode();
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
