package dev.carabiner.internal.ports;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A span of the application's trace. A port. */
public interface Span {
    /** Ends the span, from any thread. The span of a call must be ended only once. */
    void end(Map<String, String> tags, @Nullable Throwable failure);
}
