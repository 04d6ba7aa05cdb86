package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The parsed content of a file, on this host or at an address, that is read again and again. Each
 * time the whole file is read and compared, because a modification time can stay the same,
 * especially where files are replaced through symbolic links. If the file can no longer be read or
 * used, the last usable content stays in force: the log says so once, and {@link UnusableFiles} for
 * as long as it lasts.
 */
final class WatchedFile<T> {
    static final long CHECK_INTERVAL_MILLIS = 5_000;

    private static final Logger LOG = System.getLogger(WatchedFile.class.getName());

    private final Vertx vertx;
    private final Source source;
    private final Function<String, T> parser;

    // Owned by the context that opened the file; any thread may read the value.
    private volatile T value;
    private String seen;
    private String problem = "";
    private Future<Void> reading = Future.succeededFuture();

    /**
     * Where a file comes from.
     *
     * @param key the setting that names the file
     * @param place its path or address, for people
     */
    record Source(String key, String place, Supplier<Future<String>> reader) {}

    private WatchedFile(Vertx vertx, Source source, Function<String, T> parser, String seen) {
        this.vertx = vertx;
        this.source = source;
        this.parser = parser;
        this.seen = seen;
        this.value = parser.apply(seen);
    }

    /**
     * Reads a file of this host on the current context, and repeats that every 5 s for the lifetime
     * of the context.
     *
     * @param key the setting that names the file
     * @param parser runs on a worker, and throws {@link IllegalArgumentException} for content that cannot be used
     */
    static <T> Future<WatchedFile<T>> open(Vertx vertx, String key, Path path, Function<String, T> parser) {
        return open(vertx, new Source(key, path.toString(), () -> read(vertx, path)), parser)
                .onSuccess(file -> vertx.setPeriodic(CHECK_INTERVAL_MILLIS, tick -> {
                    var _ = file.refresh();
                }));
    }

    /** Reads a file once, on the current context. The caller decides when to {@link #refresh} it. */
    static <T> Future<WatchedFile<T>> open(Vertx vertx, Source source, Function<String, T> parser) {
        return source.reader()
                .get()
                .compose(text -> vertx.executeBlocking(() -> new WatchedFile<>(vertx, source, parser, text), false))
                .recover(unusable -> Future.failedFuture(new IllegalArgumentException(
                        source.key() + ": " + source.place() + " cannot be used: " + reason(unusable), unusable)));
    }

    /** Reads the text of a file of this host, in UTF-8 or UTF-16. */
    static Future<String> read(Vertx vertx, Path path) {
        return vertx.executeBlocking(() -> FileText.read(path).text(), false);
    }

    /** The content as of the last time the file could be used. */
    T value() {
        return value;
    }

    /** Returns whether the file could be used when it was last read. */
    boolean isUsable() {
        return problem.isEmpty();
    }

    boolean isBeingRead() {
        return !reading.isComplete();
    }

    /** Reads the file again and takes over changes, or joins the read in progress. Never fails. */
    Future<Void> refresh() {
        if (!isBeingRead()) {
            // Each step runs within the chain, which turns even an Error into a failure.
            reading = Future.succeededFuture()
                    .compose(_ -> source.reader().get())
                    .compose(this::parse)
                    .andThen(read -> {
                        if (read.failed()) {
                            complain(reason(read.cause()));
                        }
                    })
                    .otherwiseEmpty();
        }
        return reading;
    }

    private Future<Void> parse(String text) {
        return text.equals(seen) && isUsable()
                ? Future.succeededFuture()
                : vertx.executeBlocking(() -> parser.apply(text), false).compose(parsed -> take(text, parsed));
    }

    private Future<Void> take(String text, T parsed) {
        boolean changed = !text.equals(seen);
        value = parsed;
        seen = text;
        problem = "";
        UnusableFiles.of(vertx).remove(source.key());
        LOG.log(
                Level.INFO,
                "{0}: {1} {2}",
                source.key(),
                source.place(),
                changed ? "has changed and was reloaded" : "is usable again");
        return Future.succeededFuture();
    }

    private void complain(String now) {
        if (!now.equals(problem)) {
            problem = now;
            UnusableFiles.of(vertx).add(source.key());
            LOG.log(
                    Level.WARNING,
                    "{0}: {1} cannot be used; its previous contents stay in effect: {2}",
                    source.key(),
                    source.place(),
                    now);
        }
    }

    /** Tells people why a file could not be read or used. */
    static String reason(Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null && !(root instanceof IllegalArgumentException)) {
            root = root.getCause();
        }
        boolean plain = root instanceof IllegalArgumentException;
        return plain ? String.valueOf(root.getMessage()) : root.toString();
    }
}
