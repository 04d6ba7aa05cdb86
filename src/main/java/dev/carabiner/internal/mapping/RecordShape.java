package dev.carabiner.internal.mapping;

import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A record, as an object with a field for each component. An empty {@code Optional} has no field. */
record RecordShape(Constructor<?> constructor, List<Component> components, UnknownFields unknownFields)
        implements Shape {
    record Component(Method accessor, Shape shape) {
        String name() {
            return accessor.getName();
        }
    }

    @Override
    public Object write(@Nullable Object value, int depth) {
        Class<?> type = constructor.getDeclaringClass();
        return writeInto(new JsonObject(), Shape.as(type, value, "a " + type.getSimpleName()), depth);
    }

    JsonObject writeInto(JsonObject json, Object value, int depth) {
        int inside = Shape.inside(depth);
        for (Component component : components) {
            String name = component.name();
            try {
                Object written = component.shape().write(component.accessor().invoke(value), inside);
                if (written != null) {
                    json.put(name, written);
                }
            } catch (Misfit misfit) {
                throw misfit.inField(name);
            } catch (ReflectiveOperationException failure) {
                throw thrown(failure, "an accessor that returns").inField(name);
            }
        }
        return json;
    }

    @Override
    public Object read(@Nullable Object json, int depth) {
        return readFrom(Shape.as(JsonObject.class, json, "an object"), Set.of(), depth);
    }

    /** @param taken the fields that the caller has read itself */
    Object readFrom(JsonObject fields, Set<String> taken, int depth) {
        int inside = Shape.inside(depth);
        if (unknownFields == UnknownFields.REFUSED) {
            requireKnown(fields, taken);
        }
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            String name = components.get(i).name();
            try {
                values[i] = components.get(i).shape().read(fields.getValue(name), inside);
            } catch (Misfit misfit) {
                throw misfit.inField(name);
            }
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException failure) {
            throw thrown(failure, "what " + constructor.getDeclaringClass().getSimpleName() + " accepts");
        }
    }

    private void requireKnown(JsonObject fields, Set<String> taken) {
        List<String> known = components.stream().map(Component::name).toList();
        for (String name : fields.fieldNames()) {
            if (!known.contains(name) && !taken.contains(name)) {
                throw Misfit.unknown(known.isEmpty() ? "no fields" : "one of " + known)
                        .inField(name);
            }
        }
    }

    /** A compact constructor says what is wrong in the message of its exception. */
    private static Misfit thrown(ReflectiveOperationException failure, String expected) {
        Throwable cause = failure instanceof InvocationTargetException wrapper ? wrapper.getTargetException() : failure;
        String message = cause.getMessage();
        return Misfit.because(
                message == null ? cause.getClass().getSimpleName() : BadRequests.printable(message), expected);
    }
}
