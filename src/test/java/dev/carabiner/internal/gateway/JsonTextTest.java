package dev.carabiner.internal.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests bodies as editors, templates and Windows write them. */
final class JsonTextTest {
    private static final String BODY = "{\r\n\t\"holder\":  \"Zoë\"\r\n}\r\n";

    @ParameterizedTest
    @ValueSource(strings = {BODY, "\uFEFF" + BODY})
    void body_fromNotepad_isRead(String text) {
        assertThat(body(Buffer.buffer(text))).isEqualTo(new JsonObject().put("holder", "Zoë"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", " \r\n", "\uFEFF", "\uFEFF\r\n", "null", "null\n"})
    void body_ofNothing_hasNoArguments(String text) {
        assertThat(body(Buffer.buffer(text))).isEqualTo(new JsonObject());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-UTF-16LE-BOM", "UTF-16", "X-UTF-32LE-BOM", "windows-1252"})
    void body_inAnotherEncoding_isToldSo(String encoding) {
        assertThatThrownBy(() -> body(Buffer.buffer(BODY, encoding)))
                .hasMessage(
                        "body: not UTF-8 (expected: JSON in UTF-8; in PowerShell, write the file with -Encoding utf8)");
    }

    @Test
    void body_withoutAComma_isToldLineAndColumn() {
        assertThatThrownBy(() -> body(Buffer.buffer("{\r\n  \"ttl\": 500\r\n  \"wait\": 5\r\n}")))
                .hasMessage("body: not JSON at line 3, column 3 (expected: a JSON object)");
    }

    private static JsonObject body(Buffer bytes) {
        return JsonText.body(bytes, StrictJson.SMALL);
    }
}
