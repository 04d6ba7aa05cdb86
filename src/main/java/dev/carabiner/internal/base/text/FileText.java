package dev.carabiner.internal.base.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * The text of a file that a person or a script has saved. Notepad may begin it with a byte order
 * mark, and Windows PowerShell writes UTF-16.
 */
public final class FileText {
    /** Stands for bytes of another encoding, which do no harm in a comment. */
    public static final char UNREADABLE = '\ufffd';

    /** Room for some thousand tokens, or some hundred certificates. */
    public static final int BYTES_LIMIT = 1 << 20;

    private final byte[] bytes;
    private final Charset charset;
    private final String decoded;
    private final int markLength;

    private FileText(byte[] bytes, Charset charset) {
        this.bytes = bytes;
        this.charset = charset;
        this.decoded = new String(bytes, charset);
        this.markLength = decoded.startsWith("\ufeff") ? 1 : 0;
    }

    /** Decodes UTF-8, or the encoding that a byte order mark names. Never fails. */
    public static FileText of(byte[] bytes) {
        // The reader only names the encoding. It would refuse a file for one comment in Windows-1252.
        byte[] start = {' ', ' ', ' ', ' '}; // It would fill a short file with zeros, and see UTF-32.
        System.arraycopy(bytes, 0, start, 0, Math.min(bytes.length, start.length));
        try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(start))) {
            var _ = reader.read(new char[0]);
            return new FileText(bytes.clone(), reader.getEncoding());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * Reads a regular file, and blocks until that is done. A pipe could block for ever.
     *
     * @throws IllegalArgumentException if it is something else, or too large
     */
    public static FileText read(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw unfit("not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        }
    }

    /** Reads the stream to its end, or throws an {@link IllegalArgumentException} at the limit. */
    public static FileText read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_LIMIT + 1);
        if (bytes.length > BYTES_LIMIT) {
            throw unfit("too large");
        }
        return of(bytes);
    }

    private static IllegalArgumentException unfit(String what) {
        return new IllegalArgumentException(what + " (expected: a file of at most " + BYTES_LIMIT + " bytes)");
    }

    /** Returns the text without the byte order mark. */
    public String text() {
        return decoded.substring(markLength);
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /**
     * Returns this file with a part of its {@link #text} replaced. All other bytes stay as they are,
     * even unreadable ones.
     */
    public FileText replace(int from, int to, String replacement) {
        int rest = byteOffset(to);
        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        changed.write(bytes, 0, byteOffset(from));
        changed.writeBytes(replacement.getBytes(charset));
        changed.write(bytes, rest, bytes.length - rest);
        return new FileText(changed.toByteArray(), charset);
    }

    private int byteOffset(int index) {
        ByteBuffer read = ByteBuffer.wrap(bytes);
        // The decoder stops when it has filled the buffer.
        var _ = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .decode(read, CharBuffer.allocate(markLength + index), true);
        return read.position();
    }
}
