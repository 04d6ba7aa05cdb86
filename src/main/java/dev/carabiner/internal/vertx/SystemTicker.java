package dev.carabiner.internal.vertx;

import com.sun.management.OperatingSystemMXBean;
import dev.carabiner.internal.ports.Ticker;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The clocks of this JVM. */
public final class SystemTicker implements Ticker {
    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public OptionalLong processorNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return ifKnown(threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1);
    }

    @Override
    public OptionalLong jvmProcessorNanos() {
        // A runtime that jlink has made may lack the module.
        return ModuleLayer.boot().findModule("jdk.management").isPresent()
                        && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? ifKnown(system.getProcessCpuTime())
                : OptionalLong.empty();
    }

    @Override
    public OptionalLong compilationNanos() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        return compilers != null && compilers.isCompilationTimeMonitoringSupported()
                ? OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(compilers.getTotalCompilationTime()))
                : OptionalLong.empty();
    }

    private static OptionalLong ifKnown(long nanos) {
        return nanos < 0 ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
}
