/**
 * Bounds what clients can make a member spend: requests a second ({@link ClientRates}), connections
 * ({@link ConnectionLimiter}), and memory for requests ({@link RequestBudget}) and unsent responses
 * ({@link ResponseBudget}).
 *
 * <p>May use {@code vertx}, {@code dev.carabiner}, {@code access}, {@code protocol},
 * {@code base.timing}, Vert.x and Netty.
 *
 * <p>All contexts that serve the gateways share these limits. A client is <b>in debt</b> while its
 * needless renewals and releases alone exceed its rate.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.limits;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
