/**
 * Serves {@code getLock} and {@code getCounter} through a client, from the cluster that
 * {@code remote.members} names.
 *
 * <p>May use {@code client}, {@code settings}, {@code lock.shareddata}, {@code holder},
 * {@code holder.lease}, {@code protocol}, {@code ports}, {@code values}, {@code base.text},
 * {@code vertx} and Vert.x.
 *
 * <p>Entry class: {@link RemoteCluster}.
 *
 * <p>Invariant: the processes of one Hazelcast cluster take their locks and counters from one
 * cluster ({@link ClusterChoice}).
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.remote;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
