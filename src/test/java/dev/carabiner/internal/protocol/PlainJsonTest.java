package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.StrictJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainJsonTest {
    private static final String ACQUIRE = "{\"id\":7,\"op\":\"lock.acquire\",\"args\":{\"lock\":\"orders/42\","
            + "\"ttl\":0,\"token\":9007199254740991,\"holder\":\"\",\"a\":true,\"b\":false}}";

    @Test
    void read_anOrdinaryRequest_takesTheShortcut() {
        JsonObject frame = PlainJson.read(ACQUIRE).orElseThrow();

        assertThat(frame).isEqualTo(new JsonObject(ACQUIRE));
        assertThat(frame.getValue("id")).isEqualTo(7);
        assertThat(frame.getJsonObject("args").getValue("token")).isEqualTo(9_007_199_254_740_991L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{} ",
                "{\"a\":1,\"a\":2}",
                "{\"a\":1,}",
                "{\"a\":01}",
                "{\"a\":-1}",
                "{\"a\":1.5}",
                "{\"a\":1e3}",
                "{\"a\":9999999999999999999}",
                "{\"a\":null}",
                "{\"a\":truer}",
                "{\"a\":\"\\n\"}",
                "{\"a\":\"é\"}",
                "{\"a\":{\"b\":{}}}"
            })
    void read_anyOtherText_leavesItToTheFullParser(String text) {
        assertThat(PlainJson.read(text)).isEmpty();
    }

    @Test
    void read_aDamagedRequest_acceptsOnlyWhatTheFullParserReadsAlike() throws StrictJson.Malformed {
        Random random = new Random(1);
        String characters = "{}[]\":,\\ 019.-etfa\n\0é";
        int accepted = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder(ACQUIRE);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                int from = random.nextInt(characters.length());
                text.replace(at, at + random.nextInt(3), characters.substring(from, from + random.nextInt(2)));
            }
            Optional<JsonObject> read = PlainJson.read(text.toString());
            if (read.isPresent()) {
                accepted++;
                assertThat(StrictJson.ANY.read(text.toString())).contains(read.get());
                assertThat(PlainJson.write(read.get())).isEqualTo(text.toString());
            }
        }
        assertThat(accepted).isBetween(1_000, 19_000);
    }

    static Stream<Object> values() {
        return Stream.of(
                "plain ~",
                "a \"quote\"",
                "back\\slash",
                "line\n",
                "订单",
                -1,
                Long.MIN_VALUE,
                1.5,
                true,
                null,
                Instant.EPOCH,
                Map.of("a", 1),
                JsonArray.of(1),
                JsonObject.of(),
                JsonObject.of("a", JsonObject.of("b", 1)));
    }

    @ParameterizedTest
    @MethodSource("values")
    void write_anyValue_givesTheTextOfVertx(Object value) {
        JsonObject frame = new JsonObject()
                .put("id", 1)
                .put("value", value)
                .put("result", new JsonObject().put("" + value, value));

        assertThat(PlainJson.write(frame)).isEqualTo(frame.encode());
    }
}
