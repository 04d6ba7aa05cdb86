/**
 * The lock service of a member. This package holds what both of its sides share: the division of
 * the lock table ({@link Shards}), the settings ({@link LockSettings}), the ports to the outside
 * ({@link LockPorts}), and the observer that receives figures ({@link LockObserver}).
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code lock.rules} and
 * {@code ports}.
 *
 * <p>A request for a lock passes through these packages:
 *
 * <pre>
 * operations → coordinator ──member bus──► owner → LockRules.step → Register
 *         reply ◄───────────────────────────────── only after the register has confirmed
 * </pre>
 *
 * <p>{@code coordinator} is the callers' side and {@code owner} the owner's side; neither knows the
 * other. {@code service} joins them into the lock service of one member. {@code operations} and
 * {@code shareddata} use that service, and {@code member} starts and stops it. {@code keyed} is
 * separate: it carries messages of the application to the owners of keys.
 *
 * <p>Everything shared is a register, one value changed only by compare-and-set. The ring register
 * names the owner of each shard, usually the leader. It keeps the shard in memory, applies all commands that
 * arrived meanwhile as one batch, and commits the batch by one compare-and-set. So ownership is an
 * optimisation and never an authority: of two members that both believe they own a shard only one
 * can win the register, and the other steps back. Safety rests on no timer, session, membership
 * view or message.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>One event loop, the coordination context, owns all mutable state of the lock service.
 *   <li>No decision depends on what an observer hears or asks.
 * </ul>
 *
 * <p>The glossary is in {@code lock.rules}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
