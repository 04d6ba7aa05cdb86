package dev.carabiner.internal.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.build.Seeds;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the mesh reads from a connection, also if a stranger has written it. */
class MeshDecodingTest {
    private static final Hello HELLO = Hello.of("test", "a", "life", Map.of("locks.shards", "32"));

    @Test
    void frames_cutAnywhere_comeOutWhole() {
        Buffer all = Buffer.buffer();
        SendQueue queue = new SendQueue();
        assertThat(queue.add(Traffic.LOCKS, Buffer.buffer("one"))).isTrue();
        assertThat(queue.add(Traffic.LOCKS, Buffer.buffer(new byte[150_000]))).isTrue();
        assertThat(queue.add(Traffic.CONSENSUS, Buffer.buffer())).isTrue();
        while (!queue.isEmpty()) {
            queue.takeInto(all, all.length() + 1);
        }
        for (int step : new int[] {1, 7, 4096, 100_000, all.length()}) {
            FrameReader reader = new FrameReader(Frames.MAX_CONTENT);
            FrameAssembler assembler = new FrameAssembler(1 << 20);
            List<Integer> lengths = new ArrayList<>();
            for (int at = 0; at < all.length(); at += step) {
                reader.read(all.getBuffer(at, Math.min(all.length(), at + step)), (kind, content) -> {
                    assembler
                            .add(content, (kind & Frames.MORE) != 0)
                            .ifPresent(message -> lengths.add(message.length()));
                    return true;
                });
            }
            assertThat(lengths).as("in steps of %s", step).containsExactly(0, 3, 150_000);
        }
    }

    @Test
    void queue_thatIsFull_refusesTheNextMessage() {
        SendQueue queue = new SendQueue();
        int messages = 0;
        while (queue.add(Traffic.CONSENSUS, Buffer.buffer(new byte[1 << 20]))) {
            messages++;
        }

        assertThat(messages).isEqualTo(16);
        assertThat(queue.add(Traffic.LOCKS, Buffer.buffer("x"))).isTrue();
    }

    @Test
    void hello_ofANewerRelease_isRead() {
        Buffer newer = HELLO.withNumber(3)
                .toBuffer()
                .toJsonObject()
                .put("news", List.of(1))
                .toBuffer();

        assertThat(Hello.of(newer)).isEqualTo(HELLO.withNumber(3));
        assertThat(HELLO.refusal(Hello.of(newer))).isEmpty();
    }

    @Test
    void refusal_ofAnotherFormat_namesBoth() {
        Hello later = new Hello(new Hello.Formats(98, 99), "test", "b", "life", 1, Map.of(), Map.of());

        assertThat(HELLO.refusal(later))
                .isEqualTo(Optional.of("format of messages: " + HELLO.formats()
                        + " here, 98 to 99 there (expected: one in common; stop all members to change the format)"));
    }

    @Test
    @Tag("seeded")
    void anyBytes_areReadOrRefusedInTheOneForm() {
        long first = Seeds.forInputs();
        int inputs = Integer.getInteger("carabiner.fuzz.inputs", 20_000);
        int read = 0;
        for (long seed = first; seed < first + inputs; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] bytes = Frames.of(Frames.HELLO, HELLO.toBuffer()).getBytes();
            for (int i = random.nextInt(4); i > 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            int[] frames = {0};
            try {
                new FrameReader(Hello.MAX_BYTES).read(Buffer.buffer(bytes), (kind, content) -> {
                    frames[0] += Hello.of(content).name().isEmpty() ? 0 : 1;
                    return true;
                });
            } catch (FrameReader.BadFrame | IllegalArgumentException refused) {
                continue;
            } catch (RuntimeException | Error other) {
                throw new AssertionError("with -Dcarabiner.fuzz.seed=" + seed, other);
            }
            read += frames[0];
        }
        assertThat(read).isPositive();
        assertThatThrownBy(() -> Hello.of(Buffer.buffer("{}"))).isInstanceOf(IllegalArgumentException.class);
    }
}
