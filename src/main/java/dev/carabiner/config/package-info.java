/**
 * The settings of a member, as an application gives them. Entry class: {@link CarabinerOptions}.
 *
 * <p>May use {@code settings}, which has the implementation.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.config;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
