/**
 * Replicates the registers of the cluster by Raft (Ongaro and Ousterhout, 2014).
 *
 * <p>May use {@code ports}, {@code consensus.group}, {@code consensus.leader},
 * {@code consensus.voters}, {@code consensus.calls}, {@code consensus.seat},
 * {@code consensus.storage}, {@code consensus.packets}, {@code consensus.state}, the messages of
 * MicroRaft, and buffers and futures of Vert.x. The invariants below hold for these packages
 * together. The page Glossary defines the terms, and the page Consensus explains the design.
 *
 * <p>Entry class: {@link Consensus}, one for each member. Production and simulation run the same
 * class; time, messages and randomness come in through its ports.
 *
 * <p>MicroRaft does only elections, replication and commit. Its membership changes, snapshots,
 * queries and leadership transfers have faults. Reads are log entries instead, and
 * <b>generations</b> replace the rest. A {@code Generation} is one Raft group whose voters never
 * change. Applying an {@code Operation.Seal} ends it. The seal names the next voters, who start
 * with the registers as they were at the seal. This replaces voters, moves the leader, and compacts
 * the log.
 *
 * <p>The leader changes in one of two ways:
 *
 * <ul>
 *   <li><b>It fails.</b> The other seats miss its heartbeats or lose its connection, and elect a
 *       leader for a new term of the same generation ({@code Seat}). The winner announces itself to
 *       all members, who retry their refused operations ({@code PendingOperations}). Later it
 *       replaces the failed voter by a seal ({@code VoterSelection}).
 *   <li><b>It hands over,</b> because it shuts down or another voter is better placed
 *       ({@code LeaderRules}). It commits a seal, which may name a preferred leader. Each voter
 *       applies the seal and takes a new seat, and the preferred leader stands for election first.
 * </ul>
 *
 * <p>A new voter downloads the registers after the seal ({@code StateTransfer}), while the others
 * serve. Only a group that grows from one voter has to wait for that. A transfer restarts with each
 * generation, so the network must carry the registers faster than the load fills a log.
 *
 * <p>A member acts on proof, not on what another member believes. A voter is <b>out</b> only if it
 * has given up its seat for good ({@code Packet.Left}), or a later incarnation of it responds
 * ({@code SameNameCheck}). A voter is its data directory, so to the others its restart is a long
 * pause. Only a member with its name and another id proves that it has ended.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A member has at most one seat, and takes a new one only in a later generation.
 *   <li>Each generation starts with exactly the registers in which the one before was sealed.
 *   <li>A sealed generation changes nothing any more.
 *   <li>Two groups never serve at the same time, if the addresses of all members that may form a
 *       group are known. Forming needs enough fresh members that the rest cannot hold a quorum of
 *       another group. Members without these addresses wait for an operator
 *       ({@code PeerConnections.mayForm}).
 *   <li>A group dissolves only for a group that has committed after they met ({@code RivalCheck}).
 *   <li>Once all members run and are connected, a group serves, or all name one voter for
 *       {@code --begin-anew} ({@code Survivors}). That needs a proof for each missing voter.
 *   <li>An operation is applied at most once. An unknown outcome is never reported as a failure.
 *   <li>Only a member with a data directory becomes a voter. A stored generation may name others.
 *   <li>The synced part of its journal implies all that a voter sends, except a leader's appends. So
 *       an acknowledged operation is on the disks of a majority of the voters.
 *   <li>After an outage, no call is served before the token floor is raised and, with more than one
 *       voter, a timeline has begun ({@code OutageRecovery}).
 *   <li>A message reaches only the seat for which it was meant.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
