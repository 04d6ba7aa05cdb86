/**
 * Reads and writes values as people write them: {@code 64KiB}, {@code 500ms}, {@link Words} for yes
 * and no; files as editors and templates save them ({@link FileText}, {@link YamlText}); and text
 * as the operating system keeps it ({@link PlatformText}). {@link OwnJson} does the same for JSON,
 * and {@link PemBlock} for PEM.
 *
 * <p>May use the JDK, Vert.x, Jackson and the YAML parser. {@code carabiner-client} has only the
 * one class of that parser that {@link FileText} needs.
 * {@code settings} reads settings with it, {@code access} reads tokens, {@code cli} reads flags.
 * {@link CredentialFile} supplies a client with its token, and reads on a worker.
 */
@NullMarked
@CheckReturnValue
package dev.carabiner.internal.base.text;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
