package dev.carabiner.internal.base.trouble;

import dev.carabiner.internal.ports.Timers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private static final Duration SUMMARY_INTERVAL = Duration.ofMinutes(1);

    /** Beyond so many kinds, all further causes of one text are one kind. */
    private static final int KIND_LIMIT = 16;

    private static final int EXAMPLE_LIMIT = 5;
    private static final int CAUSE_DEPTH_LIMIT = 8;

    /** Different bugs are thrown at the same place in these. */
    private static final List<String> LIBRARIES = List.of("java.", "jdk.", "sun.", "io.vertx.", "io.netty.");

    private static final Logger LOG = System.getLogger(TroubleLog.class.getName());

    private final Timers timers;

    /** The kinds that have occurred in their last interval. */
    private final Map<Kind, Repeats> recent = new HashMap<>();

    private record Kind(String text, String origin) {}

    private static final class Repeats {
        final Set<String> examples = new LinkedHashSet<>();
        long count;
    }

    public TroubleLog(Timers timers) {
        this.timers = timers;
    }

    /**
     * Logs or counts a warning.
     *
     * @param text one of a fixed set of texts, with {@code {}} in place of the subject
     * @param subject what the warning is about, such as a partition; must be printable
     */
    public void warn(String text, String subject, @Nullable Throwable cause) {
        Kind own = new Kind(text, cause == null ? "" : origin(cause));
        Kind kind = recent.size() < KIND_LIMIT || recent.containsKey(own) ? own : new Kind(text, "");
        Repeats repeats = recent.get(kind);
        if (repeats == null) {
            LOG.log(Level.WARNING, text.replace("{}", subject), cause);
            countRepeats(kind);
        } else {
            repeats.count++;
            if (repeats.examples.size() < EXAMPLE_LIMIT) {
                repeats.examples.add(subject);
            }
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

    private void countRepeats(Kind kind) {
        Repeats repeats = new Repeats();
        recent.put(kind, repeats);
        timers.after(SUMMARY_INTERVAL, () -> {
            recent.remove(kind);
            if (repeats.count > 0) {
                LOG.log(Level.WARNING, summary(kind, repeats));
                countRepeats(kind);
            }
        });
    }

    private static String summary(Kind kind, Repeats repeats) {
        return kind.text().replace("{}", String.join("; ", repeats.examples)) + " (" + repeats.count
                + " more of this kind in the last minute" + (kind.origin().isEmpty() ? "" : ": " + kind.origin())
                + ")";
    }
}
