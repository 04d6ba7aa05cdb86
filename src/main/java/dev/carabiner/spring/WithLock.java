package dev.carabiner.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a blocking method of a Spring bean under an exclusive lock. The lock is that of
 * {@link dev.carabiner.BlockingLocks#asLock}: fair, renewed, and re-entrant for the thread.
 * {@link CurrentLease} has its fencing token.
 *
 * <p>The lock is taken before the method's transaction begins, and released after it has ended. It is
 * taken inside {@code @Async}, method security and retries. A call on {@code this} fails the start.
 * With JPA, set {@code spring.jpa.open-in-view=false}, pass ids, and load entities inside the method.
 *
 * <p>A method with several composed annotations takes all their locks, in the order of
 * {@link dev.carabiner.BlockingLocks#acquireAll}.
 *
 * <p>An exception of the method always reaches its caller. Otherwise a call may throw:
 *
 * <ul>
 *   <li>a {@link dev.carabiner.LockException} with {@code held}, {@code timeout} or {@code unavailable}:
 *       the method has not run;
 *   <li>one with {@code lost}: the lease has ended early, and the transaction was rolled back. A loss
 *       that is found only after a commit is logged instead;
 *   <li>an {@link IllegalStateException} in a caller's open transaction, unless the thread holds the lock,
 *       or the method suspends that transaction and gets none of its entities. Also if the request's
 *       persistence context already has entities;
 *   <li>an {@link IllegalArgumentException} if a part of the name is no id: a string, an integer, a
 *       UUID, an enum, a date without a zone, or a record of one of these.
 * </ul>
 *
 * <p>All attributes take <code>${…}</code> placeholders.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface WithLock {
    /** The name of the lock, with SpEL for the method's arguments, such as <code>orders/#{#order.id}</code>. */
    String value();

    /** How long to wait for the lock, such as {@code 5s}. With {@code 0s}, a lock that is not free gives {@code held}. */
    String waitFor();

    /** The time to live: how long the lock stays held after its holder has died. */
    String ttl() default "30s";
}
