/**
 * The mesh: one TCP connection between each two members, for the messages of the
 * consensus and of the lock service, and those that an application sends by key.
 *
 * <p>May use {@code base.text}, {@code base.binary}, {@code ports}, {@code base.timing},
 * {@code vertx}, and Vert.x.
 *
 * <p>Entry classes: {@link Mesh}; {@link MeshBus} for the lock service, and {@link MeshBulkBus} for
 * everything that can wait.
 *
 * <p>The event bus does not suit these messages. It hands each one from thread to thread, detects a
 * dead member only by a timeout, and does not identify the sender. The mesh runs on the
 * coordination context, sends the messages of one iteration in one write, and reports a closed
 * connection at once.
 *
 * <p>Each end of a connection first identifies itself ({@link Hello}). Members of another cluster,
 * with other settings, or with the name of a running member are refused ({@link HandshakePolicy}), and
 * both ends log why. Then frames flow ({@link Frames}), the urgent ones first ({@link Traffic}).
 *
 * <p>A member dials the addresses from its settings ({@link Seeds}), and the members that the ring
 * names ({@link Dials}).
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Messages to one member arrive in order, or their loss is reported. A connection that was
 *       replaced delivers nothing more.
 *   <li>A message reaches only the incarnation of the member that it names.
 *   <li>Unfinished handshakes, hellos and queued messages are bounded in number and in bytes.
 *   <li>A stall of this member makes no other member look silent ({@link Heartbeats}).
 *   <li>Addresses are only dialled. The hello identifies a peer. With TLS, only a member with a
 *       certificate of an accepted authority can send one.
 * </ul>
 *
 * <p>Glossary: a <b>notice</b> is a named text in a hello; an <b>unknown peer</b> is not a member
 * of this cluster, or refuses this member; a <b>seed</b> is an address at which a member may be;
 * two connections <b>cross</b> if two members dial each other at once. The id of a member is that
 * of its incarnation. The page Glossary defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.mesh;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
