/**
 * What all gateways have in common. A gateway translates requests to and from one
 * {@code Operations}.
 *
 * <p>May use {@code gateway.limits}, {@code base.text}, {@code dev.carabiner}, {@code access},
 * {@code protocol}, {@code base.trace}, {@code base.timing}, {@code vertx}, {@code operations} and
 * Vert.x. No gateway may use {@code ports}, {@code membership}, {@code hazelcast} or
 * {@code consensus}.
 *
 * <p>{@link ObservedOperations} are the operations as one gateway sees them.
 * {@link RequestAuthenticator} identifies callers. {@link Exchange} is one HTTP request and its
 * answer. {@link GatewayObserver} receives the figures. {@code gateway.server} opens all gateways.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A gateway knows an operation only by its name. The meaning of arguments is checked once,
 *       behind the gateway. The gateway checks what belongs to its protocol: frames, paths, sizes,
 *       and which browsers may use it.
 *   <li>Only a caller that {@link RequestAuthenticator} has identified may ask for an operation.
 *       The probes of {@code /health}, the contract and the files of the dashboard are open to all.
 *       The caller's rights are checked behind the gateway.
 *   <li>Every response to a failed request has the one form of the error table, and no response carries
 *       a stack trace. Anything but an {@code OperationFailure} is a bug: it is logged once and
 *       answered with {@code internal}.
 *   <li>Every call goes through {@link ObservedOperations}, which times, counts and logs it.
 *   <li>Everything that a peer can make grow is bounded: connections, bodies, frames, requests in
 *       flight, and the queue for a peer that does not read. All those queues share one
 *       {@link ResponseBudget}, so every HTTP response ends through its {@link Exchange}.
 *   <li>A gateway slows down a peer that asks too much where it can (it queues the requests of
 *       a socket, and then stops reading), and refuses its requests where it cannot.
 *   <li>One context owns the state of each request and of each socket: that of the server which has
 *       accepted it. What is counted over several contexts is thread-safe.
 * </ul>
 *
 * <p>Glossary: a <b>gateway</b> is one way into a member, such as HTTP, WebSocket or the event bus.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.carabiner.internal.gateway.limits.ResponseBudget;
import org.jspecify.annotations.NullMarked;
