/**
 * The lock service of a member. This package holds the types that coordinator and owner share: the
 * division of the lock table ({@link Shards}), the settings ({@link LockSettings}), the ports to
 * the outside ({@link LockPorts}), and the observer of measurements ({@link LockObserver}).
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code lock.rules},
 * {@code protocol} and {@code ports}.
 *
 * <p>A request for a lock passes through these packages:
 *
 * <pre>
 * operations → coordinator ─────mesh─────► owner → LockRules.step → Register
 *         reply ◄───────────────────────────────── only after the register has verified
 * </pre>
 *
 * <p>{@code coordinator} serves callers and {@code owner} serves shards; neither depends on the
 * other. {@code service} joins them into the lock service of one member. {@code operations} and
 * {@code shareddata} use that service, and {@code member} starts and stops it. {@code keyed} is
 * separate: it carries messages of the application to the owners of keys.
 *
 * <p>All shared state is in registers. The ring register names the owner of each shard, usually the
 * leader. The owner keeps the shard in memory, and commits each batch of commands with one
 * compare-and-set. So ownership is only an optimisation. If two members both believe that they own
 * a shard, only one wins the compare-and-set, and the other gives up the shard. Safety depends on
 * no timer, session, membership view or message.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>One event loop, the coordination context, owns all mutable state of the lock service.
 *   <li>No decision depends on an observer.
 * </ul>
 *
 * <p>The page Glossary defines the terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
