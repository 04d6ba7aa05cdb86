/**
 * Runs one node of MicroRaft for one generation, and guards against its faults.
 *
 * <p>May use {@code ports}, {@code consensus.storage}, {@code consensus.packets},
 * {@code consensus.state}, MicroRaft, and buffers and futures of Vert.x.
 *
 * <p>Entry class: {@link Seat}.
 *
 * <p>In a generation of two or three voters without data directories, a follower applies an entry as
 * soon as it has it: the leader and it are a majority. So a member that votes and sends an operation
 * to the leader sees its outcome in its own log, and needs no answer of the leader ({@link Seat}). The
 * other follower gets the entry a moment later, together with others ({@link Replication}).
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
 *       teach its term. {@link Seat} fixes these four faults from outside.
 *   <li>It checks the sender of answers, but not of requests. {@link Seat} checks both.
 *   <li>An even group of four or more commits with half of its voters. A {@code Generation} is odd.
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
package dev.carabiner.internal.consensus.seat;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
