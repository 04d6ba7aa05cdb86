/**
 * The conformance kit: plays a member that behaves badly, and tells which rules of the page
 * "WebSocket" a client breaks.
 *
 * <p>May use {@code dev.carabiner}, {@code values}, {@code protocol}, {@code vertx},
 * {@code tools.conform.judge} and Vert.x.
 *
 * <p>Entry class: {@link Conformance}. {@link ScriptedMember} serves the tasks and the sockets.
 * {@link ScenarioRun} is one client at one task, {@link ScriptedLocks} are the locks that it finds,
 * and {@link ScriptedSocket} carries out the faults. {@link Course} decides which scenario comes
 * next, and keeps the findings.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>One event loop owns all state, so that the transcript has the order in which
 *       things happened.
 *   <li>The locks keep the rules of a real member. Only {@link Fault}s make the member
 *       behave badly.
 *   <li>The kit never tells a client that its lease has expired: the client must know that by its
 *       own clock.
 *   <li>A breach counts only if the client repeats it. The kit does not judge a run in which its
 *       own process was paused.
 *   <li>A scenario with an impaired member or another cluster only warns. Nothing in it changes a
 *       verdict or the exit status, and these scenarios come last, so that a client may even hang
 *       in one.
 * </ul>
 *
 * <p>Glossary: a <b>scenario</b> is a task with the faults that come with it; a <b>run</b> is
 * one try of a client at a scenario; the <b>program</b> is what its author has written around
 * the client.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.tools.conform;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
