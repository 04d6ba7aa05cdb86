/**
 * Lets Spring Boot 3.5 and 4 configure a client, and run methods under a lock. Applications use
 * {@link WithLock} and {@link CurrentLease}; only Spring loads the other classes.
 *
 * <p>{@link WithLockAdvice} places the lock in a bean's proxy, {@link WithLockCheck} checks the beans at
 * the start, with {@link SelfCalls}, {@link ProxyCheck} and {@link CacheCheck}, and {@link LockInterceptor} takes the locks of a call. Spring's transactions, JPA and
 * Hibernate are optional, so a class that names them is loaded only if they are present.
 *
 * <p>May use {@code dev.carabiner}, {@code client}, {@code micrometer}, {@code shedlock},
 * {@code holder.blocking}, {@code protocol}, {@code base.text} and {@code vertx}. Entry classes:
 * {@link CarabinerAutoConfiguration} and {@link CarabinerLocksAutoConfiguration}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.spring;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
