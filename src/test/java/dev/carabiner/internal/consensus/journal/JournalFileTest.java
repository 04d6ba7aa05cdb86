package dev.carabiner.internal.consensus.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class JournalFileTest {
    private static final long SALT = 0x0102030405060708L;

    /** One holds a whole frame of another file, as the metadata of a lease could. */
    private static final List<Buffer> FRAMES = List.of(
            Buffer.buffer("first"),
            Buffer.buffer(),
            JournalFile.frame(SALT + 1, 9, Buffer.buffer("foreign")),
            Buffer.buffer(new byte[40]),
            Buffer.buffer("last"));

    private static Buffer file(int frames) {
        Buffer file = JournalFile.header(SALT);
        IntStream.range(0, frames).forEach(at -> file.appendBuffer(JournalFile.frame(SALT, at + 1, FRAMES.get(at))));
        return file;
    }

    private static Stream<Buffer> changedAt(Buffer file, int at) {
        return IntStream.range(1, 256).mapToObj(bits -> file.copy().setByte(at, (byte) (file.getByte(at) ^ bits)));
    }

    @Test
    void read_cutAtAnyByte_keepsEveryWholeFrame() {
        Buffer file = file(FRAMES.size());
        for (int length = JournalFile.HEADER_BYTES; length <= file.length(); length++) {
            int cut = length;
            int whole = (int) IntStream.rangeClosed(1, FRAMES.size())
                    .filter(frames -> file(frames).length() <= cut)
                    .count();

            JournalFile read = JournalFile.read(file.getBuffer(0, cut));

            assertThat(read.frames()).isEqualTo(FRAMES.subList(0, whole));
            assertThat(read.tornBytes()).isBetween(0, cut - file(whole).length());
            assertThat(read.damage()).isEmpty();
        }
    }

    @Test
    void read_withAnyByteChangedBeforeTheLastFrame_isDamaged() {
        Buffer file = file(FRAMES.size());
        for (int at = 0; at < file(FRAMES.size() - 1).length(); at++) {
            assertThat(changedAt(file, at))
                    .as("byte %d", at)
                    .allMatch(changed -> JournalFile.read(changed).damage().isPresent());
        }
    }

    @Test
    void read_withAnyByteChangedInTheLastFrame_dropsOnlyThatOne() {
        Buffer file = file(FRAMES.size());
        for (int at = file(FRAMES.size() - 1).length(); at < file.length(); at++) {
            assertThat(changedAt(file, at).map(JournalFile::read))
                    .allMatch(read ->
                            read.damage().isEmpty() && read.frames().equals(FRAMES.subList(0, FRAMES.size() - 1)));
        }
    }

    @Test
    void read_withZerosBehindTheLastFrame_takesThemForRoom() {
        Buffer room = Buffer.buffer(new byte[500]);

        assertThat(JournalFile.read(file(2).appendBuffer(room))).isEqualTo(JournalFile.read(file(2)));
        assertThat(JournalFile.read(file(2).appendString("torn").appendBuffer(room))
                        .tornBytes())
                .isEqualTo(4);
    }

    @Test
    void read_withoutAFrameInTheMiddle_isDamaged() {
        Buffer file = file(1).appendBuffer(JournalFile.frame(SALT, 3, FRAMES.get(2)));

        assertThat(JournalFile.read(file).damage()).contains("frame 2 at byte 45 has changed");
    }

    @Test
    void read_ofALengthThatTheFileDoesNotHave_allocatesNothing() {
        Buffer claim = JournalFile.frame(SALT, 2, Buffer.buffer("x".repeat(1 << 20)));

        JournalFile read = JournalFile.read(file(1).appendBuffer(claim, 0, 100));

        assertThat(read.frames()).hasSize(1);
        assertThat(read.tornBytes()).isEqualTo(100);
    }

    @Test
    void read_ofALaterFormat_isRefused() {
        Buffer file = file(2).setInt(8, JournalFile.FORMAT + 1);
        CRC32C sum = new CRC32C();
        sum.update(file.getBytes(0, 20));
        file.setInt(20, (int) sum.getValue());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> JournalFile.read(file))
                .withMessageStartingWith("journal format: 2 (expected: 1;");
    }
}
