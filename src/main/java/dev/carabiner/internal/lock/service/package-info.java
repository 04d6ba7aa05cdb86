/**
 * The lock service of one member: it connects the member's coordinator and its lanes to the mesh
 * and the ring.
 *
 * <p>May use {@code lock.diagnosis}, {@code values}, {@code dev.carabiner}, {@code lock.rules},
 * {@code lock.messages}, {@code base.binary}, {@code base.trace}, {@code hotkeys}, {@code ports}, {@code lock},
 * {@code lock.owner}, {@code lock.coordinator} and, for its verticle, {@code protocol}, {@code vertx} and
 * {@code mesh}. No other package may use {@code lock.owner}.
 *
 * <p>Entry class: {@link LockMember}. It sees Vert.x only through {@code LockPorts}, so that a
 * simulation runs this very class. {@link LockVerticle} runs it on a real Vert.x.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.service;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
