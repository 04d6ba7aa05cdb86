/**
 * The registers of the cluster, kept by Raft consensus (Ongaro and Ousterhout, 2014) on the event
 * loops of the members.
 *
 * <p>May use {@code cluster.ports}, {@code binary}, MicroRaft, and buffers and futures of Vert.x.
 *
 * <p>Entry class: {@link Consensus}, the part of one member. Production and simulation start the
 * same class; time, messages and randomness come in through its ports.
 *
 * <p>MicroRaft does elections, replication and commit, and nothing else. Its changes of members,
 * snapshots, queries and transfers of leadership have faults, so they are not used. What they are
 * for is done by <b>generations</b>. A {@link Generation} is one Raft group whose voters never
 * change. The entry {@link Operation.Seal} ends it: the registers at that point are those with
 * which the next generation begins, and the entry names its voters. In this way voters are
 * replaced, the leader moves, and the log becomes short again ({@link GenerationTracker}).
 *
 * <p>In a generation of two or three voters, a follower applies an entry as soon as it has it: the
 * leader and it are a majority. So a member that votes and sends an operation to the leader sees
 * its outcome in its own log, and needs no answer of the leader ({@link Seat}). The other follower
 * gets the entry a moment later, together with others ({@link Replication}).
 *
 * <p>Who votes:
 *
 * <ul>
 *   <li>{@link VoterPlan} says how many members keep the registers, and whether fewer may serve.
 *   <li>A member that knows of no group joins one, or forms one with others ({@link Joining},
 *       {@link Forming}).
 *   <li>The leader replaces voters that are gone or leave ({@link VoterSelection}).
 *   <li>A member leaves a group that can never go on, and goes on alone only where the plan allows
 *       it ({@link QuorumLossPolicy}).
 * </ul>
 *
 * <p>Glossary: a <b>seat</b> is one node of MicroRaft, the part of one life of a member in one
 * generation ({@link Seat}). It is never used again, and is <b>vacant</b> if a voter has left
 * without a successor. A generation is <b>sealed</b> when the seal is applied. It has
 * <b>committed</b> when its first entry is. It is <b>parked</b> if it has too few voters to serve,
 * and only keeps the registers. A member is <b>fresh</b> if it knows of no group.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A member has at most one seat, and takes a new one only in a later generation.
 *   <li>Each generation begins with exactly the registers in which the one before was sealed.
 *   <li>A sealed generation changes nothing any more.
 *   <li>Two groups never serve at the same time, if the plan is strict and the addresses of all
 *       members that may form a group are known. It takes so many fresh members to form one that no
 *       majority of another group can be among the rest.
 *   <li>An operation is applied at most once. An outcome that is not known is never taken for
 *       a failure.
 *   <li>A message reaches only the seat for which it was meant.
 * </ul>
 *
 * <p>{@link Seat} mends four faults of MicroRaft from outside; its comments name them.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
