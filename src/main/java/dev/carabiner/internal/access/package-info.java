/**
 * Authenticates callers and decides what they may do.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code settings}, {@code lock.rules},
 * {@code vertx}, {@code protocol}, {@code base.text} and Vert.x. The gateways use
 * {@link Authenticator} to turn a credential into a {@link Caller}. The table of operations uses
 * {@link Access} to check whether a caller may carry out an operation, so no gateway can forget the
 * check.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>No message, log or {@code toString} shows a credential. Of an API token only the hash
 *       is stored.
 *   <li>No caller outside the cluster has the empty subject, which all callers share where
 *       authentication is off, or a subject of callers inside the cluster.
 *   <li>With {@code auth.mode: none} all callers are the same caller, which may do everything.
 *   <li>A file or address that cannot be used changes nothing: the last usable content stays in
 *       force.
 *   <li>Keys come only from the place that the settings name, never from one that a token names.
 *   <li>The wall clock decides when a credential expires, because its issuer wrote a wall-clock
 *       time. It decides nothing about a lock.
 * </ul>
 *
 * <p>Glossary: a <b>credential</b> proves who a caller is; a <b>subject</b> is that identity; a
 * <b>right</b> is a kind of operation; a <b>scope</b> is a right on some lock names; a
 * <b>caller</b> is a subject with its scopes, for as long as its credential is valid.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.access;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
