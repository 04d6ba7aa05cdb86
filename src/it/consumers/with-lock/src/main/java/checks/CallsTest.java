package checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.spring.CurrentLease;
import dev.carabiner.spring.WithLock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.AuthenticationException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Annotated calls against a real member and a real database. */
@SpringBootTest(classes = {CallsTest.Features.class, CallsTest.Locked.class})
class CallsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Autowired
    Locked locked;

    @Autowired
    BlockingLocks locks;

    @Autowired
    TransactionTemplate transactions;

    @EnableAsync
    @EnableRetry
    @EnableMethodSecurity
    @EnableAutoConfiguration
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

    private static void assertFailsWith(String code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(LockException.class, failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private static Object lose() {
        CurrentLease.get().close();
        return "result";
    }

    @Test
    void lockOfAnother_givesHeldOrTimeout_butSecurityComesFirst() throws Exception {
        try (BlockingLease rival = locks.acquire("calls/taken")) {
            assertFailsWith("held", () -> locked.atOnce("taken"));
            assertFailsWith("timeout", () -> locked.briefly("taken"));
            assertThatThrownBy(() -> locked.secured("taken")).isInstanceOf(AuthenticationException.class);
        }
    }

    @Test
    void interrupt_givesUnavailable_andStaysSet() {
        Thread.currentThread().interrupt();

        assertFailsWith("unavailable", () -> locked.briefly("interrupted"));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void loss_givesLost_butMasksNoException() {
        assertFailsWith("lost", () -> locked.plain("lost", CallsTest::lose));
        assertThatThrownBy(() -> locked.plain("lost", () -> {
            throw new ArithmeticException(lose().toString());
        })).isInstanceOf(ArithmeticException.class);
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
    void loss_rollsBackATransactionThatTheMethodBeginsItself(@Autowired JdbcClient database) {
        assertFailsWith("lost", () -> locked.plain("inner", () -> transactions.execute(open -> {
            database.sql("INSERT INTO ledger VALUES ('inner')").update();
            return lose();
        })));

        assertThat(database.sql("SELECT id FROM ledger").query(String.class).list()).isEmpty();
    }

    @Test
    void arguments_stayText_andMustHaveOne() {
        assertThat(locked.plain("#{1+1}${user.name}", CurrentLease::get).lock()).isEqualTo("calls/#{1+1}${user.name}");
        for (Object id : new Object[] {null, new byte[1], new Object()}) {
            assertThatThrownBy(() -> locked.plain(id, CurrentLease::get))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("#id: " + id);
        }
    }

    @Test
    void currentLease_isTheInnermost() {
        List<String> names = locked.plain("outer", () ->
                List.of(locked.plain("nested", CurrentLease::get).lock(), CurrentLease.get().lock()));

        assertThat(names).containsExactly("calls/nested", "calls/outer");
        assertThatThrownBy(CurrentLease::get).hasMessageContaining("no lease");
    }

    @Test
    void callersTransaction_isRefused_unlessTheThreadHoldsTheLock() {
        Supplier<BlockingLease> call = () -> transactions.execute(open -> locked.plain("open", CurrentLease::get));
        assertThatThrownBy(call::get).hasMessageContaining("@WithLock on the outer method");

        LeasedLock lock = locks.asLock("calls/open");
        lock.lock();
        assertThat(call.get().token()).isEqualTo(lock.lease().token());
        lock.unlock();
    }

    @Test
    void callersTransaction_withTheProperty_isPermitted() {
        Contexts.WITHOUT_CLIENT.withPropertyValues("carabiner.with-lock.allow-in-transaction=true")
                .withBean(BlockingLocks.class, () -> locks)
                .withBean(Locked.class)
                .run(context -> transactions.executeWithoutResult(open ->
                        assertThat(context.getBean(Locked.class).plain("test", () -> "ran")).isEqualTo("ran")));

        assertThat(locked.plain("test", () -> "still open")).as("the locks, after that context").isEqualTo("still open");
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

        assertThat(held).succeedsWithin(TIMEOUT).isEqualTo(true);
    }
}
