package dev.carabiner.internal.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.gateway.StrictJson.Malformed;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictJsonTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":[1,-0,2.5,-0.0,1e3,true,false,null,\"x\\u00e9\\ud83d\\ude00\",{},[]],\"\":9223372036854775807}",
                "[9223372036854775808,-9223372036854775808,2147483648,1E-400]",
                "\"text\"",
                " 7 ",
                "true"
            })
    void value_isWhatTheToolkitReads(String text) throws Exception {
        assertThat(StrictJson.ANY.read(text)).hasValue(Json.decodeValue(text));
    }

    @Test
    void number_beyondALong_isExact() throws Exception {
        assertThat(StrictJson.ANY.read("9223372036854775808")).hasValue(BigInteger.ONE.shiftLeft(63));
    }

    @Test
    void null_isEmpty() throws Exception {
        assertThat(StrictJson.ANY.read("null")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "{",
                "[",
                "{]",
                "[1,]",
                "{\"a\":1,}",
                "{\"a\"}",
                "{a:1}",
                "{'a':1}",
                "1 2",
                "{}{}",
                "{} x",
                "// x\n1",
                "NaN",
                "Infinity",
                "-Infinity",
                "+1",
                "01",
                "1.",
                ".5",
                "0x10",
                "1e400",
                "-1e400",
                "[1e999999999]",
                "\"\\x\"",
                "\"\u0001\"",
                "\"a",
                "nul",
                "tru",
                "{\"a\":1,\"a\":2}",
                "{\"a\":1,\"\\u0061\":2}",
                "[{\"b\":{\"c\":1,\"c\":1}}]",
                "\uFEFF{}"
            })
    void text_otherwise_isMalformed(String text) {
        assertThatThrownBy(() -> StrictJson.ANY.read(text)).isInstanceOf(Malformed.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    {"ttl":1,"ttl":2}  | has "ttl" twice (expected: each name once in an object)
                    [{"a":{"b":1,"\\u0062":2}}] | has "b" twice (expected: each name once in an object)
                    '{ttl:1}'          | not JSON at line 1, column 1 (expected: a JSON object)
                    {} {}              | not JSON at line 1, column 4 (expected: a JSON object)
                    {"ttl":1e400}      | has the number 1e400 (expected: numbers up to 1.7e308)
                    {"ttl":1           | not JSON at line 1, column 9 (expected: a JSON object)
                    {"ttl":1,}         | not JSON at line 1, column 10 (expected: a JSON object)
                    """)
    void refusal_saysWhatIsWrong(String text, String message) {
        assertThatThrownBy(() -> StrictJson.ANY.read(text)).hasMessage(message);
    }

    @Test
    void depth_isBounded() throws Exception {
        int most = StrictJson.MAX_DEPTH;
        assertThat(StrictJson.ANY.read("[".repeat(most) + "]".repeat(most)).orElseThrow())
                .isInstanceOf(JsonArray.class);
        for (int depth : new int[] {most + 1, 10_000, 1_000_000}) {
            assertThatThrownBy(() -> StrictJson.ANY.read("[".repeat(depth) + "]".repeat(depth)))
                    .isInstanceOf(Malformed.class);
            assertThatThrownBy(() -> StrictJson.ANY.read("{\"a\":".repeat(depth) + "1" + "}".repeat(depth)))
                    .isInstanceOf(Malformed.class);
        }
    }

    @Test
    void tokens_areBounded() {
        assertThat(StrictJson.ANY.read("[" + "0,".repeat(249_997) + "0]")).isPresent();
        assertThatThrownBy(() -> StrictJson.ANY.read("[" + "0,".repeat(249_998) + "0]"))
                .hasMessage("too many values, names and brackets (expected: at most 250000)");
        assertThatThrownBy(() -> StrictJson.SMALL.read("[" + "{},".repeat(349_000) + "{}]"))
                .hasMessage("too many values, names and brackets (expected: at most 20000)");
    }

    @Test
    void digits_areBounded() throws Exception {
        assertThat(StrictJson.ANY.read("9".repeat(400))).isPresent();
        assertThatThrownBy(() -> StrictJson.ANY.read("9".repeat(401))).isInstanceOf(Malformed.class);
        assertThatThrownBy(() -> StrictJson.ANY.read("0." + "9".repeat(1_000_000)))
                .isInstanceOf(Malformed.class);
    }

    @Test
    void surrogate_alone_isReadSoThatItsFieldCanBeNamed() throws Exception {
        assertThat(StrictJson.ANY.read("{\"lock\":\"\\ud800\"}")).hasValue(new JsonObject().put("lock", "\ud800"));
    }
}
