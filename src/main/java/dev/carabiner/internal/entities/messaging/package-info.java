/**
 * Carries the messages of entities as keyed messages. {@link EntityMessaging} serves the application,
 * and {@link EntityRequests} the clients of the gateways.
 *
 * <p>May use {@code base.timing}, {@code dev.carabiner}, {@code keyed}, {@code entities},
 * {@code entities.typed}, {@code mapping}, {@code protocol}, {@code ring}, {@code base.binary},
 * {@code base.text}, {@code base.trouble}, {@code ports}, {@code vertx} and Vert.x.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.entities.messaging;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
