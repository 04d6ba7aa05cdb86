package dev.carabiner.internal.base.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tests the smallest elements of the compact form. */
final class BinaryReaderTest {
    @Property
    void number_anyLong_comesBack(@ForAll long value) {
        BinaryReader in = new BinaryReader(new BinaryWriter(10).number(value).toBuffer());
        assertThat(in.number()).isEqualTo(value);
        in.end();
    }

    @Test
    void number_smallOnes_takeOneByte() {
        assertThat(new BinaryWriter(1).number(127).toBuffer().length()).isEqualTo(1);
        assertThat(new BinaryWriter(1).number(128).toBuffer().length()).isEqualTo(2);
        assertThat(new BinaryWriter(1).number(-1).toBuffer().length()).isEqualTo(10);
    }

    @Test
    void id_ofAMember_comesBackAndIsShortIfItIsAUuid() {
        String uuid = "0d9e1c64-7a67-4f0e-9d8c-3a6ad1f0a7b2";
        for (String id : List.of("", "n0#1", uuid, uuid.toUpperCase(Locale.ROOT), "1-2-3-4-5", uuid + "x")) {
            BinaryReader in =
                    new BinaryReader(BinaryWriter.in(Format.NEWEST, 10).id(id).toBuffer());
            in.readFormat("id");
            assertThat(in.id()).isEqualTo(id);
            in.end();
        }
        assertThat(BinaryWriter.in(Format.NEWEST, 10).id(uuid).toBuffer().length())
                .isEqualTo(18);
    }

    @Test
    void number_thatNeverEnds_isRefused() {
        byte[] endless = new byte[64];
        java.util.Arrays.fill(endless, (byte) 0x80);
        assertThatIllegalArgumentException().isThrownBy(() -> new BinaryReader(Buffer.buffer(endless)).number());
    }

    @Test
    void list_wildCount_failsBeforeItAllocates() {
        Buffer bytes = new BinaryWriter(8).number(Integer.MAX_VALUE).tag(1).toBuffer();
        assertThatIllegalArgumentException().isThrownBy(() -> new BinaryReader(bytes).list(BinaryReader::tag));
        assertThatIllegalArgumentException().isThrownBy(() -> new BinaryReader(bytes).text());
    }

    @Property
    void text_anyValidUnicode_comesBack(@ForAll("texts") String value) {
        BinaryReader in = new BinaryReader(new BinaryWriter(10).text(value).toBuffer());
        assertThat(in.text()).isEqualTo(value);
        in.end();
    }

    @net.jqwik.api.Provide
    net.jqwik.api.Arbitrary<String> texts() {
        return net.jqwik.api.Arbitraries.strings()
                .all()
                .filter(text -> text.codePoints().noneMatch(c -> c >= 0xD800 && c <= 0xDFFF));
    }

    @Test
    void writers_thatShareAThread_keepTheirOwnBytes() {
        Buffer first = new BinaryWriter(8).text("first").toBuffer();
        BinaryWriter outer = new BinaryWriter(8).text("Zoë");
        Buffer inner = new BinaryWriter(8).text("inner").toBuffer();
        Buffer whole = outer.bytes(inner).toBuffer();
        Buffer again = outer.toBuffer();
        var _ = new BinaryWriter(1).text("overwrites").toBuffer();

        BinaryReader in = new BinaryReader(whole);
        assertThat(in.text()).isEqualTo("Zoë");
        assertThat(new BinaryReader(in.slice()).text()).isEqualTo("inner");
        assertThat(again).isEqualTo(whole);
        assertThat(new BinaryReader(first).text()).isEqualTo("first");
    }
}
