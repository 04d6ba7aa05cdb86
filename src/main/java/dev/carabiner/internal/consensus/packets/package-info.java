/**
 * The messages of the consensus, and their binary form.
 *
 * <p>May use {@code base.binary}, {@code consensus.state}, the messages of MicroRaft, and buffers
 * of Vert.x.
 *
 * <p>Entry classes: {@link Packet} and {@link PacketCodec}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.consensus.packets;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
