/**
 * Runs the scheduled jobs of ShedLock under the locks of a cluster. The application provides
 * {@code shedlock-core}; no other package needs it.
 *
 * <p>May use {@code dev.carabiner}, {@code base.text} and {@code protocol}. Entry class:
 * {@link CarabinerLockProvider}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.shedlock;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
