package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.transaction.annotation.Transactional;

/** The order of the lock and a cache. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@Tag("core")
@ExtendWith(SharedMembers.class)
final class CachesIT {
    private static final String LOCK = "caches/total";

    private final List<Boolean> heldAtWrites = new CopyOnWriteArrayList<>();
    private final ApplicationContextRunner runner;
    private final BlockingLocks locks;

    CachesIT(ThreeMembers members) {
        locks = members.member(0).locks().blocking();
        SimpleCacheManager caches = new SimpleCacheManager();
        caches.setCaches(List.of(new WatchedCache()));
        runner = Contexts.with(members)
                .withUserConfiguration(Caching.class)
                .withBean(CacheManager.class, () -> caches)
                .withBean(Totals.class);
    }

    @EnableCaching(proxyTargetClass = true, order = 0)
    static class Caching {}

    private final class WatchedCache extends ConcurrentMapCache {
        WatchedCache() {
            super("totals");
        }

        @Override
        public void put(Object key, @Nullable Object value) {
            heldAtWrites.add(Contexts.isHeld(locks, LOCK));
            super.put(key, value);
        }

        @Override
        public void evict(Object key) {
            heldAtWrites.add(Contexts.isHeld(locks, LOCK));
            super.evict(key);
        }
    }

    static class Totals {
        @Transactional
        @CacheEvict(cacheNames = "totals", key = "0")
        @WithLock(value = LOCK, waitFor = "1m")
        public boolean evict(Callable<?> work) throws Exception {
            work.call();
            return CurrentLease.get().isHeld();
        }

        @CachePut(cacheNames = "totals", key = "0")
        @WithLock(value = LOCK, waitFor = "1m")
        public long put(long total) {
            return total;
        }

        @CachePut(cacheNames = "totals", key = "0")
        @WithLock(value = LOCK, waitFor = "1m")
        public long loseAndPut(long total) {
            CurrentLease.get().close();
            return total;
        }

        @Cacheable(cacheNames = "totals", key = "0")
        @WithLock(value = LOCK, waitFor = "0s")
        public long read() {
            return CurrentLease.get().token();
        }

        @Cacheable(cacheNames = "totals", key = "1")
        @CacheEvict(cacheNames = "totals", key = "0")
        @WithLock(value = LOCK, waitFor = "0s")
        public long readAndEvict() {
            return CurrentLease.get().token();
        }
    }

    static class SynchronizedTotals {
        @Cacheable(cacheNames = "totals", key = "0", sync = true)
        @WithLock(value = LOCK, waitFor = "20s")
        public String read() {
            return "read";
        }
    }

    static class OtherReader {
        @Cacheable(cacheNames = "other", sync = true)
        public void read() {}
    }

    @Test
    void evictionAndPut_precedeTheUnlock() {
        runner.withUserConfiguration(Database.class).withBean(OtherReader.class).run(context -> {
            assertThat(context.getBean(Totals.class).evict(() -> 0)).isTrue();
            assertThat(context.getBean(Totals.class).put(7)).isEqualTo(7);
        });

        assertThat(heldAtWrites).containsExactly(true, true);
    }

    @Test
    void resultOfALostLease_staysOutOfTheCache() {
        runner.run(context ->
                assertFails("lost", () -> context.getBean(Totals.class).loseAndPut(7)));

        assertThat(heldAtWrites).isEmpty();
    }

    @Test
    void hit_waitsForNobody() {
        runner.run(context -> {
            long loaded = context.getBean(Totals.class).read();

            try (BlockingLease rival = locks.acquire(LOCK)) {
                assertThat(context.getBean(Totals.class).read()).isEqualTo(loaded);
            }
        });
    }

    @Test
    void eviction_besideCacheable_precedesTheUnlock_alsoAtAHit() {
        runner.run(context -> {
            Totals totals = context.getBean(Totals.class);
            assertThat(totals.readAndEvict()).isEqualTo(totals.readAndEvict());
        });

        assertThat(heldAtWrites).containsExactly(true, true, true);
    }

    @Test
    void readerWithSync_failsTheStart_evenOfALazyBean() {
        runner.withBean(SynchronizedTotals.class, SynchronizedTotals::new, bean -> bean.setLazyInit(true))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("$Totals.", "SynchronizedTotals.read reads", "sync = false"));
    }

    @Test
    void lazyWriter_whoseClassTheStartCannotSee_isRefusedAtItsCreation() {
        Contexts.WITH_MOCK
                .withUserConfiguration(Caching.class)
                .withBean(CacheManager.class, SimpleCacheManager::new)
                .withBean(SynchronizedTotals.class)
                .withBean("totals", Object.class, Totals::new, bean -> bean.setLazyInit(true))
                .run(context ->
                        assertThatThrownBy(() -> context.getBean("totals")).hasMessageContaining("sync = false"));
    }

    @Test
    void adviceBetweenTheCacheAndTheTransaction_failsTheStart() {
        withAdviceOn("evict", 1)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("Totals.evict: ", "between the cache and the transaction"));
    }

    @Test
    void adviceBeforeTheCache_orOnAReader_isAllowed() {
        withAdviceOn("evict", -1).run(context -> assertThat(context).hasNotFailed());
        withAdviceOn("read", 1).run(context -> assertThat(context).hasNotFailed());
    }

    private ApplicationContextRunner withAdviceOn(String method, int order) {
        NameMatchMethodPointcutAdvisor advisor =
                new NameMatchMethodPointcutAdvisor((MethodInterceptor) MethodInvocation::proceed);
        advisor.setMappedName(method);
        advisor.setOrder(order);
        return runner.withBean(Advisor.class, () -> advisor, bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
    }
}
