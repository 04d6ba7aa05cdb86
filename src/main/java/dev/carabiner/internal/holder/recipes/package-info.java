/**
 * Recipes that are built on leases: elections, singletons, partitions and work shards.
 *
 * <p>May use {@code dev.carabiner}, {@code holder.scope}, {@code holder.lease},
 * {@code base.timing}, {@code base.trouble}, {@code protocol}, {@code vertx}, {@code ports} and
 * Vert.x.
 *
 * <p>Entry classes: {@link HolderElection}, {@link SingletonVerticle}, {@link PartitionGroups}, and
 * {@link ShardLoops}, which runs a member's work shards, each under a lease.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.holder.recipes;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
