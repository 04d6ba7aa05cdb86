package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.PemBlock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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

    /** Returns the blocks of the file's content. All but the encrypted ones can be decoded. */
    List<PemBlock> blocks(byte[] content) {
        if (content.length > MAX_BYTES) {
            throw refused("at most " + MAX_BYTES + " bytes");
        }
        // Blocks are ASCII, so UTF-16 only adds zeros. Dropping them also reads a file whose parts
        // have different encodings, as after ">>" in Windows PowerShell.
        List<PemBlock> blocks = PemBlock.all(new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""));
        try {
            for (PemBlock block : blocks) {
                if (!block.isEncrypted()) {
                    var _ = block.bytes();
                }
            }
        } catch (IllegalArgumentException garbled) {
            throw refused("PEM with complete blocks: base64 between BEGIN and END");
        }
        return blocks;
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
