/**
 * Runs a member's consensus on the mesh and a real disk, and offers the registers to the member.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code settings}, {@code ports},
 * {@code base.text}, {@code base.timing}, {@code consensus},
 * {@code consensus.group}, {@code consensus.voters}, {@code consensus.seat}, {@code consensus.packets},
 * {@code consensus.storage}, {@code consensus.state}, {@code consensus.journal}, {@code mesh},
 * {@code protocol}, {@code lock.rules}, {@code lock.messages}, {@code vertx}, and Vert.x.
 *
 * <p>Entry classes: {@link MemberRegisters} runs this member's consensus. {@link VertxRegisters}
 * opens the registers through Vert.x SharedData, where applications can read them as the async map
 * {@code carabiner.registers}, but not write them. {@link DataDirectory} locks and reads the
 * directory of a durable member, and provides its disk.
 *
 * <p>{@link ConsensusHost} gets its mesh, its directory and its clocks through ports, so simulations
 * run it unchanged. {@link BootstrapPolicy} decides who may form a group, and {@link FailureDetector}
 * who is alive or has ended. {@link MeshPeers} passes both on to the consensus.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>All work of the consensus happens on the coordination context. Callers get their results on
 *       their own contexts.
 *   <li>An incarnation counts as ended only if its address refuses connections, or another one
 *       responds there or under its name at an entry of {@code cluster.join}. Silence proves
 *       nothing.
 *   <li>No event loop waits for the disk. A worker reads the journal, and one thread writes it.
 * </ul>
 *
 * <p>The consensus identifies an incarnation by its id and its address, so that a member that was
 * never connected to it can check whether it has ended. It identifies a durable member by its
 * directory instead ({@link MemberIds}).
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.host;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
