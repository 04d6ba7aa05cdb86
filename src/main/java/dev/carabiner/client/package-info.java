/**
 * The client: gives applications outside the cluster access to its locks, over a WebSocket.
 *
 * <p>May use {@code ports}, {@code base.text}, {@code mapping}, {@code dev.carabiner},
 * {@code base.timing}, {@code holder}, {@code holder.async}, {@code holder.blocking},
 * {@code holder.lease}, {@code values}, {@code vertx} and {@code protocol}. It knows nothing of how
 * members work.
 *
 * <p>Entry class: {@link CarabinerClient}, which {@link BlockingClient} and {@link AsyncClient} run
 * on a Vert.x of their own. {@link ReconnectingSocket} joins the calls to the connection.
 * {@link Calls} keeps them, {@link CallSender} sends them in the order of {@link SendWindow}, and
 * {@link Responses} ends them. {@link Dialer} opens sockets in the order of {@link AddressRotation},
 * and {@link Connection} uses one that {@link MemberApproval} allows. {@link Watcher} keeps the
 * watched topics. {@link DirectAcquire} puts an acquire of {@link CarabinerClient#call} under the
 * holder's rules. One event-loop context owns all state; it belongs to no verticle.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Each call ends: with a response, or with {@code unavailable} at most 10 s after its wait.
 *       While no call for a lease is served, an acquire of {@link CarabinerClient#call} ends after 5 s.
 *   <li>If a socket ends, the client sends each pending call over the next one, with the same
 *       {@code leaseId} and the rest of its wait. So a call keeps its place in the queue, and the
 *       service grants nothing twice. It does not retry operations that must not happen twice:
 *       {@code lock.break} without a {@code leaseId} or {@code tokens}, {@code members.drain},
 *       {@code cluster.beginAnew}, messages to entities, and changes of counters.
 *   <li>A renewal or a release queues behind at most {@value SendWindow#SIZE} calls of other kinds.
 *   <li>TLS and the header {@code Host} use the name in an address, whichever IP address is dialed.
 *   <li>After the first welcome, no call goes to another cluster unless {@link OwnCluster} follows it. All
 *       leases are reported lost before that. A socket without the subprotocol cannot be checked.
 *   <li>A discovered member is never less safe to talk to than the addresses that the user gave.
 *   <li>The client leaves a working member only with no call in flight, and over a socket that is open already.
 *   <li>A response counts only if it comes over the current socket, with two exceptions. A renewal may
 *       succeed on the abandoned socket. And the at-most-once calls in flight get their responses over
 *       the old socket, if their member leaves or the client leaves it.
 *   <li>{@code waited} in a grant counts from the call, over all sockets. A holder that adds it to
 *       the time of sending never relies on a lease for too long.
 *   <li>The client leaves a member that is silent for too long, or that responds only with
 *       {@code unavailable}. It resets the old socket a second after the new one has carried all
 *       retries, so that the old member sees a network failure and not an orderly close. For the
 *       responses to at-most-once calls, it keeps that socket for up to 6 s.
 *   <li>The client pauses before each reconnect, longer each time, unless its member is leaving.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.client;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
