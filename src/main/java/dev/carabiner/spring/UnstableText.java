package dev.carabiner.spring;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes a value whose {@code toString} differs between callers, who would each get a lock of
 * their own. It only refuses. A corrected text, such as a sorted set, would change names during a
 * rolling upgrade.
 */
final class UnstableText {
    /** What {@code Object.toString} gives: the name of a class, a lambda or an array, and the hash code. */
    private static final Pattern CLASS_AND_HASH = Pattern.compile(
            "(?<![\\w.$])(\\[+[ZBCSIJFD]|\\[+L[\\w.$]+;|[\\w.$]++(?:/0x\\p{XDigit}+)?)@([0-9a-f]{1,8})(?![\\w.-])");

    private UnstableText() {}

    static boolean hasNoTextOfItsOwn(Object value) {
        return isFromObject(value.getClass(), "toString");
    }

    /** Looks at the text, because a lazy entity, a record or a list passes on that of another object. */
    static boolean showsIdentity(String text, @Nullable ClassLoader classes) {
        return text.indexOf('@') >= 0
                && CLASS_AND_HASH.matcher(text).results().anyMatch(found -> isIdentity(found, classes));
    }

    /** Whether the text lists the elements of a set or a map in an order that each process chooses anew. */
    static boolean showsRandomOrder(Object value) {
        return hasRandomOrder(value)
                || shownParts(value).filter(Objects::nonNull).anyMatch(UnstableText::showsRandomOrder);
    }

    private static boolean isIdentity(MatchResult found, @Nullable ClassLoader classes) {
        if (found.group(1).contains("$$Lambda")) {
            return true;
        }
        try {
            Class<?> type = Class.forName(found.group(1), false, classes);
            // Entities often return getClass().hashCode(), which is the identity of their class.
            return hashesByIdentity(type) || found.group(2).equals(Integer.toHexString(type.hashCode()));
        } catch (ClassNotFoundException | LinkageError otherText) {
            return false;
        }
    }

    private static boolean hashesByIdentity(Class<?> type) {
        return Enum.class.isAssignableFrom(type) || (!type.isInterface() && isFromObject(type, "hashCode"));
    }

    private static boolean hasRandomOrder(Object value) {
        Object keys = value instanceof Map<?, ?> map ? map.keySet() : value;
        if (!isOfTheJdk(value) || !(keys instanceof Set<?> set) || set.size() < 2) {
            return false;
        }
        // Unlike the class of a set, that of its spliterator shows what is behind an unmodifiable view.
        Class<?> table = set.spliterator().getClass().getEnclosingClass();
        boolean isHashed = table == HashMap.class || table == ConcurrentHashMap.class;
        return isHashed
                ? set.stream().anyMatch(key -> key != null && hashesByIdentity(key.getClass()))
                : value.getClass().getName().startsWith("java.util.ImmutableCollections$");
    }

    /** Returns the objects whose texts a collection or a record joins, unless it has a {@code toString} of its own. */
    private static Stream<?> shownParts(Object value) {
        if (isOfTheJdk(value)) {
            return value instanceof Map<?, ?> map
                    ? Stream.concat(map.keySet().stream(), map.values().stream())
                    : value instanceof Collection<?> elements ? elements.stream() : Stream.empty();
        }
        // The compiler makes the toString that it generates for a record final.
        if (value instanceof Record
                && Modifier.isFinal(
                        ClassUtils.getMethod(value.getClass(), "toString").getModifiers())) {
            return Stream.of(value.getClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                    .map(field -> ReflectionUtils.getField(field, value));
        }
        return Stream.empty();
    }

    private static boolean isOfTheJdk(Object value) {
        return value.getClass().getName().startsWith("java.util.");
    }

    private static boolean isFromObject(Class<?> type, String method) {
        return ClassUtils.getMethod(type, method, new Class<?>[0]).getDeclaringClass() == Object.class;
    }
}
