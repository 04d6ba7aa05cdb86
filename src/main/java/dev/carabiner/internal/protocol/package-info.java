/**
 * The shared vocabulary of Carabiner: operations with their arguments and results, and events,
 * to and from JSON.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code ring}, {@code base.text},
 * and JSON, buffers and futures of Vert.x. It knows no gateway, member or clock.
 *
 * <p>Entry class: {@link Op}. Each operation has a record of arguments with a static {@code parse},
 * and a record or function for its result.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Parsing is strict, because a silently ignored option means a lock that does not do what its
 *       caller believes. An unknown field, a value of another type (a number in quotes, a fraction)
 *       and a value out of bounds are all {@code bad_request}. An integer may be written as
 *       {@code 5000.0}: see {@link WholeNumber}.
 *   <li>Every such refusal has the form {@code field: value (expected: ...)}, in which the value is
 *       cut and made printable.
 *   <li>A field that is missing or {@code null} takes its default, unless that would widen a break.
 *   <li>Durations are integer milliseconds. Points of the ring and digests are 16 lower-case hex
 *       digits, since JSON numbers lose bits past 2^53. Times for people are ISO 8601 in UTC with
 *       whole seconds. An absent value is left out, never {@code null}.
 * </ul>
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.protocol;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
