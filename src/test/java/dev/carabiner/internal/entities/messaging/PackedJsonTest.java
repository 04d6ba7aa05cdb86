package dev.carabiner.internal.entities.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

final class PackedJsonTest {
    private static final JsonObject SAMPLE = JsonObject.of(
            "flag", true,
            "numbers", JsonArray.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, 0.5, -0.0, Double.MAX_VALUE),
            "gr\u00f6\u00dfe", JsonObject.of("", "\uD83D\uDE00", "none", new JsonArray()));

    private static Object nested(int levels) {
        return levels == 0 ? "leaf" : JsonArray.of(nested(levels - 1));
    }

    @Test
    void eachKindOfValue_comesBackAsItWas() {
        assertThat(PackedJson.unpack(PackedJson.pack(SAMPLE))).hasToString(SAMPLE.encode());
        assertThat(PackedJson.unpack(PackedJson.pack(7))).isEqualTo(7L);
        assertThat(PackedJson.unpack(PackedJson.pack(null))).isNull();
        assertThat(PackedJson.unpack(PackedJson.pack(nested(64)))).isEqualTo(nested(64));
    }

    @Test
    void body_thatIsCutOrTooDeepOrUntyped_isRefused() {
        Buffer whole = PackedJson.pack(SAMPLE);
        for (int length = 0; length < whole.length(); length++) {
            Buffer cut = whole.getBuffer(0, length);
            assertThatIllegalArgumentException().isThrownBy(() -> PackedJson.unpack(cut));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> PackedJson.unpack(PackedJson.pack(nested(65))));
        assertThatIllegalArgumentException().isThrownBy(() -> PackedJson.unpack(SAMPLE));
    }
}
