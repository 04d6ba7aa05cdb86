/**
 * Keeps an eye on handlers of the application, which may fail, hang, or wait for their own end.
 *
 * <p>May use {@code base.timing} and the timers of {@code ports}.
 *
 * <p>{@link TroubleLog} logs at a bounded rate. {@link HandlerCalls} knows the calls in progress.
 * Each participant, host of entities or group of shards has its own.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.base.trouble;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
