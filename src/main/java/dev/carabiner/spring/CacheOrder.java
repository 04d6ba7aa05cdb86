package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.aop.Advisor;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.ReflectionUtils;

/**
 * Decides whether a method's lock is taken outside the advice of its cache.
 *
 * <p>An eviction or a put must precede the unlock, or the next holder reads the old value. But a hit
 * must not wait for the lock. And a reader with {@code sync} blocks evictions while it loads: if it
 * waits for the lock, whose holder evicts, both wait for each other. Such readers are found by their
 * annotations, so a loader that the application passes to {@code Cache.get} is not.
 */
final class CacheOrder {
    private static final System.Logger LOG = System.getLogger(CacheOrder.class.getName());

    /** The types of beans that have not been searched for readers. Most applications never need that. */
    private final Set<Class<?>> unsearched = ConcurrentHashMap.newKeySet();

    /** The caches of each reader with {@code sync}. Only grows. */
    private final Set<Set<String>> readWithSync = ConcurrentHashMap.newKeySet();

    private final Set<Method> warned = ConcurrentHashMap.newKeySet();

    /** Call it for the type of each bean, also of one that does not exist yet. */
    void onBeanType(Class<?> type) {
        unsearched.add(type);
    }

    /**
     * Returns whether the lock goes outside the cache. Over time, the answer can only turn to false.
     *
     * @param between the advice between the cache and the transaction, which must stay outside the lock
     */
    boolean locksOutside(CacheAspectSupport cache, List<Advisor> between, Method method, Class<?> type) {
        Collection<CacheOperation> operations = Optional.ofNullable(cache.getCacheOperationSource())
                .map(source -> operations(source, method, type))
                .orElse(List.of());
        if (operations.stream().allMatch(CacheableOperation.class::isInstance)) {
            return false;
        }
        boolean isPossible = between.stream().noneMatch(other -> AdviceChain.applies(other, method, type))
                && operations.stream().noneMatch(CacheableOperation.class::isInstance)
                && operations.stream().noneMatch(this::meetsAReaderWithSync);
        if (!isPossible && warned.add(method)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: its cache is written after the unlock, so the next holder may read an old value (expected: no"
                            + " @Cacheable on the method, no reader with sync, and no advice between the cache and the transaction)",
                    LockedMethod.describe(method));
        }
        return isPossible;
    }

    /** Without names, a {@code CacheResolver} may choose any cache. */
    private boolean meetsAReaderWithSync(CacheOperation write) {
        // A type leaves the set only after its search, or another thread could decide without it.
        for (Iterator<Class<?>> types = unsearched.iterator(); types.hasNext(); types.remove()) {
            searchForReaders(types.next());
        }
        Set<String> written = write.getCacheNames();
        return readWithSync.stream()
                .anyMatch(read -> read.isEmpty() || written.isEmpty() || !Collections.disjoint(read, written));
    }

    private void searchForReaders(Class<?> type) {
        CacheOperationSource annotations = new AnnotationCacheOperationSource(false);
        try {
            Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                    .flatMap(method -> operations(annotations, method, type).stream())
                    .filter(operation -> operation instanceof CacheableOperation read && read.isSync())
                    .forEach(read -> readWithSync.add(read.getCacheNames()));
        } catch (IllegalStateException unreadable) {
            // Spring cannot cache for such a type either: it lacks a class, or has an invalid annotation.
        }
    }

    private static Collection<CacheOperation> operations(CacheOperationSource source, Method method, Class<?> type) {
        return Optional.ofNullable(source.getCacheOperations(method, type)).orElse(List.of());
    }
}
