package dev.carabiner.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLocks;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.spring.Database.Account;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Annotated calls with a persistence context that is open for a whole request, as Spring Boot's is by default. */
@ExtendWith(SharedMembers.class)
final class OpenInViewIT {
    private static final String OPEN_IN_VIEW = "(expected: spring.jpa.open-in-view=false)";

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

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void afterReading(String id, Runnable work) {
            entities.find(Account.class, id);
            work.run();
        }
    }

    @AfterEach
    void stop() {
        TransactionSynchronizationManager.unbindResource(context.getBean(EntityManagerFactory.class));
        request.close();
        context.close();
    }

    @Test
    void entityFromBeforeTheLock_refusesTheCall_andKeepsARivalsUpdate() {
        request.find(Account.class, id);
        rows.add(id, 100);

        assertThatThrownBy(() -> bank.deposit(id)).hasMessageContainingAll("Bank.deposit: ", OPEN_IN_VIEW);

        assertThat(rows.balance(id)).isEqualTo(100);
        assertThat(Contexts.isHeld(context.getBean(BlockingLocks.class), "view/" + id))
                .isFalse();
    }

    @Test
    void secondCallOfARequest_isRefused() {
        bank.deposit(id);
        rows.add(id, 100);

        assertThatThrownBy(() -> bank.deposit(id)).hasMessageContaining(OPEN_IN_VIEW);

        assertThat(rows.balance(id)).isEqualTo(101);
    }

    @Test
    void queryThatFoundNoEntity_refusesNothing() {
        assertThat(request.find(Account.class, "unknown")).isNull();

        bank.deposit(id);

        assertThat(rows.balance(id)).isEqualTo(1);
    }

    /** Another thread has no context of the request, as without open-in-view. */
    @Test
    void contextOfACallerWithoutATransaction_refusesOnlyAMethodThatWouldUseIt() throws Exception {
        Runnable calls = () -> {
            rows.add(id, 100);
            bank.deposit(id);
            assertThatThrownBy(() -> bank.around(id, () -> {})).hasMessageContaining("@Transactional on this method");
        };

        CompletableFuture.runAsync(() -> bank.afterReading(id, calls)).get();

        assertThat(rows.balance(id)).isEqualTo(101);
    }

    @Test
    void contextThatIsFirstUsedUnderTheLock_refusesNothing() {
        bank.around(id, () -> {
            bank.deposit(id);
            bank.deposit(id);
        });

        assertThat(rows.balance(id)).isEqualTo(2);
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
    }
}
