/**
 * Connects Vert.x with Hazelcast, which clusters the nodes and carries the event bus of the
 * application. No other package uses Hazelcast.
 *
 * <p>May use {@code config}, {@code settings}, {@code base.log}, {@code base.text}, {@code ports},
 * {@code client}, {@code remote}, {@code protocol}, {@code consensus.host}, {@code vertx},
 * {@code mesh}, {@code tls}, Vert.x and Hazelcast.
 *
 * <p>Entry classes: {@link HazelcastCluster}, which applications use as
 * {@code CarabinerClusterManager}, and {@link ClusterMember}, which the services of a member use.
 * The former also opens the mesh and the registers of the member, for they live and end with the
 * cluster manager ({@link MemberLifecycle}).
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Hazelcast keeps no register, and finds no voter. A working quorum does not depend on it.
 *   <li>A process starts only if its settings say where its locks live ({@link LockPlace}), and votes
 *       only with a data directory.
 *   <li>No node holds entries of an application whose maps have settings ({@link MapSettings}).
 *   <li>A member whose cluster-wide settings differ touches no register.
 *   <li>The ports of members serve only the protocol between members. The port of Hazelcast has no
 *       protection of its own. The port of the event bus has TLS if the settings ask for it
 *       ({@link BusTls}), for all members or for none.
 *   <li>Unless the application configures Hazelcast, it uses no multicast, and deserializes only
 *       {@link ReadableClasses}.
 *   <li>If this member's entries in the maps of Vert.x are deleted or outdated, they are restored
 *       within seconds ({@link RegistrationRepair}).
 *   <li>In an application, Hazelcast expels members and gives up calls no sooner than with the stock
 *       manager ({@link ExpelLimit}). Lock requests avoid a frozen member ({@link GatewayRoutes}).
 *   <li>An application takes partitions only once it is connected to the members that hold them,
 *       unless it has passed a configuration or started Hazelcast itself ({@link LiteJoin}).
 *   <li>Only {@link EventBusEnds} and {@link ThrottlingThread} use private fields of Vert.x.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.hazelcast;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
