package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.List;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** Checks what the caller of a locked method has open. Whatever it has read there is older than the lock. */
final class CallerCheck {
    private static final String ALLOW_IN_TRANSACTION = "carabiner.with-lock.allow-in-transaction";
    private static final boolean HAS_TRANSACTIONS = isPresent(CommitGuard.NEEDED_CLASS);
    private static final boolean HAS_JPA = HAS_TRANSACTIONS
            && isPresent("jakarta.persistence.EntityManager")
            && isPresent("org.springframework.orm.jpa.EntityManagerHolder");

    private final boolean allowsTransactions;

    CallerCheck(Environment environment) {
        this.allowsTransactions = Binder.get(environment)
                .bind(ALLOW_IN_TRANSACTION, Boolean.class)
                .orElse(false);
    }

    /** @throws IllegalStateException if the method would run in its caller's transaction, or with its entities */
    void check(ProxyMethodInvocation call, Class<?> type, List<NamedLock> locks) {
        if (HAS_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive()) {
            if (!allowsTransactions && needsAGrant(locks)) {
                requireSuspension(call, type);
            }
        } else if (HAS_JPA) {
            requireNoOlderEntities(call, type, locks);
        }
    }

    private static boolean needsAGrant(List<NamedLock> locks) {
        return !locks.stream().allMatch(NamedLock::isHeldByThisThread);
    }

    /**
     * Refuses, because each repair breaks some correct program. Clearing or suspending the context drops
     * writes to an argument. Refreshing its entities changes a value that the caller has checked.
     */
    private static void requireNoOlderEntities(ProxyMethodInvocation call, Class<?> type, List<NamedLock> locks) {
        String expected;
        if (PersistenceContexts.ofTheRequestHasEntities()) {
            expected = "spring.jpa.open-in-view=false";
        } else if (PersistenceContexts.ofTheCallerHasEntities()
                && !Propagations.beginsInsideTheLock(call.getProxy(), call.getMethod(), type)) {
            expected = "@Transactional on this method, which gives it a context of its own";
        } else {
            return;
        }
        Assert.state(
                !needsAGrant(locks),
                () -> LockedMethod.describe(call.getMethod()) + ": the JPA persistence context has entities from before"
                        + " the lock, which would hide the updates of other holders (expected: " + expected + ")");
    }

    private static void requireSuspension(ProxyMethodInvocation call, Class<?> type) {
        Method method = call.getMethod();
        if (!Propagations.suspendsInsideTheLock(call.getProxy(), method, type)) {
            throw new IllegalStateException(LockedMethod.describe(method)
                    + ": called in an open transaction, whose snapshot may be older than the lock"
                    + " (expected: @WithLock on the outer method too, for the same lock, or the propagation"
                    + " REQUIRES_NEW on this method; tests may set " + ALLOW_IN_TRANSACTION + ")");
        }
        if (HAS_JPA && PersistenceContexts.manageAny(call.getArguments())) {
            throw new IllegalStateException(LockedMethod.describe(method)
                    + ": called with an entity of the caller's transaction, which is older than the lock, and is"
                    + " not written before the unlock (expected: its id as the argument)");
        }
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, CallerCheck.class.getClassLoader());
    }
}
