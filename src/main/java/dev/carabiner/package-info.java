/**
 * The API for applications: {@link Carabiner}, one member of a cluster, and the types that
 * it returns.
 *
 * <p>May use {@code entities.messaging}, {@code mapping}, {@code entities.typed}, {@code cluster},
 * {@code values}, {@code config}, {@code settings}, {@code ring}, {@code hazelcast}, {@code ports},
 * {@code gateway}, {@code gateway.http}, {@code gateway.server}, {@code holder},
 * {@code holder.recipes}, {@code observe}, {@code keyed}, {@code member}, {@code vertx} and
 * {@code protocol}.
 *
 * <p>The package has two halves. Interfaces, values and failures, such as {@link Lease},
 * {@link Member} and {@link OperationFailure}, use nothing internal, so every other package may use
 * them. The entry classes, {@link Carabiner}, {@link Ring} and {@link Keyed}, put the parts of a
 * member together. Only they may name internal classes, and no internal class may name them.
 *
 * <p>Every class here is for applications. All other classes belong below
 * {@code dev.carabiner.internal}, which may change with any release.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
