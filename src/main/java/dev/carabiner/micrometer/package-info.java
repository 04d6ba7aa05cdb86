/**
 * Reports metrics of an application's locks to its own Micrometer registry. The application
 * provides {@code micrometer-core}.
 *
 * <p>May use {@code dev.carabiner}, {@code holder.blocking}, {@code holder.scope} and
 * {@code holder.lease}. Entry class: {@link LockMetrics}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.micrometer;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
