package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.AuthenticationException;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Annotated calls against a real member and a real database. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@Tag("core")
@ExtendWith(SharedMembers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CallsIT {
    private final AnnotationConfigApplicationContext context;
    private final Locked locked;
    private final BlockingLocks locks;
    private final TransactionTemplate transactions;

    CallsIT(ThreeMembers members) {
        context = Contexts.start(members, Features.class, Database.class, Locked.class);
        locked = context.getBean(Locked.class);
        locks = context.getBean(BlockingLocks.class);
        transactions = context.getBean(TransactionTemplate.class);
    }

    @AfterAll
    void stop() {
        context.close();
    }

    @EnableAsync
    @EnableRetry
    @EnableMethodSecurity
    static class Features {}

    static class Locked {
        @WithLock(value = "calls/#{#id}", waitFor = "1m")
        public <T> T plain(Object id, Supplier<T> work) {
            return work.get();
        }

        @WithLock(value = "calls/#{#id}", waitFor = "0s")
        public void atOnce(String id) {}

        @WithLock(value = "calls/#{#id}", waitFor = "${brief:50ms}")
        public void briefly(String id) {}

        @Retryable
        @Transactional
        @WithLock(value = "calls/#{#id}", waitFor = "1m")
        public void retried(String id, Runnable work) {
            work.run();
        }

        @Transactional
        @PreAuthorize("hasRole('CLERK')")
        @WithLock(value = "calls/#{#id}", waitFor = "0s")
        public void secured(String id) {}

        @Transactional
        @WithLock(value = "calls/checked", waitFor = "1m")
        public void loseAndThrow() throws IOException {
            throw new IOException(lose().toString());
        }

        @Async
        @WithLock(value = "calls/#{#id}", waitFor = "1m")
        public CompletableFuture<Boolean> later(String id) {
            return CompletableFuture.supplyAsync(
                    CurrentLease.get()::isHeld, CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
        }
    }

    private static Object lose() {
        CurrentLease.get().close();
        return "result";
    }

    @Test
    void lockOfAnother_givesHeldOrTimeout_butSecurityComesFirst() throws Exception {
        try (BlockingLease rival = locks.acquire("calls/taken")) {
            assertFails("held", () -> locked.atOnce("taken"));
            assertFails("timeout", () -> locked.briefly("taken"));
            assertThatThrownBy(() -> locked.secured("taken")).isInstanceOf(AuthenticationException.class);
        }
    }

    @Test
    void interrupt_givesUnavailable_andStaysSet() {
        Thread.currentThread().interrupt();

        assertFails("unavailable", () -> locked.briefly("interrupted"));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void loss_givesLost_butMasksNoException() {
        assertFails("lost", () -> locked.plain("lost", CallsIT::lose));
        assertThatThrownBy(() -> locked.plain("lost", () -> {
                    throw new ArithmeticException(lose().toString());
                }))
                .isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(locked::loseAndThrow).isInstanceOf(IOException.class);
    }

    @Test
    void loss_afterACommit_failsNoLaterRead() {
        TransactionTemplate reads = new TransactionTemplate(transactions.getTransactionManager());
        reads.setReadOnly(true);

        Object result = locked.plain("read", () -> {
            transactions.executeWithoutResult(open -> {});
            return reads.execute(open -> lose());
        });

        assertThat(result).isEqualTo("result");
    }

    @Test
    void loss_rollsBackATransactionThatTheMethodBeginsItself() {
        Database.Rows rows = context.getBean(Database.Rows.class);
        String id = rows.open();

        assertFails(
                "lost",
                () -> locked.plain(
                        "inner",
                        () -> transactions.execute(open -> {
                            rows.add(id, 1);
                            return lose();
                        })));

        assertThat(rows.balance(id)).isZero();
    }

    @Test
    void arguments_stayText_andMustHaveOne() {
        assertThat(locked.plain("#{1+1}${user.name}", CurrentLease::get).lock()).isEqualTo("calls/#{1+1}${user.name}");
        for (Object id : new Object[] {null, new byte[1], new Object()}) {
            assertThatThrownBy(() -> locked.plain(id, CurrentLease::get))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("#id in the name of the lock", "expected: an id");
        }
    }

    @Test
    void currentLease_isTheInnermost() {
        List<String> names = locked.plain(
                "outer",
                () -> List.of(
                        locked.plain("nested", CurrentLease::get).lock(),
                        CurrentLease.get().lock()));

        assertThat(names).containsExactly("calls/nested", "calls/outer");
        assertThatThrownBy(CurrentLease::get).hasMessageContaining("no lease");
    }

    @Test
    void subclassOfTheTransactionsAdvice_runsInsideTheLock() {
        TransactionInterceptor own = new TransactionInterceptor(
                context.getBean(TransactionManager.class), new AnnotationTransactionAttributeSource()) {};
        ProxyFactory proxy = new ProxyFactory(new Locked());
        proxy.addAdvice(own);

        Contexts.WITHOUT_CLIENT
                .withBean(BlockingLocks.class, () -> locks)
                .withBean(Locked.class, () -> (Locked) proxy.getProxy())
                .run(other -> other.getBean(Locked.class).retried("subclass", () -> {
                    assertThat(TransactionSynchronizationManager.isActualTransactionActive())
                            .isTrue();
                    assertThat(CurrentLease.get().lock()).isEqualTo("calls/subclass");
                }));
    }

    @Test
    void eachRetry_getsANewLease_thatOutlastsItsTransaction() {
        Map<Long, Boolean> heldAfterCompletion = new HashMap<>();

        locked.retried("retried", () -> {
            BlockingLease lease = CurrentLease.get();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    heldAfterCompletion.put(lease.token(), lease.isHeld());
                }
            });
            if (heldAfterCompletion.isEmpty()) {
                throw new IllegalStateException("the first try fails");
            }
        });

        assertThat(heldAfterCompletion.values()).containsExactly(true, true);
    }

    @Test
    void asyncMethod_waitsOnItsExecutor_andHoldsUntilItsFutureEnds() throws Exception {
        CompletableFuture<Boolean> held;
        try (BlockingLease rival = locks.acquire("calls/later")) {
            held = locked.later("later");
        }

        assertThat(held).succeedsWithin(TestCluster.TIMEOUT).isEqualTo(true);
    }
}
