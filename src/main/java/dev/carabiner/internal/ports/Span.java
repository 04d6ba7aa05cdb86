package dev.carabiner.internal.ports;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A span of the application's trace. A port. */
public interface Span {
    /** Ends the span, once, from any thread. */
    void end(Map<String, String> tags, @Nullable Throwable failure);
}
