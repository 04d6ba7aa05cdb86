package dev.carabiner.live;

import com.hazelcast.core.Hazelcast;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.live.PodEvent.Kind;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An ordinary clustered Vert.x application, with one caller each of a common lock, of a counter and
 * of free locks. It prints what they see as {@link PodEvent}s. Its argument is a {@link PodMode}.
 */
final class PodApplication extends VerticleBase {
    private static final System.Logger LOG = System.getLogger(PodApplication.class.getName());
    private static final long HOLD_MILLIS = 50;
    private static final long PAUSE_MILLIS = 100;

    // Owned by this verticle's event loop.
    private Optional<Lock> held = Optional.empty();
    private int freeLocks;
    private boolean stopped;

    public static void main(String[] args) throws InterruptedException {
        Vertx.builder()
                .withClusterManager(
                        PodMode.valueOf(args[0]) == PodMode.STOCK
                                ? new HazelcastClusterManager()
                                : new CarabinerClusterManager())
                .buildClustered()
                .compose(vertx -> {
                    Runtime.getRuntime()
                            .addShutdownHook(new Thread(() -> vertx.close().await()));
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
        return Future.succeededFuture();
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
