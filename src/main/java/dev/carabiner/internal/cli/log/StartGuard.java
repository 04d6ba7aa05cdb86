package dev.carabiner.internal.cli.log;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process if an {@link Error} is logged while it starts. Libraries catch errors on their
 * own threads and log them, and what they were to complete then never completes: the command would
 * wait for ever. After "unable to create native thread" it would not even hear a signal, because
 * the JDK starts a thread for each.
 */
final class StartGuard implements Filter {
    private static final int MAX_CAUSES = 10;

    private final @Nullable Filter inner;
    private final Consumer<Throwable> end;
    private final AtomicBoolean ended = new AtomicBoolean();

    /** @param end says why the process ends, and ends it; called once */
    StartGuard(@Nullable Filter inner, Consumer<Throwable> end) {
        this.inner = inner;
        this.end = end;
    }

    /** The filter to use once the process has started. */
    @Nullable
    Filter inner() {
        return inner;
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        Optional<Throwable> fatal = Stream.iterate(entry.getThrown(), cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> isFatal(cause, entry.getLevel()))
                .findFirst();
        if (fatal.isPresent() && ended.compareAndSet(false, true)) {
            end.accept(fatal.get());
        }
        return fatal.isEmpty() && (inner == null || inner.isLoggable(entry));
    }

    /** Only a JVM error is fatal in a warning, since libraries warn of missing optional classes. */
    private static boolean isFatal(Throwable cause, Level level) {
        int least = cause instanceof VirtualMachineError ? Level.WARNING.intValue() : Level.SEVERE.intValue();
        return cause instanceof Error && level.intValue() >= least;
    }
}
