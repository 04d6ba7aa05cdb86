/**
 * The registers of the cluster, kept by Raft consensus (Ongaro and Ousterhout, 2014) on the event
 * loops of the members.
 *
 * <p>May use {@code ports}, {@code base.binary}, {@code consensus.journal}, MicroRaft, and buffers and futures of Vert.x.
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
 * <p>In a generation of two or three voters without data directories, a follower applies an entry as
 * soon as it has it: the leader and it are a majority. So a member that votes and sends an operation
 * to the leader sees its outcome in its own log, and needs no answer of the leader ({@link Seat}). The
 * other follower gets the entry a moment later, together with others ({@link Replication}).
 *
 * <p>Who votes:
 *
 * <ul>
 *   <li>{@link VoterPlan} says how many members keep the registers, and whether fewer may serve.
 *   <li>A member that knows of no group joins one, or forms one with others ({@link Joining},
 *       {@link Forming}).
 *   <li>The leader replaces voters that are gone or leave ({@link VoterSelection}). New ones fetch the
 *       registers ({@link StateTransfer}). The voter that hears most members leads
 *       ({@link LeaderPlacement}).
 *   <li>A member leaves a group that can never go on, and goes on alone only where the plan allows
 *       it or an operator asks for it ({@link QuorumLossPolicy}). It takes the height of its tokens
 *       along ({@link TokenFloor}).
 *   <li>A member acts on proof, not on what another one believes. It gives up its group only for one
 *       that has just committed ({@link RivalCheck}). A voter is out only if it has said so for good
 *       ({@link Packet.Left}), or a later life of it answers ({@link Namesakes}). If a majority is out,
 *       all members name the same voter to the operator ({@link Survivors}).
 * </ul>
 *
 * <p>A <b>durable</b> member has a data directory, and the directory is the voter ({@link VoterIds}). To
 * the others, its restart is a long pause. It keeps its seat in a journal ({@link JournalStorage}), and
 * all that leaves the seat waits for the disk ({@link SeatLog}). After a start it looks around before it
 * votes ({@link RestartCheck}). It has ended only when a member of its name answers with another id.
 *
 * <p>Two things are left out on purpose. An entry concerns one register: an append already carries
 * all entries of a turn, and a common compare-and-set would let one lost shard fail the others. And
 * a new voter fetches the registers after the seal, not before: the other voters serve meanwhile.
 * Only a single voter that gets company has to wait for that. A transfer begins anew with each
 * generation, so the network must carry the registers faster than the load fills a log.
 *
 * <p>Glossary: a <b>seat</b> is the part of one member in one generation, run by a node of MicroRaft
 * ({@link Seat}). It never begins twice, and is <b>vacant</b> if a voter has left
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
 *       an operator ({@link Contacts#mayForm}).
 *   <li>A group dissolves only for one that has committed after they met.
 *   <li>Once all members run and are connected, a group serves, or all name one voter for
 *       {@code --begin-anew}. That takes a proof for each missing voter, so a voter that
 *       {@code cluster.join} does not list must come back at its address.
 *   <li>An operation is applied at most once. An outcome that is not known is never taken for
 *       a failure.
 *   <li>What a durable member says is implied by the synced part of its journal, except for the appends of
 *       a leader. So an operation that was answered is on the disks of a majority of durable voters.
 *   <li>A seal does not end a quorum of durable voters, unless their directories are lost
 *       ({@link DurableQuorum}).
 *   <li>A message reaches only the seat for which it was meant.
 *   <li>A new kind of packet is sent when all connected members know its format. A new kind of entry
 *       has to wait until the ring has that format, because a voter that is away reads it later.
 * </ul>
 *
 * <h2>What was checked in MicroRaft</h2>
 *
 * <p>We compared the code of version 0.7 for pre-votes, votes, appends and commits with Ongaro's
 * dissertation (2014), whose sections are named here. Do so again for a new version. These rules hold:
 *
 * <ul>
 *   <li>A request of an earlier term is refused. An append of a later term makes a follower (3.3).
 *   <li>A node votes once in a term, and keeps that vote if it steps down within the term. A
 *       candidate counts each voter once, and only votes of its own term (3.4).
 *   <li>A follower checks index and term of the entry before an append. It cuts its log only at an
 *       entry of another term, and acknowledges only what the append covers (3.5).
 *   <li>A candidate gets no vote from a node whose log is more up to date (3.6.1).
 *   <li>A leader commits by counting only entries of its own term (3.6.2), and begins each term
 *       with one (6.4). It steps down if no majority answers (6.2).
 *   <li>A pre-vote changes neither term nor vote (9.6). A node that hears a leader refuses other
 *       candidates (4.2.3).
 * </ul>
 *
 * <p>In these points it differs:
 *
 * <ul>
 *   <li>A leader counts acknowledgements of earlier terms. A late append can lower the commit
 *       index. A pre-vote that was never finished blocks later ones. A refused pre-vote does not
 *       teach its term. {@link Seat} mends these four faults from outside.
 *   <li>It checks the sender of answers, but not of requests. {@link Seat} checks both.
 *   <li>An even group of four or more commits with half of its voters. A {@link Generation} is odd.
 *   <li>It may fail an entry with "not leader" when it cuts its log, although another node can still
 *       commit that entry. {@link Seat} takes each failure of an appended entry as unknown.
 *   <li>It looks for the end of a follower's log one entry at a time. {@link Replication} takes
 *       longer steps.
 *   <li>A granted vote does not restart the election timer, and a late pre-vote counts in a later
 *       round. Each can cost an election, but no safety.
 * </ul>
 *
 * <p>Raft needs term, vote and log to survive a restart (3.8). Without a data directory they do not, so
 * such a member starts with a new id, and never gets its old seat.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
