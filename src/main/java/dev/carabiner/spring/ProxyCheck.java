package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.core.DecoratingProxy;

/** Refuses a bean whose annotated methods have no advice that takes their locks, whatever has made the bean. */
final class ProxyCheck {
    private final Function<Class<?>, List<Method>> annotatedMethods;

    /** The annotated methods of beans in creation, which a post-processor's wrapper may hide. */
    private final Map<String, List<Method>> beforeWrapping = new ConcurrentHashMap<>();

    /** The beans that had their advice. A later post-processor may wrap them, but then calls the proxy. */
    private final Set<String> advised = ConcurrentHashMap.newKeySet();

    ProxyCheck(Function<Class<?>, List<Method>> annotatedMethods) {
        this.annotatedMethods = annotatedMethods;
    }

    /** Call it before any post-processor can wrap the bean. */
    void onInstantiated(String name, Object bean) {
        List<Method> methods = annotatedMethods.apply(bean.getClass());
        if (!methods.isEmpty()) {
            beforeWrapping.put(name, methods);
        }
    }

    /** Call it when the bean should have its advice. */
    void check(String name, Object bean) {
        advised.add(name);
        List<Method> hidden = beforeWrapping.remove(name);
        if (bean instanceof AopInfrastructureBean) {
            return; // A scoped proxy passes its calls to another bean, which is checked.
        }
        Class<?> innermost = bean instanceof DecoratingProxy proxy ? proxy.getDecoratedClass() : bean.getClass();
        Stream.concat(Stream.of(bean.getClass(), innermost).map(annotatedMethods), Stream.ofNullable(hidden))
                .flatMap(List::stream)
                .filter(method -> AdviceChain.proxiesOf(bean).noneMatch(proxy -> locks(proxy, method)))
                .findFirst()
                .ifPresent(method -> {
                    throw new IllegalStateException(LockedMethod.describe(method) + ": bean " + name
                            + " has no proxy that takes the lock (expected: a bean that Spring creates after its"
                            + " post-processors, and that no other proxy hides)");
                });
    }

    /**
     * Checks the singletons that were registered as objects, or created before the post-processors. A
     * mock is such an object, so a context with the beans of Spring's test framework is excused.
     */
    void checkUnadvised(SingletonBeanRegistry beans) {
        List<String> names = List.of(beans.getSingletonNames());
        if (names.stream().noneMatch(name -> name.startsWith("org.springframework.test."))) {
            names.stream()
                    .filter(name -> !advised.contains(name))
                    .forEach(name ->
                            Optional.ofNullable(beans.getSingleton(name)).ifPresent(bean -> check(name, bean)));
        }
    }

    /** A proxy sees only the annotations of its direct target, which may be a proxy without them. */
    private static boolean locks(Advised proxy, Method method) {
        Class<?> target = Objects.requireNonNullElse(proxy.getTargetClass(), method.getDeclaringClass());
        return Stream.of(proxy.getAdvisors()).anyMatch(advisor -> advisor.getAdvice() instanceof LockInterceptor)
                && LockedMethod.declaration(AopUtils.getMostSpecificMethod(method, target), target)
                        .isPresent();
    }
}
