package dev.carabiner;

import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives test classes three members with Raft. Such classes share them while they follow each other
 * in a JVM. For tests that neither kill members nor change settings, use names of locks of their
 * own, and take away the verticles and consumers that they add.
 */
public final class SharedMembers implements ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(SharedMembers.class);

    /**
     * Closes the members before a class that does not use them, because idle members take processor
     * time from all other tests. JUnit applies this to all classes: see {@code junit-platform.properties}.
     */
    public static final class Closer implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext test) throws TimeoutException {
            boolean uses =
                    AnnotationSupport.findRepeatableAnnotations(test.getRequiredTestClass(), ExtendWith.class).stream()
                            .anyMatch(extensions -> List.of(extensions.value()).contains(SharedMembers.class));
            ThreeMembers idle = uses ? null : store(test).remove(ThreeMembers.class, ThreeMembers.class);
            if (idle != null) {
                idle.close();
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == ThreeMembers.class;
    }

    @Override
    public ThreeMembers resolveParameter(ParameterContext parameter, ExtensionContext test) {
        return store(test).computeIfAbsent(ThreeMembers.class, key -> start(), ThreeMembers.class);
    }

    private static ExtensionContext.Store store(ExtensionContext test) {
        return test.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE);
    }

    private static ThreeMembers start() {
        try {
            return ThreeMembers.start();
        } catch (Exception failed) {
            throw new IllegalStateException("the shared members did not start", failed);
        }
    }
}
