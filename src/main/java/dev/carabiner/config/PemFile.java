package dev.carabiner.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A PEM file that a setting names.
 *
 * @param key the name of the setting, such as {@code http.tls.certificate}
 */
public record PemFile(String key, Path path) {
    /**
     * The longest file that is read, in bytes: far more than any chain of certificates needs, and
     * little enough to read into memory.
     */
    public static final int MAX_BYTES = 1 << 20;

    /**
     * Reads the certificates in the file, and returns them as PEM without any other text. Blocks
     * until that is done.
     *
     * @throws InvalidOptionException if the file cannot be read, or has no certificate
     */
    public String readCertificates() {
        return PemCertificates.text(PemCertificates.all(this, read()));
    }

    byte[] read() {
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(MAX_BYTES + 1);
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    /** Returns the exception for a file that could not be read. */
    public InvalidOptionException unreadable(Throwable cause) {
        return new InvalidOptionException(message("a readable file"), cause);
    }

    /**
     * Returns the exception for a file with unusable content. The message says what was expected,
     * never what is in the file.
     */
    InvalidOptionException refused(String expected) {
        return new InvalidOptionException(message(expected));
    }

    InvalidOptionException refused(String expected, Throwable cause) {
        return new InvalidOptionException(message(expected), cause);
    }

    private String message(String expected) {
        return key + ": " + path + " (expected: " + expected + ")";
    }
}
