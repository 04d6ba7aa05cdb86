package dev.carabiner.internal.mapping;

import dev.carabiner.internal.protocol.EntityArgs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The shapes of {@code Optional}, {@code List}, {@code Set} and {@code Map}. What they read cannot be changed. */
final class ContainerShapes {
    private ContainerShapes() {}

    record OfOptional(Shape item) implements Shape {
        @Override
        public @Nullable Object write(@Nullable Object value, int depth) {
            Optional<?> given = Shape.as(Optional.class, value, "an Optional");
            return given.isEmpty() ? null : item.write(given.get(), depth);
        }

        @Override
        public Object read(@Nullable Object json, int depth) {
            return Optional.ofNullable(json == null ? null : item.read(json, depth));
        }
    }

    record OfList(Shape item) implements Shape {
        @Override
        public Object write(@Nullable Object value, int depth) {
            List<?> given = Shape.as(List.class, value, "a list");
            return new JsonArray(convert(given, item::write, Shape.inside(depth)));
        }

        @Override
        public Object read(@Nullable Object json, int depth) {
            JsonArray given = Shape.as(JsonArray.class, json, "a list");
            return Collections.unmodifiableList(convert(given, item::read, Shape.inside(depth)));
        }

        private static List<@Nullable Object> convert(
                Iterable<?> items, BiFunction<Object, Integer, @Nullable Object> how, int depth) {
            List<@Nullable Object> converted = new ArrayList<>();
            for (Object each : items) {
                try {
                    converted.add(how.apply(each, depth));
                } catch (Misfit misfit) {
                    throw misfit.atIndex(converted.size());
                }
            }
            return converted;
        }
    }

    record OfSet(OfList items) implements Shape {
        @Override
        public Object write(@Nullable Object value, int depth) {
            Set<?> given = Shape.as(Set.class, value, "a set");
            return items.write(new ArrayList<>(given), depth);
        }

        @Override
        public Object read(@Nullable Object json, int depth) {
            Set<Object> read = new LinkedHashSet<>();
            for (Object item : (List<?>) items.read(json, depth)) {
                if (!read.add(item)) {
                    throw Misfit.because("a duplicate", "each item of a set once")
                            .atIndex(read.size());
                }
            }
            return Collections.unmodifiableSet(read);
        }
    }

    record OfMap(Shape item) implements Shape {
        @Override
        public Object write(@Nullable Object value, int depth) {
            Map<?, ?> given = Shape.as(Map.class, value, "a map");
            return new JsonObject(convert(given.entrySet(), item::write, Shape.inside(depth)));
        }

        @Override
        public Object read(@Nullable Object json, int depth) {
            JsonObject given = Shape.as(JsonObject.class, json, "an object");
            return Collections.unmodifiableMap(convert(given, item::read, Shape.inside(depth)));
        }

        private static Map<String, @Nullable Object> convert(
                Iterable<? extends Map.Entry<?, ?>> entries,
                BiFunction<Object, Integer, @Nullable Object> how,
                int depth) {
            Map<String, @Nullable Object> converted = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : entries) {
                if (!(entry.getKey() instanceof String key) || !EntityArgs.isUnicode(key)) {
                    throw Misfit.of(entry.getKey(), "keys that are strings of valid Unicode");
                }
                try {
                    converted.put(key, how.apply(entry.getValue(), depth));
                } catch (Misfit misfit) {
                    throw misfit.inField(key);
                }
            }
            return converted;
        }
    }
}
