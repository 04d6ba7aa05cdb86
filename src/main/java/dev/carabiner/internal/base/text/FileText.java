package dev.carabiner.internal.base.text;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file that a person or a script has saved. Notepad may begin it with a byte order
 * mark, and Windows PowerShell writes UTF-16.
 */
public final class FileText {
    /** Stands for bytes of another encoding, which do no harm in a comment. */
    public static final char UNREADABLE = '\ufffd';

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

    /** Decodes UTF-8 or UTF-16, with or without a byte order mark. Never fails. */
    public static FileText of(byte[] bytes) {
        return new FileText(bytes.clone(), charset(bytes));
    }

    /** Without a mark, the first character is taken to be ASCII, as in YAML 1.2, section 5.2. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        if (first == 0xfeff || bytes[0] == 0) {
            return StandardCharsets.UTF_16BE;
        }
        return first == 0xfffe || bytes[1] == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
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
