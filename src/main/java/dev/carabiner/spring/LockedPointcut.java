package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.support.DynamicMethodMatcherPointcut;
import org.springframework.core.annotation.AnnotationUtils;

/** Matches the calls of methods with {@link WithLock}, as long as a condition holds. */
final class LockedPointcut extends DynamicMethodMatcherPointcut {
    static final LockedPointcut ALL = new LockedPointcut((method, type) -> true);

    private final BiPredicate<Method, Class<?>> condition;

    LockedPointcut(BiPredicate<Method, Class<?>> condition) {
        this.condition = condition;
    }

    @Override
    public ClassFilter getClassFilter() {
        return type -> AnnotationUtils.isCandidateClass(type, WithLock.class);
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
        return LockedMethod.declaration(method, type).isPresent();
    }

    @Override
    public boolean matches(Method method, Class<?> type, @Nullable Object... arguments) {
        return condition.test(method, type);
    }
}
