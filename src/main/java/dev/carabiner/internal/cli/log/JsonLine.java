package dev.carabiner.internal.cli.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.carabiner.internal.base.log.SystemdJournal;
import dev.carabiner.internal.base.trace.RequestId;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats a log record as one JSON object on one line: {@code time} (RFC 3339, UTC), {@code level},
 * {@code logger}, {@code message}, and where they are known {@code member}, {@code request} and
 * {@code throwable} ({@code type}, {@code message}, {@code stack}). Public for
 * {@code java.util.logging}, which finds it by name.
 */
public final class JsonLine extends Formatter {
    private static final JsonFactory JSON = new JsonFactory();

    private volatile @Nullable String member;

    /**
     * Sets the name of the member that this process runs. Lines have no {@code member} until then.
     */
    void member(String name) {
        member = name;
    }

    @Override
    public String format(LogRecord entry) {
        StringWriter object = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(object)) {
            write(json, entry);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        // JSON allows some of the unsafe characters, such as those that reverse the reading direction.
        return SystemdJournal.withPriority(
                entry.getLevel(), LogText.escaped(object.toString()) + System.lineSeparator());
    }

    private void write(JsonGenerator json, LogRecord entry) throws IOException {
        json.writeStartObject();
        field(json, "time", LogLine.TIME.format(entry.getInstant()));
        field(json, "level", LogText.word(entry.getLevel()));
        field(json, "logger", entry.getLoggerName());
        field(json, "message", formatMessage(entry));
        field(json, "member", member);
        field(
                json,
                "request",
                Stream.ofNullable(entry.getParameters())
                        .flatMap(Arrays::stream)
                        .filter(RequestId.class::isInstance)
                        .findFirst()
                        .orElse(null));
        Throwable thrown = entry.getThrown();
        if (thrown != null) {
            json.writeObjectFieldStart("throwable");
            field(json, "type", thrown.getClass().getName());
            field(json, "message", thrown.getMessage());
            field(json, "stack", LogText.trace(thrown));
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private static void field(JsonGenerator json, String name, @Nullable Object value) throws IOException {
        if (value != null) {
            json.writeStringField(name, LogText.discreet(value.toString()));
        }
    }
}
