package dev.carabiner.internal.mapping;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Walks a type once, and builds its shape. */
final class Shapes {
    private static final String CARRIED = "boolean, int, long, double, String, an enum, UUID, Instant, BigDecimal,"
            + " LocalDate, OffsetDateTime, Duration, byte[],"
            + " Optional, List, Set, Map with String keys, a record, or a sealed interface of records";

    private final Predicate<Class<?>> knownCases;
    private final UnknownFields unknownFields;
    private final Map<Class<?>, RecordShape> records = new HashMap<>();

    Shapes(Predicate<Class<?>> knownCases, UnknownFields unknownFields) {
        this.knownCases = knownCases;
        this.unknownFields = unknownFields;
    }

    /** @param where names the type for people, such as {@code Deposit.amount} */
    Shape of(Type type, String where) {
        if (type instanceof ParameterizedType generic) {
            return container(generic, where);
        }
        if (type instanceof Class<?> plain) {
            if (plain.isRecord()) {
                return record(plain);
            }
            if (isSealedInterface(plain)) {
                return sealed(plain, where);
            }
            return PlainShapes.of(plain).orElseThrow(() -> refusal(where, type, CARRIED));
        }
        throw refusal(where, type, CARRIED);
    }

    private Shape container(ParameterizedType type, String where) {
        Type[] arguments = type.getActualTypeArguments();
        if (type.getRawType() == List.class) {
            return new ContainerShapes.OfList(of(arguments[0], where));
        }
        if (type.getRawType() == Set.class) {
            return new ContainerShapes.OfSet(new ContainerShapes.OfList(of(arguments[0], where)));
        }
        if (type.getRawType() == Map.class && arguments[0] == String.class) {
            return new ContainerShapes.OfMap(of(arguments[1], where));
        }
        if (type.getRawType() == Optional.class) {
            Shape item = of(arguments[0], where);
            if (!(item instanceof ContainerShapes.OfOptional)) { // JSON has only one null.
                return new ContainerShapes.OfOptional(item);
            }
        }
        throw refusal(where, type, CARRIED);
    }

    private RecordShape record(Class<?> type) {
        RecordShape known = records.get(type);
        if (known != null) {
            return known;
        }
        // Register the shape before its components, because a record may contain its own type.
        List<RecordShape.Component> components = new ArrayList<>();
        RecordShape shape = new RecordShape(opened(canonicalConstructor(type), type), components, unknownFields);
        records.put(type, shape);
        for (RecordComponent component : type.getRecordComponents()) {
            String where = type.getSimpleName() + "." + component.getName();
            components.add(new RecordShape.Component(
                    opened(component.getAccessor(), type), of(component.getGenericType(), where)));
        }
        return shape;
    }

    private Shape sealed(Class<?> type, String where) {
        Map<String, RecordShape> cases = new LinkedHashMap<>();
        leaves(type).distinct().filter(knownCases).forEach(leaf -> {
            if (!leaf.isRecord()) {
                throw refusal(where, leaf, "a record, as a case of " + type.getSimpleName());
            }
            if (Arrays.stream(leaf.getRecordComponents())
                    .anyMatch(component -> component.getName().equals(SealedInterfaceShape.TYPE))) {
                throw refusal(leaf.getSimpleName() + ".type", leaf, "another name; type names the case in JSON");
            }
            if (cases.put(leaf.getSimpleName(), record(leaf)) != null) {
                throw refusal(where, leaf, "a simple name that no other case of " + type.getSimpleName() + " has");
            }
        });
        return new SealedInterfaceShape(cases);
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return isSealedInterface(type)
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(Shapes::leaves)
                : Stream.of(type);
    }

    private static boolean isSealedInterface(Class<?> type) {
        return type.isInterface() && type.isSealed();
    }

    private static Constructor<?> canonicalConstructor(Class<?> record) {
        try {
            return record.getDeclaredConstructor(Arrays.stream(record.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException impossible) {
            throw new LinkageError("every record has a canonical constructor", impossible);
        }
    }

    private static <T extends AccessibleObject> T opened(T member, Class<?> record) {
        if (!member.trySetAccessible()) {
            throw refusal(record.getSimpleName(), record, "a record in a package that its module opens");
        }
        return member;
    }

    private static IllegalArgumentException refusal(String where, Type type, String expected) {
        return new IllegalArgumentException(where + ": " + type.getTypeName() + " (expected: " + expected + ")");
    }
}
