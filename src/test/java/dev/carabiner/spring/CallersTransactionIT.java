package dev.carabiner.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.annotation.Propagation.NOT_SUPPORTED;
import static org.springframework.transaction.annotation.Propagation.REQUIRES_NEW;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.LeasedLock;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.spring.Database.Account;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Annotated calls while the caller has a transaction. */
@Tag("core")
@ExtendWith(SharedMembers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CallersTransactionIT {
    private final AnnotationConfigApplicationContext context;
    private final Bank bank;
    private final BlockingLocks locks;
    private final TransactionTemplate transactions;
    private final EntityManager entities;
    private final Database.Rows rows;
    private String id;

    CallersTransactionIT(ThreeMembers members) {
        context = Contexts.start(members, Database.class, Bank.class, Listener.class);
        bank = context.getBean(Bank.class);
        locks = context.getBean(BlockingLocks.class);
        transactions = context.getBean(TransactionTemplate.class);
        entities = context.getBean(EntityManager.class);
        rows = context.getBean(Database.Rows.class);
    }

    record Paid(String id) {}

    static class Bank {
        private final EntityManager entities;

        Bank(EntityManager entities) {
            this.entities = entities;
        }

        @Transactional
        @WithLock(value = "callers/#{#id}", waitFor = "1m")
        public BlockingLease joining(String id) {
            return CurrentLease.get();
        }

        @Transactional(propagation = REQUIRES_NEW)
        @WithLock(value = "callers/#{#id}", waitFor = "1m")
        public void deposit(String id, Object other) {
            entities.find(Account.class, id).add(1);
        }

        @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.REQUIRES_NEW)
        @WithLock(value = "callers/#{#id}", waitFor = "1m")
        public void depositWithJakarta(String id) {
            entities.find(Account.class, id).add(1);
        }

        @Transactional(propagation = NOT_SUPPORTED)
        @WithLock(value = "callers/#{#id}", waitFor = "1m")
        public boolean hasTransaction(String id) {
            return TransactionSynchronizationManager.isActualTransactionActive();
        }
    }

    static class Listener {
        private final EntityManager entities;

        Listener(EntityManager entities) {
            this.entities = entities;
        }

        @TransactionalEventListener
        @Transactional(propagation = REQUIRES_NEW)
        @WithLock(value = "callers/#{#paid.id}", waitFor = "1m")
        public void on(Paid paid) {
            entities.find(Account.class, paid.id()).add(CurrentLease.get().isHeld() ? 1 : 0);
        }
    }

    @BeforeEach
    void openAccount() {
        id = rows.open();
    }

    @AfterAll
    void stop() {
        context.close();
    }

    @Test
    void joining_isRefused_unlessTheThreadHoldsTheLock() {
        Supplier<BlockingLease> call = () -> transactions.execute(open -> bank.joining(id));
        assertThatThrownBy(call::get)
                .hasMessageContainingAll(
                        "@WithLock on the outer method", "the same lock", "REQUIRES_NEW on this method");

        LeasedLock lock = locks.asLock("callers/" + id);
        lock.lock();
        try {
            assertThat(call.get().token()).isEqualTo(lock.lease().token());
        } finally {
            lock.unlock();
        }
    }

    @Test
    void joining_withTheProperty_isPermitted() {
        withoutTransactionAdvice()
                .withPropertyValues("carabiner.with-lock.allow-in-transaction=true")
                .run(other -> transactions.executeWithoutResult(open ->
                        assertThat(other.getBean(Bank.class).joining(id).lock()).isEqualTo("callers/" + id)));

        assertThat(bank.joining(id).lock()).as("the locks, after that context").isEqualTo("callers/" + id);
    }

    @Test
    void newTransaction_readsAfterTheGrant_andCommitsBeforeItsCaller() {
        transactions.executeWithoutResult(open -> {
            assertThat(entities.find(Account.class, id).getBalance()).isZero();
            CompletableFuture.runAsync(() -> rows.add(id, 10)).join();

            bank.deposit(id, Map.of("no", "entity"));
            bank.depositWithJakarta(id);

            assertThat(open.isRollbackOnly()).isFalse();
            open.setRollbackOnly();
        });

        assertThat(rows.balance(id)).isEqualTo(12);
    }

    @Test
    void noTransaction_isPermitted() {
        transactions.executeWithoutResult(
                open -> assertThat(bank.hasTransaction(id)).isFalse());
    }

    @Test
    void listener_afterTheCommit_writesUnderTheLock() {
        transactions.executeWithoutResult(open -> {
            entities.find(Account.class, id).add(10);
            context.publishEvent(new Paid(id));
        });

        assertThat(rows.balance(id)).isEqualTo(11);
    }

    @Test
    void entityOfTheCaller_isRefusedAsAnArgument_untilItIsDetached() {
        String lazyId = rows.open();
        transactions.executeWithoutResult(open -> {
            Account account = entities.find(Account.class, id);
            Account lazy = entities.getReference(Account.class, lazyId);
            for (Object argument :
                    List.of(account, lazy, List.of(account), Optional.of(account), new Account[] {account})) {
                assertThatThrownBy(() -> bank.deposit(id, argument))
                        .hasMessageContainingAll("Bank.deposit: ", "its id");
            }

            entities.detach(account);
            bank.deposit(id, account);
        });

        assertThat(rows.balance(id)).isEqualTo(1);
    }

    @Test
    void newTransaction_thatNoAdviceBegins_isRefused() {
        withoutTransactionAdvice()
                .run(other -> transactions.executeWithoutResult(open -> assertThatThrownBy(
                                () -> other.getBean(Bank.class).deposit(id, ""))
                        .hasMessageContaining("called in an open transaction")));
    }

    private ApplicationContextRunner withoutTransactionAdvice() {
        return Contexts.WITHOUT_CLIENT
                .withBean(BlockingLocks.class, () -> locks)
                .withBean(Bank.class, entities);
    }
}
