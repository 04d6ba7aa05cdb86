package dev.carabiner.released;

import dev.carabiner.Carabiner;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the public Java API, from the compiled classes. */
public final class JavaSurface {
    private static final Set<String> PACKAGES = Set.of(
            "dev.carabiner",
            "dev.carabiner.client",
            "dev.carabiner.cluster",
            "dev.carabiner.config",
            "dev.carabiner.ring",
            "dev.carabiner.micrometer",
            "dev.carabiner.shedlock",
            "dev.carabiner.spring");

    private static final Set<Class<?>> IMPLIED = Set.of(Object.class, Record.class, Enum.class);

    private JavaSurface() {}

    /** One line for each type, constructor, method and field that an application can use. */
    static Set<String> api() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (String home : PACKAGES) {
            for (Class<?> type : typesOf(home)) {
                String name = names(Stream.of(type));
                lines.add(name + ": " + head(type));
                members(type).forEach(member -> lines.add(name + "." + signature(member)));
            }
        }
        return lines;
    }

    /** Adds the lines of {@link #api}, and the traits that can break a program without changing a line. */
    public static void addTo(Surface surface) throws IOException, IllegalAccessException {
        for (String home : PACKAGES) {
            for (Class<?> type : typesOf(home)) {
                String name = "java " + names(Stream.of(type));
                addType(surface, name, type);
                addClosedLists(surface, name, type);
                for (Member member : members(type).toList()) {
                    addMember(surface, name + "." + signature(member), member);
                }
            }
        }
    }

    private static void addType(Surface surface, String name, Class<?> type) {
        surface.add(name, kind(type));
        supertypes(type).forEach(above -> surface.add(name, "is " + names(Stream.of(above))));
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !type.isEnum()) {
            surface.add(name, "extensible");
            Stream.of(type.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers()))
                    .forEach(method -> surface.add(name, "requires " + signature(method)));
        }
        for (TypeVariable<?> variable : type.getTypeParameters()) {
            surface.add(name, "requires <" + variable + " extends " + names(Stream.of(variable.getBounds())) + ">");
        }
    }

    /** Each list is one trait, because even an addition breaks a record pattern or an exhaustive {@code switch}. */
    private static void addClosedLists(Surface surface, String name, Class<?> type) {
        if (type.isRecord()) {
            Stream<String> components = Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
            surface.add(name, list("components", components));
        } else if (type.isEnum()) {
            Stream<String> constants = Stream.of(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name());
            surface.add(name, list("constants", constants));
        } else if (type.isSealed()) {
            Stream<String> subtypes = Stream.of(type.getPermittedSubclasses()).map(Class::getSimpleName);
            surface.add(name, list("permits", subtypes.sorted()));
        }
    }

    private static String list(String label, Stream<String> items) {
        return label + items.collect(Collectors.joining(", ", " (", ")"));
    }

    /** The supertypes that an application can name. The interfaces of a library's class are up to the library. */
    private static Stream<Type> supertypes(Class<?> type) {
        Stream<Type> interfaces = isOurs(type) ? Stream.of(type.getGenericInterfaces()) : Stream.empty();
        return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), interfaces)
                .flatMap(above -> {
                    Class<?> raw =
                            (Class<?>) (above instanceof ParameterizedType generic ? generic.getRawType() : above);
                    boolean named = isOurs(raw)
                            ? isOpen(raw) && PACKAGES.contains(raw.getPackageName())
                            : !IMPLIED.contains(raw);
                    return Stream.concat(named ? Stream.of(above) : Stream.empty(), supertypes(raw));
                });
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.carabiner.");
    }

    private static void addMember(Surface surface, String name, Member member) throws IllegalAccessException {
        surface.add(name, Modifier.isPublic(member.getModifiers()) ? "public" : "protected");
        if (member instanceof Executable code) {
            if (code.isVarArgs()) {
                surface.add(name, "varargs");
            }
            Stream.of(code.getExceptionTypes())
                    .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown))
                    .forEach(thrown -> surface.add(name, "requires catching " + names(Stream.of(thrown))));
        } else if (member instanceof Field field && isConstant(field)) {
            surface.add(name, "= " + field.get(null));
        }
    }

    /** Whether the compiler copies the value of the field into applications. */
    private static boolean isConstant(Field field) {
        return Modifier.isStatic(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
    }

    private static List<Class<?>> typesOf(String home) throws IOException {
        List<Class<?>> types = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(classes().resolve(home.replace('.', '/')), "*.class")) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                Class<?> type = Class.forName(home + "." + name.substring(0, name.length() - ".class".length()));
                if (isOpen(type)) {
                    types.add(type);
                }
            }
        } catch (ClassNotFoundException missing) {
            throw new AssertionError(missing);
        }
        return types;
    }

    /** The folder of the compiled code without its tests. */
    private static Path classes() {
        return Path.of(URI.create(Carabiner.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }

    private static boolean isOpen(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isOpen(type.getEnclosingClass()));
    }

    private static String kind(Class<?> type) {
        return type.isRecord() ? "record" : type.isEnum() ? "enum" : type.isInterface() ? "interface" : "class";
    }

    private static String head(Class<?> type) {
        String kind = kind(type);
        String open = kind.equals("class") && !Modifier.isFinal(type.getModifiers()) ? "open " : "";
        List<Type> above = new ArrayList<>(List.of(type.getGenericInterfaces()));
        if (kind.equals("class") && type.getSuperclass() != Object.class) {
            above.add(0, type.getGenericSuperclass());
        }
        return open + kind + (above.isEmpty() ? "" : " of " + names(above.stream()));
    }

    /**
     * The members of a type, including those inherited from internal types, because applications
     * can call them too.
     */
    private static Stream<Member> members(Class<?> type) {
        boolean open = !Modifier.isFinal(type.getModifiers());
        Stream<Member> own = Stream.<Member[]>of(
                        type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Arrays::stream);
        Stream<Member> inherited = Stream.<Member[]>of(type.getMethods(), type.getFields())
                .flatMap(Arrays::stream)
                .filter(member -> member.getDeclaringClass().getName().startsWith("dev.carabiner.internal."));
        return Stream.concat(own, inherited)
                .filter(member -> Modifier.isPublic(member.getModifiers())
                        || (open && Modifier.isProtected(member.getModifiers())))
                .filter(member -> !member.isSynthetic() && !isOfEveryType(member));
    }

    private static boolean isOfEveryType(Member member) {
        Set<String> names = member.getDeclaringClass().isEnum()
                ? Set.of("toString", "values", "valueOf")
                : Set.of("equals", "hashCode", "toString");
        return names.contains(member.getName());
    }

    private static String signature(Member member) {
        String place = Modifier.isStatic(member.getModifiers()) ? "static " : "";
        if (member instanceof Field field) {
            return field.getName() + ": " + place + names(Stream.of(field.getGenericType()));
        }
        String arguments = "(" + names(Stream.of(((Executable) member).getGenericParameterTypes())) + ")";
        return member instanceof Method method
                ? method.getName() + arguments + ": " + place + names(Stream.of(method.getGenericReturnType()))
                : "new" + arguments;
    }

    private static String names(Stream<Type> types) {
        return types.map(type -> type.getTypeName().replace("java.lang.", "").replace('$', '.'))
                .collect(Collectors.joining(", "));
    }
}
