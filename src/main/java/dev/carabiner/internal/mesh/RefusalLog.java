package dev.carabiner.internal.mesh;

import dev.carabiner.internal.base.timing.RepeatedLines;
import dev.carabiner.internal.ports.Ticker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Logs the first different reasons for refusals in each minute. */
final class RefusalLog {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());
    private static final int MAX_REASONS = 20;
    private static final int MAX_LENGTH = 500;

    private final Ticker ticker;
    private final RepeatedLines<String> reasons = new RepeatedLines<>(MAX_REASONS);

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
        if (reasons.isNew("refusal", reason, ticker.nanoTime())) {
            LOG.log(Level.WARNING, "mesh: refused: {0}", reason);
        }
    }
}
