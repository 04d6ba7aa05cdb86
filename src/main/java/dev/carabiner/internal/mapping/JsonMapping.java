package dev.carabiner.internal.mapping;

import dev.carabiner.OperationFailure;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of one type. Immutable.
 *
 * @param <T> the type
 */
public final class JsonMapping<T> {
    private final String field;
    private final Shape shape;

    private JsonMapping(String field, Shape shape) {
        this.field = field;
        this.shape = shape;
    }

    /**
     * Creates the mapping of a type, which refuses unknown fields.
     *
     * @param field what errors call a value of it, such as {@code message}
     * @throws IllegalArgumentException naming the component whose type cannot be carried
     */
    public static <T> JsonMapping<T> of(String field, Class<T> type) {
        return of(field, type, any -> true);
    }

    /** The same, but knows only these cases of sealed interfaces, wherever they occur. */
    public static <T> JsonMapping<T> of(String field, Class<T> type, Predicate<Class<?>> cases) {
        return new JsonMapping<>(field, new Shapes(cases, UnknownFields.REFUSED).of(type, field));
    }

    /** Creates the mapping of a reply, which ignores unknown fields, and may be {@code Void}. */
    static <T> JsonMapping<T> ofReply(Class<T> type) {
        Shapes shapes = new Shapes(any -> true, UnknownFields.IGNORED);
        return new JsonMapping<>("reply", type == Void.class ? PlainShapes.NOTHING : shapes.of(type, "reply"));
    }

    /**
     * Returns the JSON value.
     *
     * @throws IllegalArgumentException naming the component that is null, out of range or too deep
     */
    public @Nullable Object write(@Nullable T value) {
        try {
            return shape.write(value, 0);
        } catch (Misfit misfit) {
            throw new IllegalArgumentException(misfit.toFailure(field).getMessage());
        }
    }

    /**
     * Returns the value. It is null only for {@code Void}.
     *
     * @throws OperationFailure {@code bad_request}, naming the field
     */
    @SuppressWarnings("unchecked") // The shape was made for T.
    public @Nullable T read(@Nullable Object json) {
        try {
            return (T) shape.read(json, 0);
        } catch (Misfit misfit) {
            throw misfit.toFailure(field);
        }
    }
}
