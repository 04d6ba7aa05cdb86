package dev.carabiner.spring;

import static java.time.DayOfWeek.MONDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.ClassUtils;

/** One thing has one name, in all processes. */
final class NameTemplateTest {
    private static final Method METHOD = ClassUtils.getMethod(Locked.class, "run", Object.class);
    private static final Method TAKE = ClassUtils.getMethod(Locked.class, "take", (Class<?>[]) null);

    interface Locked {
        void run(Object thing);

        void take(
                User user,
                List<String> ids,
                BigDecimal price,
                long id,
                Key key,
                Comparable<?> any,
                Optional<Long> some);
    }

    record Key(@Nullable Object part) {}

    record User(long id, String password) {}

    static Stream<Object> noIds() {
        return Stream.of(
                        new User(1, "hunter2"),
                        new Key(new User(1, "hunter2")),
                        new Key(null),
                        new Object(),
                        new BigDecimal("1.0"),
                        1.5,
                        new byte[1],
                        List.of("hunter2"),
                        Set.of("a", "b"),
                        Map.of("password", "hunter2"),
                        Date.from(Instant.EPOCH),
                        Instant.EPOCH.atOffset(ZoneOffset.UTC))
                .map(Arguments::of);
    }

    static Stream<Arguments> ids() {
        return Stream.of(
                Arguments.of("java.lang.Object@1f2e3d", "java.lang.Object@1f2e3d"),
                Arguments.of(7L, "7"),
                Arguments.of(BigInteger.TEN, "10"),
                Arguments.of(true, "true"),
                Arguments.of(new UUID(0, 1), "00000000-0000-0000-0000-000000000001"),
                Arguments.of(MONDAY, "MONDAY"),
                Arguments.of(LocalDate.of(2027, 1, 8), "2027-01-08"),
                Arguments.of(YearMonth.of(2027, 1), "2027-01"),
                Arguments.of(Instant.EPOCH, "1970-01-01T00:00:00Z"),
                Arguments.of(Optional.of(7), "7"),
                Arguments.of(new Key(7), "Key[part=7]"),
                Arguments.of(new Key(new Key("a")), "Key[part=Key[part=a]]"));
    }

    @ParameterizedTest
    @MethodSource("noIds")
    void valueThatIsNoId_isRefused_byItsTypeAlone(Object thing) {
        assertThatThrownBy(() -> fill("a/#{#thing}", thing))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Locked.run: #thing", thing.getClass().getTypeName(), "expected: an id")
                .hasMessageNotContaining("hunter2");
    }

    /** With another text, processes of two releases would take different locks. */
    @ParameterizedTest
    @MethodSource("ids")
    void id_keepsItsText(Object thing, String text) {
        assertThat(fill("a/#{#thing}", thing)).isEqualTo("a/" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"#user", "#ids", "#price", "#p0"})
    void parameterThatCanHoldNoId_isRefusedBeforeAnyCall(String expression) {
        assertThatThrownBy(() -> new NameTemplate("#{" + expression + "}", TAKE))
                .hasMessageContainingAll(expression, "expected: an id");
    }

    @Test
    void parametersThatCanHoldIds_andFieldsOfOthers_areAllowed() {
        Object[] arguments = {new User(1, "hunter2"), List.of(), BigDecimal.TWO, 3L, new Key(4), "5", Optional.of(6L)};

        assertThat(new NameTemplate("#{#user.id}/#{#price.toString()}/#{#id}/#{#key}/#{#any}/#{#some}", TAKE)
                        .fill(arguments))
                .isEqualTo("1/2/3/Key[part=4]/5/6");
    }

    @Test
    void identityThatTheExpressionTurnsIntoText_isRefused_butNoMailAddress() {
        assertThatThrownBy(() -> fill("#{#thing.toString()}", new Key(new Object())))
                .hasMessageContaining("the identity of an object");
        assertThat(fill("#{#thing.toString()}", "ann@decade.example")).isEqualTo("ann@decade.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "T(Math).abs(#thing)",
                "@keys.of(#thing)",
                "new String(#thing)",
                "#key(#thing)",
                "#thing = 1",
                "T(Math).abs(#thing) ?: 0"
            })
    void expressionThatCanNeverWork_isRefusedBeforeAnyCall(String expression) {
        assertThatThrownBy(() -> new NameTemplate("a/#{" + expression + "}", METHOD))
                .hasMessageContainingAll(expression, "pass it as an argument");
    }

    @Test
    void branchThatIsNeverTaken_staysAllowed() {
        assertThat(fill("#{#thing ?: T(java.util.UUID).randomUUID()}", "a")).isEqualTo("a");
    }

    /** The JDK is compiled without that flag. */
    @Test
    void nameOfAParameter_thatTheCompilerDropped_namesTheFlag() {
        Method method = ClassUtils.getMethod(Comparable.class, "compareTo", Object.class);

        assertThatThrownBy(() -> new NameTemplate("#{#other}", method)).hasMessageContainingAll("[#p0]", "-parameters");
    }

    private static String fill(String template, Object thing) {
        return new NameTemplate(template, METHOD).fill(new Object[] {thing});
    }
}
