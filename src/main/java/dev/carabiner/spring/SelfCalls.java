package dev.carabiner.spring;

import dev.carabiner.spring.CallFinder.Call;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a bean that calls one of its locked methods on {@code this}, because such a call passes no
 * proxy. From each method that others can call, it follows {@code this} through private and static
 * methods, lambdas and inner classes. A call is allowed if that first method has the same lock, for the
 * same arguments, and does not leave the call to another thread.
 */
final class SelfCalls {
    private static final String THIS = "this";

    /** The calls that hand a lambda or an object to another thread, as CLASS.METHOD. */
    private static final Pattern HANDOVER = Pattern.compile(
            ".*(Executor|ExecutorService|Scheduler|Pool|Timer)\\.(execute|submit|schedule).*|Completa.*Async|Thread.*\\.(<init>|(un)?start.*)");

    private static final Set<String> DESCRIPTIVE_ANNOTATIONS =
            Set.of("Nullable", "NonNull", "Nonnull", "NotNull", "Deprecated");

    private final Class<?> type;
    private final Placeholders placeholders;

    /** The methods of the bean, without those that it overrides, by name and descriptor. */
    private final Map<String, Method> methods = new TreeMap<>();

    /** The class of the bean, and those from which it inherits. */
    private final Set<ClassDesc> own = new HashSet<>();

    private final Map<ClassDesc, Optional<ClassModel>> classFiles = new HashMap<>();

    private SelfCalls(Class<?> type, Placeholders placeholders) {
        this.type = type;
        this.placeholders = placeholders;
        ReflectionUtils.doWithMethods(type, method -> {
            methods.putIfAbsent(signature(method), BridgeMethodResolver.findBridgedMethod(method));
            method.getDeclaringClass().describeConstable().ifPresent(own::add);
        });
        type.describeConstable().ifPresent(own::add);
    }

    /** @throws IllegalStateException if the type has such a call */
    static void requireNone(Class<?> type, Placeholders placeholders) {
        if (!type.isInterface()) { // In a repository's default method, this is the proxy.
            new SelfCalls(type, placeholders).check();
        }
    }

    private void check() {
        Entry constructor = new Entry("the constructor", Set.of());
        type.describeConstable().stream()
                .flatMap(this::methodsOf)
                .filter(code -> code.methodName().equalsString(ConstantDescs.INIT_NAME))
                .forEach(code -> constructor.follow(code, List.of(THIS)));
        for (Method method : methods.values()) {
            if (isEntry(method)) {
                List<String> parameters = IntStream.range(0, method.getParameterCount())
                        .mapToObj(position -> "#p" + position)
                        .toList();
                Entry entry = new Entry(method.getName(), locksOf(method, parameters));
                method.getDeclaringClass().describeConstable().stream()
                        .flatMap(owner -> find(owner, signature(method)))
                        .forEach(code -> entry.follow(code, toSlots(code, parameters)));
            }
        }
    }

    /**
     * Spring calls a private method too, if that has an annotation such as {@code @PostConstruct}. A
     * library's {@code andThen} does not count, or no {@code Consumer} or {@code Converter} could be locked.
     */
    private static boolean isEntry(Method method) {
        boolean isHelper = Modifier.isPrivate(method.getModifiers())
                && Stream.of(method.getAnnotations())
                        .allMatch(annotation -> DESCRIPTIVE_ANNOTATIONS.contains(
                                annotation.annotationType().getSimpleName()));
        boolean isCombinator = method.getReturnType() == method.getDeclaringClass()
                && method.getDeclaringClass().getName().matches("(java|org\\.springframework)\\..*");
        return !isHelper && !isCombinator && !method.isSynthetic() && !Modifier.isStatic(method.getModifiers());
    }

    /** Where a thread enters the bean, and all that it reaches from there. */
    private final class Entry {
        private final String name;
        private final Set<String> held;
        private final Set<Call> seen = new HashSet<>();
        private final Entry onAnotherThread;

        Entry(String name, Set<String> held) {
            this.name = name;
            this.held = held;
            this.onAnotherThread = held.isEmpty() ? this : new Entry(name, Set.of());
        }

        void follow(MethodModel method, List<String> slots) {
            follow(method, slots, SelfCalls.this::isOuterObject);
        }

        private void follow(MethodModel method, List<String> slots, Predicate<FieldInstruction> holdsThis) {
            Function<FieldInstruction, String> fields = field -> holdsThis.test(field) ? THIS : CallFinder.UNKNOWN;
            List<Call> calls = method.code()
                    .map(code -> CallFinder.callsIn(code, slots, fields))
                    .orElse(List.of());
            boolean handsOver = calls.stream()
                    .map(call -> call.target().owner().displayName() + "."
                            + call.target().methodName())
                    .anyMatch(HANDOVER.asMatchPredicate());
            for (Call call : calls) {
                (handsOver && (call.isLambda() || createsInnerObject(call)) ? onAnotherThread : this).onCall(call);
            }
        }

        private void onCall(Call call) {
            if (seen.add(call)) {
                requireHeld(call);
                followInnerClass(call);
                followHelper(call);
            }
        }

        private void requireHeld(Call call) {
            Method called = methods.get(signature(call));
            if (called != null && !isStatic(call.target()) && call.slot(0).equals(THIS)) {
                Assert.state(
                        held.containsAll(locksOf(called, argumentsOf(call))),
                        () -> LockedMethod.describe(called) + ": " + name + " calls it on this, which takes no lock"
                                + " (expected: a call from another bean)");
            }
        }

        /** Any method of the new object may be called. It reaches the bean through a field, and no parameter. */
        private void followInnerClass(Call call) {
            if (createsInnerObject(call)) {
                boolean getsThis = call.slots().contains(THIS);
                methodsOf(call.target().owner())
                        .forEach(code -> follow(
                                code, List.of(), field -> isOuterObject(field) || (getsThis && isReceiver(field))));
            }
        }

        /** A method that a subclass could override is no helper, but an entry of its own. */
        private void followHelper(Call call) {
            DirectMethodHandleDesc target = call.target();
            if (call.slots().contains(THIS) && (own.contains(target.owner()) || isNested(target.owner()))) {
                find(target.owner(), signature(call))
                        .filter(code -> code.flags().has(AccessFlag.PRIVATE) || isStatic(target) || isSuper(target))
                        .forEach(code -> follow(code, call.slots()));
            }
        }
    }

    /** Returns the names of a method's locks, with the origins of its arguments in them. */
    private Set<String> locksOf(Method method, List<String> arguments) {
        Set<String> names = new HashSet<>();
        if (LockedMethod.declaration(method, type).isPresent()) {
            LockedMethod.of(method, type, placeholders)
                    .locks()
                    .forEach(lock -> names.add(lock.name().withArgumentsNamed(arguments)));
        }
        return names;
    }

    /** The compilers of Java and Kotlin give an inner class such a field for its outer object. */
    private boolean isOuterObject(FieldInstruction field) {
        return field.name().stringValue().startsWith("this$") && own.contains(field.typeSymbol());
    }

    /** Kotlin compiles {@code ::bill} to a class that keeps its object in this field. */
    private static boolean isReceiver(FieldInstruction field) {
        return field.name().equalsString("receiver") && field.typeSymbol().equals(ConstantDescs.CD_Object);
    }

    private boolean createsInnerObject(Call call) {
        return call.target().methodName().equals(ConstantDescs.INIT_NAME)
                && isNested(call.target().owner());
    }

    private boolean isNested(ClassDesc other) {
        return own.stream()
                .anyMatch(outer -> other.descriptorString()
                        .startsWith(outer.descriptorString().replace(';', '$')));
    }

    /** Looks in the superclasses too, where a call on {@code super} or of a static method may end. */
    private Stream<MethodModel> find(ClassDesc owner, String signature) {
        return Stream.iterate(
                        read(owner),
                        Optional::isPresent,
                        file -> file.flatMap(ClassModel::superclass).flatMap(parent -> read(parent.asSymbol())))
                .flatMap(file -> file.orElseThrow().methods().stream())
                .filter(method -> signature.equals(
                        method.methodName().stringValue() + method.methodType().stringValue()))
                .limit(1);
    }

    private Stream<MethodModel> methodsOf(ClassDesc owner) {
        return read(owner).stream().flatMap(file -> file.methods().stream());
    }

    /** A generated class has no file, and a native image has none at all. */
    private Optional<ClassModel> read(ClassDesc owner) {
        return classFiles.computeIfAbsent(owner, _ -> {
            String path = owner.descriptorString().replaceAll("^L(.*);$", "/$1.class");
            try (InputStream file = type.getResourceAsStream(path)) {
                return file == null
                        ? Optional.empty()
                        : Optional.of(ClassFile.of().parse(file.readAllBytes()));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        });
    }

    private static List<String> toSlots(MethodModel method, List<String> arguments) {
        List<String> slots = new ArrayList<>(List.of(THIS));
        for (int i = 0; i < arguments.size(); i++) {
            int size = CallFinder.slots(method.methodTypeSymbol().parameterType(i));
            slots.addAll(Collections.nCopies(size, arguments.get(i)));
        }
        return slots;
    }

    private static List<String> argumentsOf(Call call) {
        List<String> arguments = new ArrayList<>();
        int slot = 1;
        for (ClassDesc parameter :
                call.target().invocationType().dropParameterTypes(0, 1).parameterList()) {
            arguments.add(call.slot(slot));
            slot += CallFinder.slots(parameter);
        }
        return arguments;
    }

    private static boolean isStatic(DirectMethodHandleDesc target) {
        return target.refKind() == DirectMethodHandleDesc.Kind.STATIC.refKind;
    }

    private static boolean isSuper(DirectMethodHandleDesc target) {
        return target.refKind() == DirectMethodHandleDesc.Kind.SPECIAL.refKind;
    }

    private static String signature(Call call) {
        return call.target().methodName() + call.target().lookupDescriptor();
    }

    private static String signature(Method method) {
        return method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString();
    }
}
