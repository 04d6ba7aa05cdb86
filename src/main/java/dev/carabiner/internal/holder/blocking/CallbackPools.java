package dev.carabiner.internal.holder.blocking;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Makes pools for callbacks that may block. A pool has threads only while it has work. */
public final class CallbackPools {
    private static final int THREAD_LIMIT = 16;

    private CallbackPools() {}

    public static ThreadPoolExecutor named(String name) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREAD_LIMIT, THREAD_LIMIT, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons(name));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    public static ThreadFactory daemons(String name) {
        ThreadGroup group = Thread.currentThread().getThreadGroup(); // Lets the pool's creator find its threads.
        return task -> {
            Thread thread = new Thread(group, task, name, 0, false);
            thread.setDaemon(true);
            return thread;
        };
    }
}
