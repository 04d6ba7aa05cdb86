package dev.carabiner.sim.mutants;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs one unit test on the classes of a loader. It calls the test itself, because a test engine
 * would look for the class among the originals.
 */
final class UnitTestRun {
    private static final int MESSAGE_LENGTH = 200;

    private UnitTestRun() {}

    /** Returns how the test failed; empty if it passed. */
    static Optional<String> failure(ClassLoader loader, Mutant.UnitTest test) {
        try {
            Class<?> type = loader.loadClass(SourceTree.TESTS.className(test.type()));
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            Object instance = constructor.newInstance();
            for (Method method : type.getDeclaredMethods()) {
                if (method.isAnnotationPresent(BeforeEach.class)) {
                    call(method, instance);
                }
            }
            call(type.getDeclaredMethod(test.method()), instance);
            return Optional.empty();
        } catch (InvocationTargetException failed) {
            String message = String.valueOf(failed.getCause()).replaceAll("\\s+", " ");
            return Optional.of(message.substring(0, Math.min(message.length(), MESSAGE_LENGTH)));
        } catch (ReflectiveOperationException missing) {
            throw new IllegalArgumentException(test + ": no such test", missing);
        }
    }

    private static void call(Method method, Object instance) throws ReflectiveOperationException {
        method.setAccessible(true);
        method.invoke(instance);
    }
}
