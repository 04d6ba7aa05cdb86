package dev.carabiner.internal.consensus.host;

import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.util.OptionalLong;

/**
 * A cluster-wide counter that starts at 0. No call blocks or borrows a worker. A change that fails
 * may have been applied, but no change is ever applied twice.
 */
public final class SharedCounter implements Counter {
    private final Counts counts;
    private final String name;

    /** Changes a counter, as {@link MemberRegisters#count} does. */
    @FunctionalInterface
    public interface Counts {
        Future<Long> count(String counter, OptionalLong expected, long value);
    }

    public SharedCounter(Counts counts, String name) {
        this.counts = counts;
        this.name = name;
    }

    @Override
    public Future<Long> get() {
        return addAndGet(0);
    }

    @Override
    public Future<Long> incrementAndGet() {
        return addAndGet(1);
    }

    @Override
    public Future<Long> getAndIncrement() {
        return getAndAdd(1);
    }

    @Override
    public Future<Long> decrementAndGet() {
        return addAndGet(-1);
    }

    @Override
    public Future<Long> addAndGet(long value) {
        return counts.count(name, OptionalLong.empty(), value);
    }

    @Override
    public Future<Long> getAndAdd(long value) {
        return addAndGet(value).map(after -> after - value);
    }

    @Override
    public Future<Boolean> compareAndSet(long expected, long value) {
        return counts.count(name, OptionalLong.of(expected), value).map(written -> written == 1);
    }
}
