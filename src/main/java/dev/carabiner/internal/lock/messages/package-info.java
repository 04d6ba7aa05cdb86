/**
 * The binary form of what the lock service stores in registers and sends between members.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code lock.rules}, {@code base.trace},
 * {@code base.binary}, and buffers of Vert.x. It knows no gateway, member or clock.
 *
 * <p>Entry classes: {@link MemberMessageCodec} for messages, {@link StoredShard} for registers.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.messages;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
