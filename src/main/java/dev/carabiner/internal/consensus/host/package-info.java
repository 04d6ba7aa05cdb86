/**
 * The registers of the cluster, as this member reaches them.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code config}, {@code ports},
 * {@code base.text}, {@code base.binary}, {@code consensus}, {@code consensus.group},
 * {@code consensus.voters}, {@code consensus.seat}, {@code consensus.storage},
 * {@code consensus.state}, {@code consensus.journal}, {@code mesh}, {@code protocol}, {@code lock.rules},
 * {@code lock.messages}, {@code vertx}, and Vert.x.
 *
 * <p>Entry classes: {@link MemberRegisters} runs the part of this member in the consensus, over the
 * mesh. {@link VertxRegisters} opens the registers through Vert.x SharedData, where applications
 * can read them as the async map {@code carabiner.registers}, but not write them.
 * {@link DataDirectory} locks and reads the directory of a durable member, and gives it its disk.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>All work of the consensus happens on the coordination context; callers are answered
 *       on theirs.
 *   <li>A life counts as ended only if its address refuses connections, or another life answers
 *       there or under its name at an entry of {@code cluster.join}. Silence proves nothing.
 *   <li>No event loop waits for the disk. A worker reads the journal, and one thread writes it.
 * </ul>
 *
 * <p>Glossary: a <b>life</b> is one start of a member. In the consensus it is known by its id and
 * its address, so that others can see whether it has ended even if they never met it. A durable
 * member is known by its directory instead ({@link MemberIds}).
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.host;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
