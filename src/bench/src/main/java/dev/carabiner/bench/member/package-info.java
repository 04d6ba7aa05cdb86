/**
 * The drivers of this build: of a member, of its registers alone, of a client, and of plain Vert.x.
 *
 * <p>May use {@code bench.driver}, {@code values}, {@code dev.carabiner}, {@code client},
 * {@code config}, {@code ring}, {@code vertx} and {@code lock} (for the shard of a lock),
 * {@code hazelcast} (for Vert.x's own cluster manager too), and what else the lock service uses to
 * reach the registers: {@code dev.carabiner.cluster}, {@code consensus.host}, {@code ports} and
 * {@code mesh}. Entry class: {@link Software}.
 *
 * <p>Invariant: callers of locks and senders of messages use only what applications can use.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.bench.member;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
