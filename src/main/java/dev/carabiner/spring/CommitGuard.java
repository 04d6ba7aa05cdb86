package dev.carabiner.spring;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Rolls back a transaction under {@link WithLock} whose lease is known to be lost. It listens to the
 * transaction managers, and so also sees the transactions of the beans that the method calls.
 */
final class CommitGuard implements BeanPostProcessor, PriorityOrdered {
    static final String NEEDED_CLASS = "org.springframework.transaction.TransactionExecutionListener";

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof PlatformTransactionManager && bean instanceof ConfigurableTransactionManager manager) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(new Listener());
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    private static final class Listener implements TransactionExecutionListener {
        /** Runs after all synchronizations, as the last step before the commit. An exception causes a rollback. */
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (writes(transaction)) {
                LockedCall.ofThisThread().forEach(LockedCall::checkHeld);
            }
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && writes(transaction)) {
                LockedCall.ofThisThread().forEach(LockedCall::onCommit);
            }
        }

        private static boolean writes(TransactionExecution transaction) {
            return transaction.isNewTransaction() && !transaction.isReadOnly();
        }
    }
}
