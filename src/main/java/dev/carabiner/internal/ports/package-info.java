/**
 * The interfaces between a member and its cluster. They hide Raft, the mesh and Hazelcast, and a
 * simulation replaces them.
 *
 * <p>May use {@code dev.carabiner}, {@code ring}, and futures, buffers and locks of Vert.x.
 *
 * <p>{@link Register} is one shared value and {@link SharedRing} the ring. {@link LiveMembers}
 * lists the living members. {@link MemberBus} sends a message to one member, {@link BulkBus} a
 * large one, {@link Announcer} one to all others. {@link Timers} and {@link Ticker} provide time.
 * With {@link RaftStatus} and {@link StopReason} the consensus reports on itself.
 * {@link CounterTable} has the counters.
 *
 * <p>{@link LockProvider} works in the other direction: Vert.x asks the cluster for locks, and a
 * package above this one serves them.
 *
 * <p>Invariants: a register changes only by compare-and-set. Its value is bytes, so it compares
 * exactly what was read. Messages to one member come in order, and are lost only with their
 * connection or to a full queue; those of an {@link Announcer} may be lost at any time.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.ports;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
