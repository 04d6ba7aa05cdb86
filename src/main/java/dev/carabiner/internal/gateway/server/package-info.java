/**
 * Opens the gateways of a member: one port for HTTP and WebSockets, with TLS if it is set, and the
 * event bus. Builds routers with the same routes for the servers of applications.
 *
 * <p>May use {@code gateway.limits}, {@code dev.carabiner}, {@code settings}, {@code access},
 * {@code protocol}, {@code base.trace}, {@code tls}, {@code vertx}, {@code operations},
 * {@code gateway}, {@code gateway.eventbus}, {@code gateway.http}, {@code gateway.ws} and Vert.x.
 *
 * <p>Entry class: {@link Gateways}. {@link GatewaysVerticle} opens them. Every request
 * passes {@link RequestFilter} first, and then the routes of {@link GatewayRouter}.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.gateway.server;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
