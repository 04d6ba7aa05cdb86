/**
 * The values that holders and members share: lock names, lease ids, fencing tokens, lease requests
 * and grants.
 *
 * <p>May use the JDK and annotations. Each value is immutable, and its constructor validates it.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.values;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
