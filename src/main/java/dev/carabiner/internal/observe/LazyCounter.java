package dev.carabiner.internal.observe;

import io.micrometer.core.instrument.Counter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A counter that is registered on first use: of a thousand possible counters, few ever count. */
final class LazyCounter {
    private final Supplier<Counter> maker;
    // Two threads may both create it; the registry gives both the same counter.
    private volatile @Nullable Counter counter;

    LazyCounter(Supplier<Counter> maker) {
        this.maker = maker;
    }

    void increment() {
        Counter made = counter;
        if (made == null) {
            made = maker.get();
            counter = made;
        }
        made.increment();
    }
}
