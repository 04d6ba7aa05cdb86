package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.base.timing.LogRate;
import dev.carabiner.internal.base.trace.RequestId;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Logs one line for each request, at DEBUG. Requests that fail because of the cluster or a bug are
 * logged at INFO. Without a majority that is every request, so at most {@value #INFO_LINE_LIMIT}
 * lines a second are logged at INFO, and the rest at DEBUG.
 */
final class RequestLog {
    private static final Logger LOG = System.getLogger(RequestLog.class.getName());
    private static final int INFO_LINE_LIMIT = 10;

    private final LogRate infoRate = new LogRate(INFO_LINE_LIMIT, Duration.ofSeconds(1));

    void succeeded(RequestId request, Gateway gateway, String op, long nanos) {
        if (LOG.isLoggable(Level.DEBUG)) {
            LOG.log(
                    Level.DEBUG,
                    "request {0}: {1} ({2}) completed in {3} us",
                    request,
                    op,
                    gateway.label(),
                    micros(nanos));
        }
    }

    void failed(RequestId request, Gateway gateway, String op, long nanos, ErrorCode code, String message) {
        boolean wrong = code == ErrorCode.UNAVAILABLE || code == ErrorCode.INTERNAL;
        Level level = wrong && infoRate.allows(System.nanoTime()) ? Level.INFO : Level.DEBUG;
        if (LOG.isLoggable(level)) {
            LOG.log(
                    level,
                    "request {0}: {1} ({2}) refused after {3} us, {4}: {5}",
                    request,
                    op,
                    gateway.label(),
                    micros(nanos),
                    code.label(),
                    message);
        }
    }

    /** As text, because the log would add digit grouping to a number. */
    private static String micros(long nanos) {
        return Long.toString(nanos / 1_000);
    }
}
