package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.ToLongFunction;

/** Detects that the JIT compilers are busy, and that the process is not merely throttled. */
final class CompilerLoad {
    // A member takes about this long to count as starved. With a longer window, a leader that has
    // just been throttled would give way later.
    private static final Duration WINDOW = Duration.ofSeconds(2);

    /** With a smaller share of a core, the process would be starved even without its compilers. */
    private static final double MIN_CORES = 0.25;

    private static final double MIN_COMPILING_SHARE = 0.5;

    /** For how long busy compilers may seem idle: the JVM counts a compilation only when it ends. */
    private static final Duration LONGEST_COMPILATION = Duration.ofSeconds(15);

    private final Ticker ticker;

    // Owned by the coordination context.
    private final Deque<Sample> samples = new ArrayDeque<>();
    /** The last sample before the window, so that a stall does not shorten it. */
    private Sample first;

    private long compilingUntilNanos;

    private record Sample(long atNanos, long processorNanos, long compilationNanos) {}

    CompilerLoad(Ticker ticker) {
        this.ticker = ticker;
        this.compilingUntilNanos = ticker.nanoTime();
        this.first = read();
        samples.add(first);
    }

    void sample() {
        long now = ticker.nanoTime();
        while (!samples.isEmpty() && now - samples.getFirst().atNanos() >= WINDOW.toNanos()) {
            first = samples.removeFirst();
        }
        samples.add(read());
        if (exceeds(Sample::compilationNanos, MIN_COMPILING_SHARE)) {
            compilingUntilNanos = now + LONGEST_COMPILATION.toNanos();
        }
    }

    boolean isHigh() {
        return ticker.nanoTime() - compilingUntilNanos < 0 && exceeds(Sample::processorNanos, MIN_CORES);
    }

    private Sample read() {
        return new Sample(
                ticker.nanoTime(),
                ticker.jvmProcessorNanos().orElse(0),
                ticker.compilationNanos().orElse(0));
    }

    private boolean exceeds(ToLongFunction<Sample> counter, double shareOfTime) {
        Sample last = samples.getLast();
        return counter.applyAsLong(last) - counter.applyAsLong(first)
                > (last.atNanos() - first.atNanos()) * shareOfTime;
    }
}
