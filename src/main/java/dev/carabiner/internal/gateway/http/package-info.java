/**
 * Offers the operations over HTTP, together with the contract, the dashboard, health and metrics.
 *
 * <p>May use {@code gateway.limits}, {@code base.text}, {@code dev.carabiner}, {@code settings},
 * {@code access}, {@code protocol}, {@code base.trace}, {@code vertx}, {@code operations},
 * {@code gateway} and Vert.x.
 *
 * <p>Entry class: {@link HttpGateway}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Every HTTP request, including WebSocket handshakes, must pass {@link HostOriginCheck}, and
 *       every response has the headers of {@link ResponseHeaders}. Both happen before the path is
 *       looked at.
 *   <li>Every request follows the published contract. The contract refuses nothing that the
 *       operations accept. They add the bounds that are settings, and what no portable pattern can
 *       say.
 *   <li>Every response carries the id of its request.
 * </ul>
 *
 * <p>Glossary: an <b>endpoint</b> handles one method of one path; the <b>contract</b> is the
 * OpenAPI document that members serve and follow.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.http;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
