package dev.carabiner.internal.base.text;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Supplies a client with the token in a file that is replaced while the client runs. It reads the
 * whole file each time, because a swap of symbolic links may leave the modification time as it was.
 */
public final class CredentialFile implements WatchedCredential {
    private static final System.Logger LOG = System.getLogger(CredentialFile.class.getName());
    private static final int BYTES_LIMIT = 64 << 10;
    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]+");

    /** Finds an API token or a JWT that was given in place of the path. */
    private static final Pattern SECRET = Pattern.compile("\\b(cbn_|eyJ)[\\w.-]{30}");

    private final String setting;
    private final String path;
    private final AtomicBoolean reading = new AtomicBoolean();

    // Written by the one read in progress.
    private volatile String token;
    private volatile boolean warned;

    /**
     * Reads the file, and blocks until that is done.
     *
     * @throws IllegalArgumentException if it holds no token. The message has none of its contents
     */
    public CredentialFile(String setting, String path) {
        this.setting = setting;
        this.path = path;
        this.token = read();
    }

    /** Returns the last token that was read. On a Vert.x context, it also has a worker read the file for the next call. */
    @Override
    public String get() {
        Context context = Vertx.currentContext();
        if (context != null && reading.compareAndSet(false, true)) {
            try {
                context.executeBlocking(this::readAgain, false).onComplete(done -> reading.set(false));
            } catch (RejectedExecutionException closing) {
                reading.set(false);
            }
        }
        return token;
    }

    private String readAgain() {
        try {
            token = read();
            warned = false;
        } catch (IllegalArgumentException unusable) {
            if (!warned) {
                LOG.log(System.Logger.Level.WARNING, "the client keeps its earlier token: {0}", unusable.getMessage());
            }
            warned = true;
        }
        return token;
    }

    private String read() {
        byte[] bytes = readBytes();
        if (bytes.length > BYTES_LIMIT) {
            throw unusable("it is too large");
        }
        String text = FileText.of(bytes).text().strip();
        if (text.isEmpty()) {
            throw unusable("it is empty");
        }
        if (!TOKEN.matcher(text).matches()) {
            throw unusable(
                    "it has several words, or characters other than visible ASCII; UTF-16 needs a byte order mark");
        }
        return text;
    }

    private byte[] readBytes() {
        try {
            Path file = Path.of(path);
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw unusable("it is not a regular file"); // A pipe would block the second read.
            }
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(BYTES_LIMIT + 1);
            }
        } catch (IOException | InvalidPathException unreadable) {
            throw unusable(unreadable.getClass().getSimpleName()); // Its message repeats the path.
        }
    }

    private IllegalArgumentException unusable(String reason) {
        return new IllegalArgumentException(setting + ": "
                + (SECRET.matcher(path).find() ? "(not shown)" : path)
                + " (expected: the path of a readable file with one token, of at most " + ByteSize.format(BYTES_LIMIT)
                + "): " + reason);
    }
}
