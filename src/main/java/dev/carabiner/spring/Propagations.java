package dev.carabiner.spring;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Finds out whether a method suspends its caller's transaction, as {@code REQUIRES_NEW} and
 * {@code NOT_SUPPORTED} do. Such a method reads no snapshot that is older than its lock, and commits
 * before the unlock. Loaded only with Spring's transactions.
 */
final class Propagations {
    private Propagations() {}

    /** Reads the annotations, for a bean that may not exist yet. */
    static boolean declaresSuspension(Method method, Class<?> type) {
        return suspends(new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type));
    }

    static boolean suspendsInsideTheLock(Object proxy, Method method, Class<?> type) {
        return insideTheLock(proxy, method, type).anyMatch(Propagations::suspends);
    }

    /** Whether the method begins a transaction if its caller has none. */
    static boolean beginsInsideTheLock(Object proxy, Method method, Class<?> type) {
        return insideTheLock(proxy, method, type).anyMatch(definition -> switch (definition.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_REQUIRED,
                    TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                    TransactionDefinition.PROPAGATION_NESTED -> true;
            default -> false;
        });
    }

    /** Asks the first advice for transactions inside the lock, because without one an annotation does nothing. */
    private static Stream<TransactionDefinition> insideTheLock(Object proxy, Method method, Class<?> type) {
        return AdviceChain.proxiesOf(proxy)
                .flatMap(each -> Stream.of(each.getAdvisors()))
                .dropWhile(advisor -> !(advisor.getAdvice() instanceof LockInterceptor))
                .flatMap(advisor -> Stream.ofNullable(definition(advisor, method, type)))
                .limit(1);
    }

    private static @Nullable TransactionDefinition definition(Advisor advisor, Method method, Class<?> type) {
        if (!(advisor.getAdvice() instanceof TransactionAspectSupport advice)
                || !AdviceChain.applies(advisor, method, type)) {
            return null;
        }
        TransactionAttributeSource source = advice.getTransactionAttributeSource();
        return source == null ? null : source.getTransactionAttribute(method, type);
    }

    private static boolean suspends(@Nullable TransactionDefinition definition) {
        return definition != null
                && (definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                        || definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    }
}
