package dev.carabiner.internal.mesh;

import dev.carabiner.internal.ports.Ticker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Logs each reason for a refusal once a minute at most, and a limited number of reasons. */
final class RefusalLog {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());
    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_REASONS = 20;
    private static final int MAX_LENGTH = 500;

    private final Ticker ticker;
    private final Map<String, Long> logged = new HashMap<>();

    RefusalLog(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Makes a text from an unknown peer safe for the log: one line, of limited length. */
    static String oneLine(String text) {
        String line = text.replaceAll("\\p{Cntrl}", " ");
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH);
    }

    /** @param text may come from an unknown peer */
    void log(String text) {
        String reason = oneLine(text);
        long now = ticker.nanoTime();
        logged.values().removeIf(at -> now - at > MINUTE_NANOS);
        if (logged.size() < MAX_REASONS && logged.putIfAbsent(reason, now) == null) {
            LOG.log(Level.WARNING, "mesh: refused: {0}", reason);
        }
    }
}
