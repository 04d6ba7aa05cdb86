/**
 * Translates the results of the lock rules into the documents, events and errors of the public
 * protocol. It is separate from {@code protocol}, so that clients do not depend on the rules.
 *
 * <p>May use {@code base.text}, {@code dev.carabiner}, {@code values}, {@code lock.rules},
 * {@code protocol}, and JSON of Vert.x.
 *
 * <p>Invariant: a reader sees the lease id of a lease only if it may act for the subject of that
 * lease.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.lock.documents;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
