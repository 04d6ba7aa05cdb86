package dev.carabiner.internal.vertx;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.nio.ByteBuffer;

/** Changes between buffers and arrays without the copy that the public interface of Vert.x makes. */
public final class Buffers {
    private Buffers() {}

    /** Returns a buffer that holds the first bytes of an array, and owns the array from now on. */
    public static Buffer wrap(byte[] bytes, int length) {
        return BufferInternal.buffer(new Wrapped(bytes).writerIndex(length));
    }

    /** Returns the content of a buffer as a part of an array, which must not be changed. */
    public static ByteBuffer view(Buffer buffer) {
        ByteBuf content = ((BufferInternal) buffer).getByteBuf();
        return content.hasArray()
                ? ByteBuffer.wrap(content.array(), content.arrayOffset(), buffer.length())
                : ByteBuffer.wrap(buffer.getBytes());
    }

    /** Wraps an array and can grow, unlike {@code Unpooled.wrappedBuffer}. */
    private static final class Wrapped extends UnpooledHeapByteBuf {
        Wrapped(byte[] bytes) {
            super(UnpooledByteBufAllocator.DEFAULT, bytes, Integer.MAX_VALUE);
        }
    }
}
