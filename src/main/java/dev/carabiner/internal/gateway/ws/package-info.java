/**
 * Offers the operations over WebSockets, and over the event-bus bridge for browsers.
 *
 * <p>May use {@code dev.carabiner}, {@code access}, {@code protocol}, {@code base.trace},
 * {@code base.timing}, {@code vertx}, {@code operations}, {@code gateway}, {@code gateway.eventbus}
 * and Vert.x.
 *
 * <p>Entry class: {@link WebSocketGateway}. Each socket has a {@link WebSocketConnection}, and a
 * {@link Subprotocol} that defines the form of its messages.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>No browser message over the bridge ever reaches the event bus. The bridge is only another
 *       {@link Subprotocol}, and {@link WebSocketConnection} authenticates the callers of both.
 *   <li>A session is closed {@code BY_CLIENT} only after a close frame or an end of stream that the
 *       peer sent; in TLS, the end of stream needs a {@code close_notify}. Silence, a full queue, a
 *       broken connection, a stop of this member and the close code 4000 are {@code BY_SERVER}: the
 *       client may still be at work, and must keep its leases.
 *   <li>A client that is disconnected with 1001 has had an answer to each request except its waits
 *       and those that had not begun, and can continue those at another member.
 *   <li>Upkeep does not wait behind new acquires, and requests for one lease keep their order: see
 *       {@link SocketIntake}.
 * </ul>
 *
 * <p>Glossary: a <b>frame</b> is one text message and the JSON in it; a <b>subprotocol</b> is the
 * form of messages on a socket.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.ws;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
