package dev.carabiner.internal.gateway.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;

/** Lowers {@code limits.connections} to what the process has descriptors and heap for. */
public final class ConnectionBound {
    private static final Logger LOG = System.getLogger(ConnectionBound.class.getName());

    /** Descriptors for the journal, the other members, and the connections that get a refusal. */
    private static final int RESERVED_DESCRIPTORS = 256;

    /** For the member itself, and the widest requests. */
    private static final int RESERVED_HEAP = 48 << 20;

    /** Connections may take half of the rest, at 20 kB each. */
    private static final int HEAP_PER_CONNECTION = 40_000;

    private ConnectionBound() {}

    /** Returns the bound for this process, and logs it if it is below the setting. */
    public static int of(int setting) {
        long byDescriptors = freeDescriptors() / 10 * 9 - RESERVED_DESCRIPTORS; // A tenth is for large clusters.
        long heap = Runtime.getRuntime().maxMemory();
        long byHeap = (heap - Math.min(RESERVED_HEAP, heap / 2)) / HEAP_PER_CONNECTION;
        int bound = Math.clamp(Math.min(byDescriptors, byHeap), Math.min(setting, 16), setting);
        if (bound < setting) {
            String cause =
                    byDescriptors < byHeap ? "may open no more files; raise ulimit -n" : "has no more heap; raise -Xmx";
            LOG.log(
                    Level.INFO,
                    "limits.connections: lowered from " + setting + " to " + bound + ", because this process " + cause);
        }
        return bound;
    }

    private static long freeDescriptors() {
        return ModuleLayer.boot().findModule("jdk.management").isPresent()
                        && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0 // Negative without a limit.
                ? unix.getMaxFileDescriptorCount() - unix.getOpenFileDescriptorCount()
                : Integer.MAX_VALUE;
    }
}
