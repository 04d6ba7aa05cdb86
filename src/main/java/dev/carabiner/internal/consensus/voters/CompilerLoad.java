package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Detects that this process has processor time, and that its JIT compilers compete for it. */
final class CompilerLoad {
    /** About as long as a member takes to count as starved, so that a throttled one gives way no later. */
    private static final Duration WINDOW = Duration.ofSeconds(2);

    /** A process with less of a core would be short of it without its compilers too. */
    private static final double MIN_CORES = 1.0 / 3;

    /** The part of the time spent compiling. It is low, because a compilation counts only when it ends. */
    private static final double MIN_COMPILING_SHARE = 0.1;

    private final Ticker ticker;

    // Owned by the coordination context.
    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long atNanos, long processorNanos, long compilationNanos) {}

    CompilerLoad(Ticker ticker) {
        this.ticker = ticker;
        sample();
    }

    void sample() {
        long now = ticker.nanoTime();
        while (samples.size() > 1 && now - samples.getFirst().atNanos() > WINDOW.toNanos()) {
            samples.removeFirst();
        }
        samples.add(new Sample(
                now,
                ticker.jvmProcessorNanos().orElse(0),
                ticker.compilationNanos().orElse(0)));
    }

    boolean isHigh() {
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        long passedNanos = last.atNanos() - first.atNanos();
        return last.processorNanos() - first.processorNanos() > passedNanos * MIN_CORES
                && last.compilationNanos() - first.compilationNanos() > passedNanos * MIN_COMPILING_SHARE;
    }
}
