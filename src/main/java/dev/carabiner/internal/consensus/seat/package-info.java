/**
 * Runs one MicroRaft node for one generation, and works around the library's faults.
 *
 * <p>May use {@code ports}, {@code consensus.storage}, {@code consensus.packets},
 * {@code consensus.state}, MicroRaft, and buffers and futures of Vert.x.
 *
 * <p>Entry class: {@link Seat}. An <b>append</b> is an AppendEntries request of the Raft paper.
 *
 * <h2>A commit</h2>
 *
 * <ol>
 *   <li>{@link Seat#propose} passes an operation to the leader's node, which appends it to its
 *       {@link SeatLog}. {@link Replication} sends the entry, and starts the leader's own sync.
 *   <li>A follower gets it in {@link Seat#receive}, and acknowledges it after its sync.
 *   <li>The leader counts acknowledgements only after its own sync. With a majority, the entry is
 *       committed: {@link RegisterStateMachine} applies it, and the caller gets the result.
 *   <li>Followers apply the entry when a later append carries the commit index.
 * </ol>
 *
 * <h2>A change of leader</h2>
 *
 * <ol>
 *   <li>A follower receives no append for {@link Seat#ELECTION_TIMEOUT}, or the leader disconnects
 *       or steps down ({@link Seat#onLeaderGone}). It requests pre-votes when its
 *       {@link ElectionTiming} allows.
 *   <li>With a majority of pre-votes, it increments its term and starts an election. Each voter
 *       syncs its vote before it responds.
 *   <li>The winner appends a no-op entry, and calls {@link SeatListener#onElected}. All earlier
 *       entries commit with the no-op. {@link Replication} finds where each follower's log matches.
 * </ol>
 *
 * <p>A planned change is a seal: it names the voter that starts the next generation's election.
 *
 * <h2>What was checked in MicroRaft</h2>
 *
 * <p>We compared the code of version 0.7 for pre-votes, votes, appends and commits with Ongaro's
 * dissertation (2014), whose sections are named here. Repeat that for a new version. These hold:
 *
 * <ul>
 *   <li>A node rejects requests of earlier terms. An append of a later term makes a follower (3.3).
 *   <li>A node votes once in a term, and keeps that vote if it steps down within the term. A
 *       candidate counts each voter once, and only votes of its own term (3.4).
 *   <li>A follower checks index and term of the entry before an append. It truncates its log only
 *       at an entry of another term, and acknowledges only up to the end of the append (3.5).
 *   <li>A candidate gets no vote from a node whose log is more up to date (3.6.1).
 *   <li>A leader commits by counting only entries of its own term (3.6.2), and begins each term
 *       with one (6.4). It steps down if no majority responds (6.2).
 *   <li>A pre-vote changes neither term nor vote (9.6). A node that is in contact with a leader
 *       refuses other candidates (4.2.3).
 * </ul>
 *
 * <p>In these points it differs:
 *
 * <ul>
 *   <li>A node ignores the term in a refused pre-vote. {@link Seat} works around that.
 *   <li>A follower ignores the entries of an append that begins below its commit index, and
 *       acknowledges that index. The leader then sends the rest again.
 *   <li>It checks the sender of responses, but not of requests. {@link Seat} checks both.
 *   <li>An even group of four or more commits with half of its voters. A {@code Generation} is odd.
 *   <li>It may fail an entry with "not leader" when it truncates its log, although another node can
 *       still commit that entry. {@link Seat} reports each failure of an appended entry as unknown.
 *   <li>It searches for the match in a follower's log one entry at a time. {@link Replication}
 *       takes longer steps.
 *   <li>A granted vote does not restart the election timer, and a late pre-vote counts in a later
 *       round. Each can cost an election, but no safety.
 * </ul>
 *
 * <p>Raft needs term, vote and log to survive a restart (3.8). So a member that has lost its journal
 * starts with a new id, and never gets its old seat.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.seat;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
