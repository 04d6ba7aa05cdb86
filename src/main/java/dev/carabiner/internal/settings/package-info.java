/**
 * Reads and checks the settings of a member: defaults, then a file, then the environment,
 * then flags.
 *
 * <p>May use {@code config}, which it implements, {@code ring} for its bounds, {@code base.text}
 * and the YAML parser. Entry class: {@link ParsedOptions}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An instance of the options is always valid: each value alone, and all together. No other
 *       class checks them again.
 *   <li>The package reads only the user's name from the process; the caller passes environment and
 *       flags. It looks up no host name and opens no port.
 *   <li>It reads the files of keys and certificates only in {@link TlsFiles#read},
 *       {@link PemFile#readCertificates} and the like methods of {@link RemoteOptions}, and then
 *       checks them completely. No message shows their contents.
 * </ul>
 *
 * <p>A <b>key</b> is the dotted name of a setting ({@code locks.ttl.default}); its <b>text</b> is
 * what a user wrote for it; its <b>origin</b> is the place where the user wrote it: a file, an
 * environment variable, or a flag. The page Glossary defines the other terms.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.settings;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
