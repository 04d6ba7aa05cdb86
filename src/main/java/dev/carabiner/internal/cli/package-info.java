/**
 * The command line. Each process runs one command.
 *
 * <p>May use {@code gateway}, {@code dev.carabiner}, {@code client}, {@code config},
 * {@code settings}, {@code base.text}, {@code ring}, {@code access}, {@code protocol},
 * {@code vertx}, {@code cli.terminal}, {@code cli.init}, {@code cli.log}, {@code cli.process},
 * {@code tools.demo}, {@code tools.conform}, {@code tools.conform.judge}, {@code consensus.state},
 * {@code consensus.storage}, {@code consensus.host}, {@code consensus.journal}, {@code holder} and
 * picocli.
 *
 * <p>Entry class: {@link Main}, which sets up the process and ends it. Only {@link OrderlyStop}
 * also ends it, after a signal.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Standard output carries results only. Logs, progress and error messages go to
 *       standard error.
 *   <li>Arguments, variables and file names mean the same in every locale ({@link GivenArguments}).
 *   <li>A command whose results cannot be written ends with status 74 ({@link OutputBoundRun}).
 *   <li>A mistake of the user leads to one clear line and exit status 64, never to a stack trace.
 *   <li>A failed process always ends with its exit status, even if other threads still run.
 *   <li>A command receives its {@code Terminal}, so it runs in a test as it does in a process.
 * </ul>
 *
 * <p>Glossary: a <b>flag</b> is an option on the command line; each stands for one or more keys of
 * the configuration.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.cli;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
