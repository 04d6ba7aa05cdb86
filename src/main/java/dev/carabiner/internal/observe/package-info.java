/**
 * Counts what a member does, and exports the metrics for Prometheus. No other package
 * uses Micrometer.
 *
 * <p>May use {@code entities}, {@code dev.carabiner}, {@code lock.rules}, {@code protocol},
 * {@code lock}, {@code lock.service}, {@code ports}, {@code member} and {@code gateway}.
 *
 * <p>Entry class: {@link Observation}, one for each member. The observed code does not depend on
 * it: {@code lock} and {@code gateway} declare {@code LockObserver}, {@code GatewayObserver} and
 * {@code MetricsPage}, and work without an implementation.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>No label has values that a user chooses: a lock, holder, key, address or member is
 *       never a label.
 *   <li>Every meter that a request touches is created in advance and found in an array. Counting
 *       looks nothing up by name and allocates nothing.
 *   <li>Levels, such as the number of leases held, are not counted but read when a page is written.
 *   <li>Each member has its own registry, and closing it leaves nothing running.
 * </ul>
 *
 * <p>The metrics module of Vert.x would have added only its HTTP and event-bus figures. Their
 * labels contain paths and addresses, which hold lock names here, and its options belong to the
 * application that created the Vert.x instance.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.observe;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
