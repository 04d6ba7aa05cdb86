package dev.carabiner.internal.lock.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.base.binary.Garbled;
import dev.carabiner.internal.lock.rules.LockValues;
import dev.carabiner.internal.lock.rules.ShardState;
import io.vertx.core.buffer.Buffer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the encoding of a shard in its register: written states read back the same, and other bytes
 * are refused.
 */
final class ShardStateCodecTest {
    @Property(tries = 500)
    void decode_encoded_isTheSame(@ForAll long seed) {
        ShardState shard = new LockValues(seed).shard();
        for (int format = Format.OLDEST_STORED; format <= Format.NEWEST; format++) {
            ShardState read = ShardStateCodec.decode(ShardStateCodec.encode(shard, format));
            assertThat(read).isEqualTo(shard);
            assertThat(read.leases().keySet())
                    .containsExactlyElementsOf(shard.leases().keySet());
        }
    }

    @Property(tries = 50)
    void decode_everyTruncation_isRefused(@ForAll long seed) {
        Buffer bytes = ShardStateCodec.encode(new LockValues(seed).shard(), Format.NEWEST);
        int step = Math.max(1, bytes.length() / 200);
        for (int length = 0; length < bytes.length(); length += step) {
            Buffer cut = bytes.getBuffer(0, length);
            assertThatIllegalArgumentException().isThrownBy(() -> ShardStateCodec.decode(cut));
        }
    }

    @Test
    @Tag("heavy")
    void decode_garbledBytes_isAShardOrAnIllegalArgument() {
        LockValues values = new LockValues(20_261_123);
        int read = 0;
        for (int i = 0; i < 50_000; i++) {
            read += isRead(Garbled.of(values.random(), ShardStateCodec.encode(values.shard(), Format.NEWEST))) ? 1 : 0;
        }
        // Some changes are harmless, such as a letter in a name. If none was, the test has
        // tried nothing.
        assertThat(read).isBetween(1, 49_999);
    }

    private static boolean isRead(Buffer bytes) {
        try {
            ShardStateCodec.decode(bytes).verify();
            return true;
        } catch (IllegalArgumentException expected) {
            return false;
        }
    }

    @Test
    void decode_unknownFormat_isRefusedByItsNumber() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShardStateCodec.decode(Buffer.buffer(new byte[] {99, 0, 0})))
                .withMessage("shard format: 99 (expected: " + Format.readable() + ")");
    }

    @Test
    void decode_bytesTooMany_isRefused() {
        ShardState shard = new LockValues(1).shard();
        // What follows the whole state has to be a change.
        Buffer next = ShardStateCodec.encode(shard, Format.NEWEST).appendByte((byte) 0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShardStateCodec.decode(next))
                .withMessageContaining("ends too early");
    }
}
