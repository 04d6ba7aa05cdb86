package dev.carabiner.internal.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonMappingTest {
    private static final JsonMapping<SampleMessage> MAPPING = SampleMessage.MAPPING;

    private static Object json(String text) {
        return Json.decodeValue(text.replace('\'', '"'));
    }

    @Test
    void anyValue_throughText_isReadAsWritten() {
        LongStream.range(0, 2_000).forEach(seed -> {
            SampleMessage value = SampleMessage.any(new Random(seed), 4);

            assertThat(MAPPING.read(Json.decodeValue(Json.encode(MAPPING.write(value)))))
                    .as("seed %d", seed)
                    .isEqualTo(value);
        });
    }

    @Test
    void reply_withUnknownFields_isReadWithoutThem() {
        TypedMessages<SampleMessage, SampleMessage> forms = TypedMessages.of(SampleMessage.class, SampleMessage.class);
        LongStream.range(0, 500).forEach(seed -> {
            SampleMessage value = SampleMessage.any(new Random(seed), 2);
            JsonObject written = new JsonObject(Json.encode(MAPPING.write(value)));

            assertThat(forms.readReply(written.put("later", List.of(1))))
                    .as("seed %d", seed)
                    .isEqualTo(value);
        });
    }

    @Test
    void caseOfASealedInterface_isAnObjectWithItsName_andWithoutEmptyOptionals() {
        SampleMessage deposit = new SampleMessage.Deposit(10, Optional.empty());

        assertThat(MAPPING.write(deposit)).hasToString("{\"type\":\"Deposit\",\"amount\":10}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            7                                                  | message
            {}                                                 | message.type
            {'type':'java.util.ArrayList'}                     | message.type
            {'type':'Deposit'}                                 | message.amount
            {'type':'Deposit','amount':'1x'}                   | message.amount
            {'type':'Deposit','amount':1.5}                    | message.amount
            {'type':'Deposit','amount':99999999999999999999}   | message.amount
            {'type':'Deposit','amount':-1}                     | message
            {'type':'Deposit','amount':1,'note':7}             | message.note
            {'type':'Batch','all':[{'type':'Ping'},null]}      | message.all[1]
            {'type':'Batch','all':[],'fees':{'a':'1e9999'}}    | message.fees.a
            {'type':'Batch','all':[],'fees':{'a':0.1}}         | message.fees.a
            {'type':'Deposit','amount':1,'currency':'EUR'}     | message.currency
            {'type':'Deposit','amuont':1}                      | message.amuont
            {'type':'Batch','all':[{'type':'Ping','n':null}]}  | message.all[0].n
            {'type':'Plain','count':2147483648}                | message.count
            {'type':'Plain','count':1,'id':'1-1-1-1-1'}        | message.id
            """)
    void badInput_isRefusedWithItsField(String text, String field) {
        assertThatThrownBy(() -> MAPPING.read(json(text))).isInstanceOfSatisfying(OperationFailure.class, failure -> {
            assertThat(failure.code()).isEqualTo(ErrorCode.BAD_REQUEST);
            assertThat(failure.details().getString("field")).isEqualTo(field);
            assertThat(failure).hasMessageStartingWith(field + ": ").hasMessageContaining("(expected: ");
        });
    }

    @Test
    void caseOfASealedInterface_isNotTakenForAPlainRecord() {
        assertThatThrownBy(() -> TypedMessages.of(SampleMessage.Deposit.class, Void.class)
                        .read(json("{'type':'Withdrawal','amount':1}")))
                .hasMessage("message.type: unknown field (expected: one of [amount, note])");
    }

    @Test
    void double_refusesAnIntegerThatItWouldRound() {
        JsonMapping<Double> doubles = JsonMapping.of("message", Double.class);

        assertThat(doubles.read(json("1152921504606846976"))).isEqualTo(0x1p60);
        assertThat(doubles.read(json("1152921504606847000")))
                .as("as JavaScript writes it")
                .isEqualTo(0x1p60);
        for (String wrong : List.of("9007199254740993", "9223372036854775807", "100000000000000000001", "1e999")) {
            assertThatThrownBy(() -> doubles.read(json(wrong))).hasMessageContaining("a finite number");
        }
    }

    @Test
    void keyOfAMap_withAnUnpairedSurrogate_isRefused() {
        SampleMessage batch = new SampleMessage.Batch(List.of(), Map.of("\ud800", BigDecimal.ONE));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> MAPPING.write(batch))
                .withMessageStartingWith("message.fees: ");
    }

    @Test
    void nesting_beyond64Levels_isRefusedInBothDirections() {
        SampleMessage value = new SampleMessage.Ping();
        for (int i = 0; i < 31; i++) {
            value = new SampleMessage.Batch(List.of(value), Map.of());
        }
        Object deepest = MAPPING.write(value);
        SampleMessage deeper = new SampleMessage.Batch(List.of(value), Map.of());

        assertThat(MAPPING.read(deepest)).isEqualTo(value);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MAPPING.write(deeper))
                .withMessageContaining("64 levels");
        assertThatThrownBy(() -> MAPPING.read(json("{'type':'Batch','fees':{},'all':[" + deepest + "]}")))
                .hasMessageContaining("64 levels");
    }

    @Test
    @SuppressWarnings("NullAway")
    void write_ofNull_namesTheComponent() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MAPPING.write(new SampleMessage.Deposit(1, null)))
                .withMessageStartingWith("message.note: ");
    }

    @Test
    void closedCase_isRefusedAlsoInsideAnOpenOne() {
        JsonMapping<SampleMessage> open =
                JsonMapping.of("message", SampleMessage.class, leaf -> !leaf.equals(SampleMessage.Ping.class));

        assertThatThrownBy(() -> open.read(json("{'type':'Batch','all':[{'type':'Ping'}],'fees':{}}")))
                .hasMessageStartingWith("message.all[0].type: ")
                .hasMessageEndingWith("(expected: one of [Deposit, Batch, Plain, Rich])");
    }

    @Test
    void typeThatCannotBeCarried_isRefusedWithItsComponent() {
        record Loose(Object anything) {}
        record Unordered(List<Collection<String>> tags) {}
        record ByTime(Map<Instant, BigDecimal> prices) {}
        record Twice(Optional<Optional<String>> maybe) {}
        record Generic<T>(T value) {}
        Map.of(
                        Loose.class, "Loose.anything",
                        Unordered.class, "Unordered.tags",
                        ByTime.class, "ByTime.prices",
                        Twice.class, "Twice.maybe",
                        Generic.class, "Generic.value",
                        Typed.class, "Named.type",
                        Runnable.class, "message")
                .forEach((type, where) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> JsonMapping.of("message", type))
                        .withMessageStartingWith(where + ": "));
    }

    private sealed interface Typed permits Named {}

    private record Named(String type) implements Typed {}

    @Test
    void long_inAString_isReadExactlyOrRefused() {
        JsonMapping<Long> longs = JsonMapping.of("message", Long.class);

        assertThat(longs.read("-1234567890123456789")).isEqualTo(-1234567890123456789L);
        for (String wrong : List.of("9223372036854775808", "1.5", "", " 1")) {
            assertThatThrownBy(() -> longs.read(wrong)).hasMessageContaining("an integer");
        }
    }

    @Test
    void time_onTheMinute_isWrittenWithSeconds_andReadAsAnInstantWithOrWithoutThem() {
        OffsetDateTime time = OffsetDateTime.parse("2026-01-31T09:30:00+01:00");
        Object written =
                JsonMapping.of("reply", OffsetDateTime.class, leaf -> true).write(time);
        JsonMapping<Instant> instants = JsonMapping.of("message", Instant.class, leaf -> true);

        assertThat(written).isEqualTo("2026-01-31T09:30:00+01:00");
        assertThat(instants.read(written)).isEqualTo(time.toInstant());
        assertThat(instants.read(time.toString())).isEqualTo(time.toInstant());
    }

    @Test
    void bytes_areReadAsVertxAndJacksonWriteThem() {
        byte[] bytes = {-5, -1};
        JsonMapping<byte[]> mapping = JsonMapping.of("message", byte[].class, leaf -> true);

        assertThat(mapping.read(Json.decodeValue(Json.encode(bytes)))).isEqualTo(bytes);
        assertThat(mapping.read("+/8=")).isEqualTo(bytes);
    }
}
