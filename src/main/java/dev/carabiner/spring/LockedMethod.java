package dev.carabiner.spring;

import dev.carabiner.LockOptions;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.expression.ExpressionException;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What the annotations of a method say.
 *
 * @param locks at least one. That of a direct annotation comes first, then the others as written
 */
record LockedMethod(List<Lock> locks) {
    static final String LIFECYCLE_CALLBACK =
            "a lifecycle callback, which Spring calls without a proxy (expected: a method that other beans call)";

    /** Results whose work goes on after the method has returned. By name, because the application may lack their libraries. */
    private static final Set<String> DEFERRED_RESULTS =
            Set.of("Future", "CompletionStage", "DeferredResult", "WebAsyncTask");

    /** Results whose work is done by the caller, and so after the unlock. */
    private static final Pattern LAZY_RESULTS = Pattern.compile(
            "java\\.util\\.(stream\\.\\w*Stream|function\\.\\w+)"
                    + "|java\\.lang\\.Runnable|kotlin\\.(sequences\\.Sequence|jvm\\.functions\\.\\w+)|.*\\.StreamingResponseBody");

    private static final Pattern JCACHE_WRITES =
            Pattern.compile("javax\\.cache\\.annotation\\.Cache(Put|Remove|RemoveAll)");

    /** What one annotation says. */
    record Lock(NameTemplate name, LockOptions options) {}

    /** Returns the annotated methods of a type, including those that inherit the annotation. */
    static List<Method> allOf(Class<?> type) {
        if (!AnnotationUtils.isCandidateClass(type, WithLock.class)) {
            return List.of();
        }
        try {
            return List.copyOf(MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter)
                    method -> declaration(method, type).isPresent()));
        } catch (IllegalStateException missingClass) {
            return List.of(); // Spring can find no annotation on such a type, which a lazy bean of a library may have.
        }
    }

    /** Whether this method, or this class, has the annotation: directly, through another one, or by inheritance. */
    static boolean isAnnotated(AnnotatedElement element) {
        return annotationsOf(element).isPresent(WithLock.class);
    }

    /** Returns the method that has the annotations for a call on this type, if any has. */
    static Optional<Method> declaration(Method called, Class<?> type) {
        Method specific = AopUtils.getMostSpecificMethod(called, type);
        // The class behind a repository does not implement the interface that has the annotation.
        return Stream.concat(Stream.of(specific, called), implementedByInheritance(specific, type))
                .distinct()
                .filter(LockedMethod::isAnnotated)
                .findFirst();
    }

    /** @throws IllegalStateException if an annotation cannot work for this call on this type */
    static LockedMethod of(Method called, Class<?> type, Placeholders placeholders) {
        List<MergedAnnotation<WithLock>> all = annotationsOf(
                        declaration(called, type).orElseThrow())
                .stream(WithLock.class)
                .toList();
        try {
            Method specific = AopUtils.getMostSpecificMethod(called, type);
            requireProxyable(specific, type);
            requireBlocking(specific, type);
            requireWorkUnderTheLock(specific, type);
            return new LockedMethod(withoutReplaced(all).stream()
                    .map(annotation -> lock(annotation, placeholders))
                    .toList());
        } catch (IllegalArgumentException | ExpressionException unusable) {
            throw new IllegalStateException(describe(called) + ": " + unusable.getMessage(), unusable);
        }
    }

    static String describe(Method method) {
        return "@WithLock on " + ClassUtils.getQualifiedMethodName(method);
    }

    /** Finds an annotation by a pattern for its simple name, because the application may lack its library. */
    static Optional<String> annotation(Method method, String pattern) {
        return annotationsOf(method).stream()
                .map(found -> found.getType().getSimpleName())
                .filter(name -> name.matches(pattern))
                .findFirst()
                .map("@"::concat);
    }

    /** Spring searches upward from the method's own class, and so misses the interfaces that a subclass adds. */
    private static Stream<Method> implementedByInheritance(Method method, Class<?> type) {
        if (method.getDeclaringClass() == type || !Modifier.isPublic(method.getModifiers())) {
            return Stream.empty();
        }
        return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(added -> !added.isAssignableFrom(method.getDeclaringClass()))
                .map(added -> ReflectionUtils.findMethod(added, method.getName(), method.getParameterTypes()))
                .filter(Objects::nonNull);
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement element) {
        return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    }

    /** Refuses to drop the annotation that Spring finds first, because other processes may rely on its lock. */
    private static List<MergedAnnotation<WithLock>> withoutReplaced(List<MergedAnnotation<WithLock>> all) {
        List<MergedAnnotation<WithLock>> kept = all.stream()
                .filter(one -> all.stream().noneMatch(other -> overrides(other, one)))
                .toList();
        if (!kept.contains(all.getFirst())) {
            throw new IllegalArgumentException(
                    "inherits the annotation of " + ClassUtils.getQualifiedMethodName(source(all.getFirst()))
                            + ", and one that replaces it (expected: annotations of its own, for all its locks)");
        }
        return kept;
    }

    private static boolean overrides(MergedAnnotation<WithLock> lower, MergedAnnotation<WithLock> upper) {
        Class<?> subtype = source(lower).getDeclaringClass();
        Class<?> supertype = source(upper).getDeclaringClass();
        return subtype != supertype && supertype.isAssignableFrom(subtype);
    }

    private static Method source(MergedAnnotation<WithLock> annotation) {
        return (Method) Objects.requireNonNull(annotation.getSource());
    }

    private static Lock lock(MergedAnnotation<WithLock> annotation, Placeholders placeholders) {
        Method method = source(annotation);
        UnaryOperator<String> attribute = name -> placeholders.resolve(annotation.getString(name));
        return new Lock(
                new NameTemplate(placeholders.resolveName(annotation.getString("value")), method),
                LockOptions.defaults()
                        .waitingFor(duration("waitFor", attribute))
                        .withTtl(duration("ttl", attribute)));
    }

    private static void requireProxyable(Method method, Class<?> type) {
        String expected = " (expected: a method that other beans call, and a proxy can override)";
        int modifiers = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
        Assert.isTrue(modifiers == 0 || Proxy.isProxyClass(type), Modifier.toString(modifiers) + expected);
        Assert.isTrue(
                (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                        || method.getDeclaringClass().getPackageName().equals(type.getPackageName()),
                "package-private in another package" + expected);
        boolean isCallback = method.getParameterCount() == 0
                && switch (method.getName()) {
                    case "afterPropertiesSet" -> InitializingBean.class.isAssignableFrom(type);
                    case "destroy" -> DisposableBean.class.isAssignableFrom(type);
                    default -> false;
                };
        Assert.isTrue(
                !isCallback && annotation(method, "PostConstruct|PreDestroy").isEmpty(), LIFECYCLE_CALLBACK);
    }

    private static void requireBlocking(Method method, Class<?> type) {
        String expected =
                " (expected: a method that blocks until its work is done, or a future with @Async; or use AsyncClient)";
        Assert.isTrue(
                Stream.of(method.getParameterTypes())
                        .noneMatch(parameter -> parameter.getName().equals("kotlin.coroutines.Continuation")),
                "suspends" + expected);
        Class<?> result = ResolvableType.forMethodReturnType(method, type).toClass();
        boolean isAsync = AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class);
        boolean blocks = Future.class.isAssignableFrom(result) ? isAsync : !isDeferred(result);
        Assert.isTrue(blocks, "returns " + result.getSimpleName() + expected);
        // Each call would be refused, and Spring would only log that.
        Assert.isTrue(
                isAsync
                        || annotation(method, "TransactionalEventListener").isEmpty()
                        || Propagations.declaresSuspension(method, type),
                "listens inside its publisher's transaction (expected: the propagation REQUIRES_NEW, or @Async too)");
    }

    private static void requireWorkUnderTheLock(Method method, Class<?> type) {
        Assert.isTrue(
                !annotationsOf(method).isPresent(Bean.class),
                "calls of the bean that a @Bean method creates take no lock"
                        + " (expected: the annotation on the method that does the work)");
        ResolvableType returned = ResolvableType.forMethodReturnType(method, type);
        Class<?> result = (returned.toClass().getSimpleName().equals("ResponseEntity")
                        ? returned.getGeneric()
                        : returned)
                .toClass();
        Assert.isTrue(
                !LAZY_RESULTS.matcher(result.getName()).matches(),
                "returns " + result.getSimpleName()
                        + ", which runs after the unlock (expected: a finished result, such as a List)");
        Assert.isTrue(
                annotationsOf(method).stream()
                        .map(found -> found.getType().getName())
                        .noneMatch(JCACHE_WRITES.asMatchPredicate()),
                "JCache's annotations write after the unlock (expected: Spring's @CacheEvict or @CachePut)");
    }

    private static boolean isDeferred(Class<?> result) {
        return DEFERRED_RESULTS.contains(result.getSimpleName())
                || result == Callable.class
                || Flow.Publisher.class.isAssignableFrom(result)
                || result.getName().equals("org.reactivestreams.Publisher")
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
    }

    private static Duration duration(String name, UnaryOperator<String> attribute) {
        String text = attribute.apply(name).strip();
        String refusal = name + ": " + text + " (expected: a duration with its unit, such as 5s)";
        Assert.isTrue(!text.matches("-.*|[1-9]\\d*"), refusal); // Spring Boot would read 30 as milliseconds.
        try {
            return DurationStyle.detectAndParse(text);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(refusal, malformed);
        }
    }
}
