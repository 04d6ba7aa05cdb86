/**
 * The registers of the cluster, kept by Raft consensus (Ongaro and Ousterhout, 2014) on the event
 * loops of the members.
 *
 * <p>May use {@code ports}, {@code consensus.group}, {@code consensus.voters},
 * {@code consensus.calls}, {@code consensus.seat}, {@code consensus.storage},
 * {@code consensus.packets}, {@code consensus.state}, the messages of MicroRaft, and buffers and
 * futures of Vert.x. The terms and invariants below hold for these packages together.
 *
 * <p>Entry class: {@link Consensus}, the part of one member. Production and simulation start the
 * same class; time, messages and randomness come in through its ports.
 *
 * <p>MicroRaft does elections, replication and commit, and nothing else. Its changes of members,
 * snapshots, queries and transfers of leadership have faults, so they are not used. What they are
 * for is done by <b>generations</b>. A {@code Generation} is one Raft group whose voters never
 * change. The entry {@code Operation.Seal} ends it: the registers at that point are those with
 * which the next generation begins, and the entry names its voters. In this way voters are
 * replaced, the leader moves, and the log becomes short again ({@code GenerationTracker}).
 *
 * <p>Who votes:
 *
 * <ul>
 *   <li>{@code VoterPlan} says how many members keep the registers, and whether fewer may serve.
 *   <li>A member that knows of no group joins one, or forms one with others ({@code Joining},
 *       {@code Forming}).
 *   <li>The leader replaces voters that are gone or leave ({@code VoterSelection}). New ones fetch the
 *       registers ({@code StateTransfer}). The voter that hears most members leads
 *       ({@code LeaderPlacement}).
 *   <li>A member leaves a group that can never go on, and goes on alone only where the plan allows
 *       it or an operator asks for it ({@code QuorumLossPolicy}). It takes the height of its tokens
 *       along ({@code TokenFloor}).
 *   <li>A member acts on proof, not on what another one believes. It gives up its group only for one
 *       that has just committed ({@code RivalCheck}). A voter is out only if it has said so for good
 *       ({@code Packet.Left}), or a later life of it answers ({@code Namesakes}). If a majority is out,
 *       all members name the same voter to the operator ({@code Survivors}).
 * </ul>
 *
 * <p>A <b>durable</b> member has a data directory, and the directory is the voter ({@code VoterIds}). To
 * the others, its restart is a long pause. It keeps its seat in a journal ({@code JournalStorage}), and
 * all that leaves the seat waits for the disk ({@code SeatLog}). After a start it looks around before it
 * votes ({@code RestartCheck}). It has ended only when a member of its name answers with another id.
 *
 * <p>A new voter fetches the registers after the seal, not before: the other voters serve
 * meanwhile. Only a single voter that gets company has to wait for that. A transfer begins anew
 * with each generation, so the network must carry the registers faster than the load fills a log.
 *
 * <p>Glossary: a <b>seat</b> is the part of one member in one generation, run by a node of MicroRaft
 * ({@code Seat}). It never begins twice, and is <b>vacant</b> if a voter has left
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
 *       majority of another group can be among the rest. Members without these addresses wait for
 *       an operator ({@code Contacts.mayForm}).
 *   <li>A group dissolves only for one that has committed after they met.
 *   <li>Once all members run and are connected, a group serves, or all name one voter for
 *       {@code --begin-anew}. That takes a proof for each missing voter, so a voter that
 *       {@code cluster.join} does not list must come back at its address.
 *   <li>An operation is applied at most once. An outcome that is not known is never taken for
 *       a failure.
 *   <li>What a durable member says is implied by the synced part of its journal, except for the appends of
 *       a leader. So an operation that was answered is on the disks of a majority of durable voters.
 *   <li>A seal does not end a quorum of durable voters, unless their directories are lost
 *       ({@code DurableQuorum}).
 *   <li>A message reaches only the seat for which it was meant.
 *   <li>A new kind of packet is sent when all connected members know its format. A new kind of entry
 *       has to wait until the ring has that format, because a voter that is away reads it later.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
