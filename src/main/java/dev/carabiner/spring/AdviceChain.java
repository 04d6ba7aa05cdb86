package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;

/** Reads the advice of a bean. */
final class AdviceChain {
    private AdviceChain() {}

    /** Returns the proxies that a call passes, from the outside in. */
    static Stream<Advised> proxiesOf(Object bean) {
        return Stream.iterate(bean, Advised.class::isInstance, AopProxyUtils::getSingletonTarget)
                .map(Advised.class::cast);
    }

    static boolean applies(Advisor advisor, Method method, Class<?> type) {
        return !(advisor instanceof PointcutAdvisor some)
                || some.getPointcut().getMethodMatcher().matches(method, type);
    }

    /** Also finds an application's subclass of Spring's advice. By name, because the application may lack its library. */
    static boolean beginsTransactions(Advisor advisor) {
        return Stream.<Class<?>>iterate(advisor.getAdvice().getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().startsWith("org.springframework.transaction."));
    }
}
