package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.function.BiPredicate;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.core.annotation.AnnotationUtils;

/** Matches the methods with {@link WithLock} that meet a condition. */
final class LockedPointcut extends StaticMethodMatcherPointcut {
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
        return LockedMethod.declaration(method, type).isPresent() && condition.test(method, type);
    }
}
