package dev.carabiner.spring;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes the common values whose {@code toString} differs between callers, who would each get a
 * lock of their own. It only refuses. A corrected text, such as a sorted set, would change names
 * during a rolling upgrade.
 */
final class UnstableText {
    /** What {@code Object.toString} gives for an array or a lambda. */
    private static final Pattern ARRAY_OR_LAMBDA =
            Pattern.compile("(\\[[ZBCSIJFD]|\\[L[\\w.$]+;|\\$\\$Lambda[\\w$/]*)@[0-9a-f]{5}");

    /** What it gives for another object: the name of its class, and its hash code. */
    private static final Pattern CLASS_AND_HASH =
            Pattern.compile("(?<![\\w.$])((?:[\\w$]++\\.)*+\\p{Lu}[\\w$]*+)@([0-9a-f]+)");

    private UnstableText() {}

    static boolean hasNoTextOfItsOwn(Object value) {
        return isFromObject(value.getClass(), "toString");
    }

    /** Looks at the text, because a lazy entity, a record or a list passes on that of another object. */
    static boolean showsIdentity(String text, ClassLoader classes) {
        return text.indexOf('@') >= 0
                && (ARRAY_OR_LAMBDA.matcher(text).find()
                        || CLASS_AND_HASH.matcher(text).results().anyMatch(found -> isIdentity(found, classes)));
    }

    /** Whether the text lists the elements of a set or a map in an order that each process chooses anew. */
    static boolean showsRandomOrder(Object value) {
        return hasRandomOrder(value) || parts(value, "toString").anyMatch(UnstableText::showsRandomOrder);
    }

    private static boolean isIdentity(MatchResult found, ClassLoader classes) {
        // A class loader remembers each name that it has failed to load, and callers choose this one.
        if (classes.getResource(ClassUtils.convertClassNameToResourcePath(found.group(1)) + ".class") == null) {
            return false;
        }
        try {
            Class<?> type = Class.forName(found.group(1), false, classes);
            // Entities often return getClass().hashCode(), which is the identity of their class.
            return (!type.isInterface() && isFromObject(type, "hashCode"))
                    || found.group(2).startsWith(Integer.toHexString(type.hashCode()));
        } catch (ClassNotFoundException | LinkageError otherText) {
            return false;
        }
    }

    private static boolean hasRandomOrder(Object value) {
        Object keys = value instanceof Map<?, ?> map && isOfTheJdk(value) ? map.keySet() : value;
        if (!isOfTheJdk(value) || !(keys instanceof Set<?> set) || set.size() < 2) {
            return false;
        }
        // Unlike the class of a set, that of its spliterator shows what is behind an unmodifiable view.
        Class<?> table = set.spliterator().getClass().getEnclosingClass();
        boolean isHashed = table == HashMap.class || table == ConcurrentHashMap.class;
        return isHashed
                ? set.stream().filter(Objects::nonNull).anyMatch(UnstableText::hashesByIdentity)
                : value.getClass().getName().startsWith("java.util.ImmutableCollections$");
    }

    private static boolean hashesByIdentity(Object key) {
        return key instanceof Enum
                || isFromObject(key.getClass(), "hashCode")
                || parts(key, "hashCode").anyMatch(UnstableText::hashesByIdentity);
    }

    /** Returns the objects to which a container of the JDK, or a record's generated method, passes this method on. */
    private static Stream<?> parts(Object value, String method) {
        Stream<?> parts = Stream.empty();
        if (isOfTheJdk(value)) {
            parts = elements(value);
        } else if (value instanceof Record && isGenerated(value.getClass(), method)) {
            parts = Stream.of(value.getClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                    .map(field -> ReflectionUtils.getField(field, value));
        }
        return parts.filter(Objects::nonNull);
    }

    private static Stream<?> elements(Object container) {
        if (container instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        }
        if (container instanceof Optional<?> optional) {
            return optional.stream();
        }
        return container instanceof Collection<?> collection ? collection.stream() : Stream.empty();
    }

    /** The compiler makes the methods that it generates for a record final. */
    private static boolean isGenerated(Class<?> record, String method) {
        return Modifier.isFinal(ClassUtils.getMethod(record, method).getModifiers());
    }

    private static boolean isOfTheJdk(Object value) {
        return value.getClass().getName().startsWith("java.util.");
    }

    private static boolean isFromObject(Class<?> type, String method) {
        return ClassUtils.getMethod(type, method).getDeclaringClass() == Object.class;
    }
}
