/**
 * Offers the operations over the event bus, to verticles of the cluster.
 *
 * <p>May use {@code vertx}, {@code base.text}, {@code dev.carabiner}, {@code access},
 * {@code protocol}, {@code base.trace}, {@code operations}, {@code gateway} and Vert.x. Entry
 * class: {@link EventBusGateway}.
 *
 * <p>Invariant: this gateway trusts all senders, because a process on the cluster's event bus can
 * do everything anyway. Never forward outside requests to it unchecked.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.eventbus;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
