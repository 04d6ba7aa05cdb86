package dev.carabiner.internal.mapping;

import org.jspecify.annotations.Nullable;

/** Converts the values of one type. Both methods throw a {@link Misfit}. */
interface Shape {
    int DEPTH_LIMIT = 64;

    /** Returns the JSON of a value that lies within {@code depth} objects and lists. */
    @Nullable
    Object write(@Nullable Object value, int depth);

    @Nullable
    Object read(@Nullable Object json, int depth);

    /** Returns the depth inside an object or list. */
    static int inside(int depth) {
        if (depth >= DEPTH_LIMIT) {
            throw Misfit.because("nested too deeply", "at most " + DEPTH_LIMIT + " levels");
        }
        return depth + 1;
    }

    static <T> T as(Class<T> type, @Nullable Object value, String expected) {
        if (!type.isInstance(value)) {
            throw Misfit.of(value, expected);
        }
        return type.cast(value);
    }
}
