package dev.carabiner.spring;

import static dev.carabiner.BlockingCall.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.spring.Database.Account;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Annotated calls with a persistence context that is open for a whole request, as Spring Boot's is by default. */
@SuppressWarnings("try") // Some locks are only held, and never referenced.
@ExtendWith(SharedMembers.class)
final class OpenInViewIT {
    private final Warnings warnings = Warnings.open();
    private final AnnotationConfigApplicationContext context;
    private final Bank bank;
    private final Database.Rows rows;
    private final String id;
    private final EntityManager request;

    OpenInViewIT(ThreeMembers members) {
        context = Contexts.start(members, Database.class, Bank.class);
        bank = context.getBean(Bank.class);
        rows = context.getBean(Database.Rows.class);
        id = rows.open();
        EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
        request = factory.createEntityManager();
        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(request));
    }

    static class Bank {
        private final EntityManager entities;

        Bank(EntityManager entities) {
            this.entities = entities;
        }

        @Transactional
        @WithLock(value = "view/#{#id}", waitFor = "0s")
        public void deposit(String id) {
            entities.find(Account.class, id).add(1);
        }

        @WithLock(value = "view/#{#id}", waitFor = "0s")
        public void around(String id, Runnable work) {
            work.run();
        }

        @Transactional
        @WithLock(value = "view/#{#account.id}", waitFor = "0s")
        public void depositInto(Account account) {
            account.add(1);
        }

        /** Deletes the account only if its balance is still the one that the caller has seen. */
        @Transactional
        @WithLock(value = "view/#{#seen.id}", waitFor = "0s")
        public boolean close(Account seen) {
            return entities.createQuery("DELETE FROM Account WHERE id = ?1 AND balance = ?2")
                            .setParameter(1, seen.getId())
                            .setParameter(2, seen.getBalance())
                            .executeUpdate()
                    == 1;
        }
    }

    @AfterEach
    void stop() {
        TransactionSynchronizationManager.unbindResource(context.getBean(EntityManagerFactory.class));
        request.close();
        context.close();
        warnings.close();
    }

    @Test
    void entityFromBeforeTheLock_warnsOnceForEachMethod_andKeepsItsWrites() {
        Account account = request.find(Account.class, id);

        bank.deposit(id);
        bank.deposit(id);
        bank.depositInto(account);

        assertThat(rows.balance(id)).isEqualTo(3);
        assertThat(warnings.with("spring.jpa.open-in-view=false"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("Bank.deposit: "),
                        second -> assertThat(second).contains("Bank.depositInto: "));
    }

    /** Waiters that keep the connections of the pool starve the holder, and then time out. */
    @Test
    void connectionFromBeforeTheLock_warnsEvenIfTheLockIsNeverGranted() throws Exception {
        assertThat(request.find(Account.class, "unknown")).isNull();

        try (BlockingLease rival = context.getBean(BlockingLocks.class).acquire("view/" + id)) {
            assertFails("held", () -> bank.deposit(id));
        }

        assertThat(warnings.with("spring.jpa.open-in-view=false")).hasSize(1);
    }

    @Test
    void contextThatIsFirstUsedUnderTheLock_givesNoWarning() {
        bank.around(id, () -> {
            bank.deposit(id);
            bank.deposit(id);
        });

        assertThat(rows.balance(id)).isEqualTo(2);
        assertThat(warnings.with("@WithLock")).isEmpty();
    }

    @Test
    void holderOfAStatelessSession_isNoContext() {
        TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder((EntityManager) null));
        try {
            bank.deposit(id);
        } finally {
            TransactionSynchronizationManager.unbindResource(this);
        }

        assertThat(rows.balance(id)).isEqualTo(1);
        assertThat(warnings.with("@WithLock")).isEmpty();
    }

    /** If the lock refreshed the entity, this correct program would delete an account that has money. */
    @Test
    void compareAndSet_againstTheCallersEntity_seesARivalsUpdate() {
        Account seen = request.find(Account.class, id);
        assertThat(seen.getBalance()).isZero();
        rows.add(id, 100);

        assertThat(bank.close(seen)).isFalse();
        assertThat(rows.balance(id)).isEqualTo(100);
    }

    /** Nor would it be enough to spare the arguments. */
    @Test
    void entityOfTheCaller_keepsItsValues_acrossALockOfAnotherRow() {
        Account seen = request.find(Account.class, id);
        rows.add(id, 100);

        bank.deposit(rows.open());

        assertThat(seen.getBalance()).isZero();
    }
}
