/**
 * Certificates of members and gateways: whether a peer is the member that it says it is, and when
 * to use new ones.
 *
 * <p>May use {@code protocol}, {@code settings}, {@code base.text}, {@code vertx} and Vert.x.
 *
 * <p>Entry classes: {@link PeerCertificates}, {@link CertificateWatch}.
 *
 * <p>Invariants: no message shows a key. A certificate that cannot be used never replaces
 * one that can.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.tls;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
