package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The values that may be part of a lock's name: one thing has one text, in all processes, and that text has no other field. */
final class Ids {
    static final String EXPECTED =
            "an id: a string, an integer, a UUID, an enum, a date without a zone, or a record of one of these";

    private static final List<Class<?>> TYPES = List.of(
            CharSequence.class,
            Character.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            UUID.class,
            Enum.class,
            Instant.class,
            LocalDate.class,
            LocalDateTime.class,
            LocalTime.class,
            MonthDay.class,
            Year.class,
            YearMonth.class);

    private Ids() {}

    static boolean isId(@Nullable Object value) {
        if (value != null && isRecordOfOne(value.getClass())) {
            Method accessor = value.getClass().getRecordComponents()[0].getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            return isId(ReflectionUtils.invokeMethod(accessor, value));
        }
        return TYPES.stream().anyMatch(type -> type.isInstance(value));
    }

    /** Whether a parameter of this type can ever hold an id. An enum or a record may implement an interface, and the caller unwraps an {@code Optional}. */
    static boolean fits(Class<?> parameter) {
        boolean isContainer = Iterable.class.isAssignableFrom(parameter) || Map.class.isAssignableFrom(parameter);
        return (parameter.isInterface() && !isContainer)
                || isRecordOfOne(parameter)
                || parameter == Optional.class
                || TYPES.stream()
                        .anyMatch(type -> ClassUtils.isAssignable(type, parameter) || parameter.isAssignableFrom(type));
    }

    private static boolean isRecordOfOne(Class<?> type) {
        return type.isRecord() && type.getRecordComponents().length == 1;
    }
}
