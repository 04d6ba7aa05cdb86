/**
 * Checks the history of locks for what must hold, whatever happened to the cluster.
 * {@link dev.carabiner.sim.locks.LockHistory} records what an observer with true time and a view of
 * every register has seen: the clients' calls, the leases that clients believed to hold, the
 * work of applications, the messages between members, and each value of each register. A
 * {@link dev.carabiner.sim.locks.LockCheck} looks for one kind of violation.
 *
 * <p>The checks know the messages of the system, but not how it works inside.
 */
@NullMarked
package dev.carabiner.sim.locks;

import org.jspecify.annotations.NullMarked;
