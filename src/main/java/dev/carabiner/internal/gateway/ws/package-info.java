/**
 * Offers the operations over WebSockets, and over the event-bus bridge for browsers.
 *
 * <p>May use {@code gateway.limits}, {@code base.text}, {@code dev.carabiner}, {@code access},
 * {@code protocol}, {@code base.trace}, {@code base.timing}, {@code vertx}, {@code operations},
 * {@code gateway}, {@code gateway.eventbus} and Vert.x.
 *
 * <p>Entry class: {@link WebSocketGateway}. Each socket has a {@link WebSocketConnection}, and a
 * {@link Subprotocol} that defines the form of its messages. A request passes the
 * {@link MessageAssembler} and the {@link SocketIntake}, which admits it or queues it in the
 * {@link SocketBacklog}. The connection then calls the session, and writes the response to the
 * {@link SocketOutput}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>No browser message over the bridge ever reaches the event bus. The bridge is only another
 *       {@link Subprotocol}, and {@link WebSocketConnection} authenticates the callers of both.
 *   <li>A session is closed {@code BY_CLIENT} only after a close frame or an end of stream that the
 *       client sent; in TLS, the end of stream needs a {@code close_notify}. Silence, slow reading,
 *       a broken connection, a stop of this member and the close code 4000 are {@code BY_SERVER}:
 *       the client may still be at work, and must keep its leases.
 *   <li>A client that is disconnected with 1001 has a response to each request, except its waits
 *       and the requests that were not admitted. It can retry those at another member.
 *   <li>The {@link SocketIntake} follows the ordering rule (see the page Architecture). Here,
 *       "renewals and releases" include cancels and downgrades.
 * </ul>
 *
 * <p>Glossary: a <b>frame</b> is one text message and the JSON in it; a <b>subprotocol</b> is the
 * form of messages on a socket; a <b>rate token</b> is the unit of a client's rate limit. The page
 * Glossary defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.ws;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
