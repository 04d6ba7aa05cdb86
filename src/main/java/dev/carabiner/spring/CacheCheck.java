package dev.carabiner.spring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Refuses a locked method whose eviction or put could not precede the unlock. The next holder would read the old value. */
final class CacheCheck {
    private final ConfigurableListableBeanFactory beans;
    private final CacheAspectSupport advice;

    /** Found at most once, and only if a locked method writes a cache. */
    private final SingletonSupplier<List<SyncReader>> syncReaders;

    private record SyncReader(String method, Set<String> caches) {}

    /** @param allTypes those of all beans */
    CacheCheck(ConfigurableListableBeanFactory beans, CacheAspectSupport advice, Set<Class<?>> allTypes) {
        this.beans = beans;
        this.advice = advice;
        this.syncReaders = SingletonSupplier.of(() ->
                allTypes.stream().flatMap(type -> syncReadersOf(advice, type)).toList());
    }

    /** Returns the evictions and puts of a method. */
    static List<CacheOperation> writes(CacheAspectSupport advice, Method method, Class<?> type) {
        return operations(advice, method, type)
                .filter(operation -> !(operation instanceof CacheableOperation))
                .toList();
    }

    void check(String bean, Class<?> type, List<Method> lockedMethods) {
        for (Method method : lockedMethods) {
            for (CacheOperation write : writes(advice, method, type)) {
                requireNoReaderWithSync(write, method);
                requireImmediate(write, () -> LockedMethod.describe(method));
            }
        }
        // A locked method often leaves the eviction to a repository or another service.
        for (String used : dependencies(bean, new HashSet<>())) {
            Class<?> usedType = beans.containsBean(used) ? beans.getType(used, false) : null;
            if (usedType != null) {
                methodsOf(usedType).stream()
                        .flatMap(method -> writes(advice, method, ClassUtils.getUserClass(usedType)).stream())
                        .forEach(write -> requireImmediate(
                                write, () -> "@WithLock in " + type.getName() + ", which uses bean " + used));
            }
        }
    }

    /** Adds the beans that this one uses, directly or through others. */
    @CanIgnoreReturnValue
    private Set<String> dependencies(String bean, Set<String> found) {
        for (String used : beans.getDependenciesForBean(bean)) {
            if (found.add(used)) {
                dependencies(used, found);
            }
        }
        return found;
    }

    /** Such a reader blocks evictions while it loads. If it then waits for the lock, it and the holder wait for each other. */
    private void requireNoReaderWithSync(CacheOperation write, Method writer) {
        for (SyncReader reader : syncReaders.obtain()) {
            Assert.state(
                    !mayOverlap(reader.caches(), write.getCacheNames()),
                    () -> LockedMethod.describe(writer) + ": " + reader.method()
                            + " reads its cache with sync, and so can block the write (expected: sync = false there)");
        }
    }

    /**
     * From Boot 4 on, Redis is written in the background. No public method tells that, none puts a value
     * at once, and changing the writer would slow the methods that take no lock.
     */
    private void requireImmediate(CacheOperation write, Supplier<String> writer) {
        boolean isInBackground = managersOf(write)
                .flatMap(manager -> write.getCacheNames().stream().map(manager::getCache))
                .filter(Objects::nonNull)
                .map(Cache::getNativeCache)
                .map(DirectFieldAccessor::new)
                .anyMatch(fields -> fields.isReadableProperty("asynchronousWrites")
                        && Boolean.TRUE.equals(fields.getPropertyValue("asynchronousWrites")));
        Assert.state(
                !isInBackground,
                () -> writer.get() + ": Redis would be written after the unlock (expected: a cache"
                        + " manager with RedisCacheWriter.create(connectionFactory, writer -> writer.immediateWrites()))");
    }

    private Stream<CacheManager> managersOf(CacheOperation write) {
        if (!write.getCacheManager().isEmpty()) {
            return Stream.of(beans.getBean(write.getCacheManager(), CacheManager.class));
        }
        ObjectProvider<CacheManager> all = beans.getBeanProvider(CacheManager.class);
        return Optional.ofNullable(all.getIfUnique()).map(Stream::of).orElseGet(all::stream);
    }

    private static Stream<SyncReader> syncReadersOf(CacheAspectSupport advice, Class<?> type) {
        return methodsOf(type).stream()
                .flatMap(method -> operations(advice, method, type)
                        .filter(operation -> operation instanceof CacheableOperation read && read.isSync())
                        .map(read -> new SyncReader(type.getName() + "." + method.getName(), read.getCacheNames())));
    }

    /** Without names, a {@code CacheResolver} may choose any cache. */
    private static boolean mayOverlap(Set<String> read, Set<String> written) {
        return read.isEmpty() || written.isEmpty() || !Collections.disjoint(read, written);
    }

    private static List<Method> methodsOf(Class<?> type) {
        try {
            return List.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
        } catch (IllegalStateException missingClass) {
            return List.of(); // Spring cannot cache for such a type either.
        }
    }

    private static Stream<CacheOperation> operations(CacheAspectSupport advice, Method method, Class<?> type) {
        return Optional.ofNullable(advice.getCacheOperationSource())
                .map(source -> source.getCacheOperations(method, type))
                .orElse(List.of())
                .stream();
    }
}
