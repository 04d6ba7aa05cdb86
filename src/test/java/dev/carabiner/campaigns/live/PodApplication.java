package dev.carabiner.campaigns.live;

import com.hazelcast.core.Hazelcast;
import dev.carabiner.campaigns.live.PodEvent.Kind;
import dev.carabiner.cluster.CarabinerClusterManager;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An ordinary clustered Vert.x application, with one caller each of a common lock, of a counter,
 * of free locks and of a shared map. It prints what they see as {@link PodEvent}s. Its argument is a
 * {@link PodMode}.
 */
final class PodApplication extends VerticleBase {
    /** So many calls of the shared map write to each entry of a pod. */
    static final int CALLS_FOR_ALL_ENTRIES = 10;

    /** The system property that makes a pod exit without closing Vert.x. */
    static final String NO_HOOK = "pod.noHook";

    private static final System.Logger LOG = System.getLogger(PodApplication.class.getName());
    private static final long HOLD_MILLIS = 50;
    private static final long PAUSE_MILLIS = 100;
    private static final long MAP_PAUSE_MILLIS = 400;
    private static final int ENTRIES = 100;
    private static final int REWRITES_PER_CALL = ENTRIES / CALLS_FOR_ALL_ENTRIES;

    // Owned by this verticle's event loop.
    private Optional<Lock> held = Optional.empty();
    private int freeLocks;
    private int writes;
    private boolean stopped;

    public static void main(String[] args) throws InterruptedException {
        Vertx.builder()
                .withClusterManager(
                        PodMode.valueOf(args[0]) == PodMode.STOCK
                                ? new HazelcastClusterManager()
                                : new CarabinerClusterManager())
                .buildClustered()
                .compose(vertx -> {
                    if (!Boolean.getBoolean(NO_HOOK)) {
                        Runtime.getRuntime()
                                .addShutdownHook(new Thread(() -> vertx.close().await()));
                    }
                    return vertx.deployVerticle(new PodApplication());
                })
                .onFailure(failure -> {
                    LOG.log(System.Logger.Level.ERROR, "cannot start", failure);
                    Runtime.getRuntime().halt(1);
                });
        printViews();
    }

    @Override
    public Future<?> start() {
        repeat(() -> vertx.sharedData().getLock("common"), this::hold);
        repeat(() -> vertx.sharedData().getCounter("count").compose(Counter::incrementAndGet), (count, dueNanos) -> {
            PodEvent.print(Kind.COUNTED, dueNanos, count.toString());
            return Future.succeededFuture();
        });
        String free = "free-" + ProcessHandle.current().pid() + "-";
        repeat(() -> vertx.sharedData().getLock(free + freeLocks++), (lock, dueNanos) -> {
            PodEvent.print(Kind.GRANTED_FREE, dueNanos, "");
            lock.release();
            return Future.succeededFuture();
        });
        return vertx.sharedData().<String, String>getAsyncMap("entries").onSuccess(this::fill);
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        release();
        return Future.succeededFuture();
    }

    /** Does not ask the cluster manager, because Hazelcast can split and merge before Vert.x is up. */
    private static void printViews() throws InterruptedException {
        String printed = "";
        while (true) {
            String view = view();
            if (!view.isEmpty() && !view.equals(printed)) {
                PodEvent.print(Kind.VIEW, System.nanoTime(), view);
                printed = view;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private static String view() {
        try {
            return Hazelcast.getAllHazelcastInstances().stream()
                    .flatMap(hazelcast -> hazelcast.getCluster().getMembers().stream()
                            // A member that shuts down lists only itself.
                            .filter(member -> hazelcast.getLifecycleService().isRunning()))
                    .map(member -> member.getAddress().getHost())
                    .collect(Collectors.joining(","));
        } catch (IllegalStateException notRunning) {
            return "";
        }
    }

    /** Puts the entries of this pod once. It then only replaces them, which brings no lost one back. */
    private void fill(AsyncMap<String, String> map) {
        write(ENTRIES, key -> map.put(key, ""))
                .onFailure(failure -> {
                    LOG.log(System.Logger.Level.INFO, "a call failed: " + failure);
                    afterPause(() -> fill(map));
                })
                .onSuccess(stored -> {
                    PodEvent.print(Kind.STORED, System.nanoTime(), Integer.toString(ENTRIES));
                    repeat(() -> rewrite(map), (size, dueNanos) -> {
                        PodEvent.print(Kind.FOUND, dueNanos, size.toString());
                        return vertx.timer(MAP_PAUSE_MILLIS);
                    });
                });
    }

    private Future<Integer> rewrite(AsyncMap<String, String> map) {
        return write(REWRITES_PER_CALL, key -> map.replace(key, "")).compose(written -> map.size());
    }

    /** Goes through the keys of this pod in turn, one at a time, so that a stalled map occupies one worker. */
    private Future<?> write(int keys, Function<String, Future<?>> call) {
        String key = ProcessHandle.current().pid() + "-" + (writes++ % ENTRIES);
        return keys == 1 ? call.apply(key) : call.apply(key).compose(written -> write(keys - 1, call));
    }

    /** A wait counts from when the call is due, so that a blocked event loop cannot hide it. */
    private <T> void repeat(Supplier<Future<T>> call, Use<T> use) {
        long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
        afterPause(() -> attempt(call, use, dueNanos));
    }

    private <T> void attempt(Supplier<Future<T>> call, Use<T> use, long dueNanos) {
        call.get()
                .compose(result -> use.of(result, dueNanos))
                .onSuccess(used -> repeat(call, use))
                .onFailure(failure -> {
                    LOG.log(System.Logger.Level.INFO, "a call failed: " + failure);
                    afterPause(() -> attempt(call, use, dueNanos));
                });
    }

    private void afterPause(Runnable next) {
        if (!stopped) {
            vertx.setTimer(PAUSE_MILLIS, timer -> next.run());
        }
    }

    private Future<Void> hold(Lock lock, long dueNanos) {
        PodEvent.print(Kind.GRANTED, dueNanos, "");
        held = Optional.of(lock);
        Future<Void> work = stopped ? Future.succeededFuture() : vertx.timer(HOLD_MILLIS);
        return work.andThen(done -> release());
    }

    private void release() {
        held.ifPresent(lock -> {
            PodEvent.print(Kind.RELEASING, System.nanoTime(), "");
            lock.release();
        });
        held = Optional.empty();
    }

    private interface Use<T> {
        Future<Void> of(T result, long dueNanos);
    }
}
