/**
 * A member as a whole: it joins, serves and leaves.
 *
 * <p>May use {@code entities.messaging}, {@code lock.diagnosis}, {@code entities},
 * {@code dev.carabiner}, {@code settings}, {@code ring}, {@code lock.rules}, {@code protocol},
 * {@code access}, {@code holder}, {@code holder.scope}, {@code holder.lease}, {@code vertx},
 * {@code ports}, {@code membership}, {@code hazelcast}, {@code consensus.host}, {@code mesh},
 * {@code base.binary}, {@code base.trace}, {@code lock}, {@code lock.coordinator},
 * {@code lock.service}, {@code operations}, {@code lock.shareddata}, {@code keyed} and Vert.x.
 *
 * <p>Entry class: {@link MemberService}. {@link LazyLockProvider} starts one when an application
 * that only named the cluster manager asks for its first lock. {@link GracefulShutdown} has the order
 * in which one closes.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A member that leaves in order sends its callers away only once other members serve its
 *       shards. It withdraws no wait that they can ask for again ({@link MemberLeave}).
 *   <li>Only the close of Vert.x or of the member ends its leases. An application that undeploys
 *       all verticles reaches none of the member's ({@link ShutdownSequence}).
 *   <li>While Vert.x closes, the member renews its leases until the last verticle of the
 *       application has stopped. It ends them then, and leaves the register only after that
 *       ({@link ShutdownSequence}).
 *   <li>{@link MemberStats} only informs people and monitoring. No decision depends on it.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.member;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
