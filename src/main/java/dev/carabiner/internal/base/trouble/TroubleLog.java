package dev.carabiner.internal.base.trouble;

import dev.carabiner.internal.base.timing.RepeatedLines;
import dev.carabiner.internal.ports.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs warnings without flooding the log. The first one of a kind is logged at once, with its stack
 * trace. Those that follow are counted, and logged as one line a minute. Warnings are of one kind
 * if they have the same text, and their causes have the same class and were thrown at the same
 * place. Owned by the context of the timers.
 */
public final class TroubleLog {
    /** A call of a handler counts as hung after this time. */
    public static final Duration HUNG_TIMEOUT = Duration.ofSeconds(30);

    /** Beyond so many kinds, all further causes of one text are one kind. */
    private static final int KIND_LIMIT = 16;

    private static final int CAUSE_DEPTH_LIMIT = 8;

    /** Different bugs are thrown at the same place in these. */
    private static final List<String> LIBRARIES = List.of("java.", "jdk.", "sun.", "io.vertx.", "io.netty.");

    private static final Logger LOG = System.getLogger(TroubleLog.class.getName());

    private final Timers timers;
    private final LongSupplier clock;
    private final RepeatedLines<Kind> repeats = new RepeatedLines<>(1);

    private record Kind(String text, String origin) {}

    /** @param clock the nanoseconds of the clock that the timers follow */
    public TroubleLog(Timers timers, LongSupplier clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /**
     * Logs or counts a warning.
     *
     * @param text one of a fixed set of texts, with {@code {}} in place of the subject
     * @param subject what the warning is about, such as a partition; must be printable
     */
    public void warn(String text, String subject, @Nullable Throwable cause) {
        long nowNanos = clock.getAsLong();
        summarize(nowNanos);
        Kind own = new Kind(text, cause == null ? "" : origin(cause));
        Kind kind = repeats.kinds().size() < KIND_LIMIT || repeats.kinds().contains(own) ? own : new Kind(text, "");
        if (repeats.isNew(kind, subject, nowNanos)) {
            LOG.log(Level.WARNING, text.replace("{}", subject), cause);
            summarizeLater();
        }
    }

    /** Logs a state that lasts. The caller bounds the rate. */
    public void state(String text) {
        LOG.log(Level.WARNING, text);
    }

    /** Names the class and the place of the root cause. Its message may differ each time. */
    private static String origin(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < CAUSE_DEPTH_LIMIT && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root.getClass().getName()
                + Arrays.stream(root.getStackTrace())
                        .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
                        .findFirst()
                        .map(frame -> " at " + frame)
                        .orElse("");
    }

    private void summarizeLater() {
        timers.after(RepeatedLines.INTERVAL, () -> summarize(clock.getAsLong()));
    }

    private void summarize(long nowNanos) {
        for (RepeatedLines.Summary<Kind> due : repeats.summaries(nowNanos)) {
            String origin = due.kind().origin();
            LOG.log(
                    Level.WARNING,
                    due.kind().text().replace("{}", String.join("; ", due.examples())) + " (" + due.count()
                            + " more of this kind in the last minute" + (origin.isEmpty() ? "" : ": " + origin) + ")");
            summarizeLater();
        }
    }
}
