package dev.carabiner.internal.cli.terminal;

import dev.carabiner.internal.base.text.PlatformText;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Writes results to standard output. Unlike other {@link PrintWriter}s, it keeps the first failure,
 * so that a command whose results are lost does not end with status 0.
 */
public final class ResultWriter extends PrintWriter {
    private final Noticing sink;
    private final boolean unicode;

    /** @param unicode whether the writer can write every character */
    private ResultWriter(Noticing sink, boolean unicode) {
        super(sink, true);
        this.sink = sink;
        this.unicode = unicode;
    }

    public ResultWriter(Writer out) {
        this(new Noticing(out), true);
    }

    static ResultWriter ofProcess() {
        Charset charset = PlatformText.orUtf8(Charset.defaultCharset());
        Writer out = new OutputStreamWriter(StandardStreams.ofProcess().output(), charset);
        return new ResultWriter(new Noticing(out), charset.equals(StandardCharsets.UTF_8));
    }

    /** Why the first write that failed did so; empty if none has. */
    public Optional<IOException> failure() {
        return sink.failure.isDone() ? Optional.of(sink.failure.join()) : Optional.empty();
    }

    /** Tells the listener of the first write that fails, on the thread that writes. */
    public void onFailure(Consumer<IOException> listener) {
        var _ = sink.failure.thenAccept(listener);
    }

    /**
     * Checks whether the process that reads the output has gone. Otherwise a writer would notice
     * only at its next write.
     */
    public void checkReader() {
        if (OutputPoll.isReaderGone()) {
            sink.failed(new IOException("the process that was reading it has exited"));
        }
    }

    /** Prints a line of JSON for programs, which expect the same characters in every locale. */
    public void printJson(String json) {
        println(unicode ? json : ascii(json));
    }

    static String ascii(String json) {
        StringBuilder ascii = new StringBuilder(json.length());
        json.chars().forEach(unit -> {
            if (unit < 0x80) {
                ascii.append((char) unit);
            } else {
                ascii.append(String.format("\\u%04x", unit));
            }
        });
        return ascii.toString();
    }

    /** Remembers the first failure, which {@link PrintWriter} swallows. */
    private static final class Noticing extends FilterWriter {
        private final CompletableFuture<IOException> failure = new CompletableFuture<>();

        Noticing(Writer out) {
            super(out);
        }

        @Override
        public void write(int unit) throws IOException {
            noticing(() -> out.write(unit));
        }

        @Override
        public void write(char[] text, int start, int length) throws IOException {
            noticing(() -> out.write(text, start, length));
        }

        @Override
        public void write(String text, int start, int length) throws IOException {
            noticing(() -> out.write(text, start, length));
        }

        @Override
        public void flush() throws IOException {
            noticing(out::flush);
        }

        @FunctionalInterface
        private interface Step {
            void run() throws IOException;
        }

        private void noticing(Step step) throws IOException {
            try {
                step.run();
            } catch (IOException reason) {
                failed(reason);
                throw reason;
            }
        }

        private void failed(IOException reason) {
            var _ = failure.complete(reason);
        }
    }
}
