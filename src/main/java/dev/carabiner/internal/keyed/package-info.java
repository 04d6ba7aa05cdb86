/**
 * Carries messages of the application straight to the member that owns their key.
 *
 * <p>May use {@code dev.carabiner}, {@code ring}, {@code base.binary}, {@code hotkeys},
 * {@code entities}, {@code ports}, {@code vertx} and Vert.x.
 *
 * <p>Entry class: {@link KeyedMessaging}. Every sending context has a <i>lane</i>, an
 * {@link OrderedSender}, and every consumer a {@link KeyedSubscription}; each belongs to the
 * context that uses it. Between members, {@link MemberLink} carries the messages over the mesh. If
 * the sender's own member is the owner, they go from context to context. No message travels on the
 * event bus: only its codecs are used ({@link BusCodecs}).
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>All messages of a key that a lane has in flight at the same time go to one member.
 *   <li>A message is passed on at most once, and only through a lane.
 *   <li>If a message is not delivered, its sender is notified, with the version of the ring.
 *   <li>A connection that closes ends at once all calls on it, as calls of which it is unknown
 *       whether they arrived. No message is sent twice.
 *   <li>Everything that waits for a context is bounded in number and in bytes ({@link ByteBudget}).
 *       What finds no room is refused.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.keyed;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
