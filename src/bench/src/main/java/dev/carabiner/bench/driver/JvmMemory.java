package dev.carabiner.bench.driver;

import com.sun.management.ThreadMXBean;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.HashMap;
import java.util.Map;

/** What this JVM has allocated, and what it keeps. */
final class JvmMemory {
    /** Remembers threads that have ended, so that no sum ever falls. */
    private final Map<Long, Allocation> byThread = new HashMap<>();

    private record Allocation(String thread, long bytes) {}

    JsonObject allocated() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            long bytes = thread == null ? -1 : threads.getThreadAllocatedBytes(thread.getThreadId());
            if (bytes >= 0) { // Otherwise the thread has just ended.
                byThread.put(thread.getThreadId(), new Allocation(thread.getThreadName(), bytes));
            }
        }
        JsonObject byName = new JsonObject();
        long sum = 0;
        for (Allocation each : byThread.values()) {
            byName.put(each.thread(), byName.getLong(each.thread(), 0L) + each.bytes());
            sum += each.bytes();
        }
        return new JsonObject().put("allocated", sum).put("byThread", byName);
    }

    static JsonObject weigh() {
        ManagementFactory.getMemoryMXBean().gc();
        return new JsonObject()
                .put(
                        "heap",
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed())
                .put("threads", ManagementFactory.getThreadMXBean().getThreadCount());
    }
}
