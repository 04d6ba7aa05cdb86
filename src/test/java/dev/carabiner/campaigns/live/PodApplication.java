package dev.carabiner.campaigns.live;

import com.hazelcast.core.Hazelcast;
import dev.carabiner.Carabiner;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.campaigns.live.PodEvent.Kind;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An ordinary clustered Vert.x application, with one caller each of a common lock, of a counter,
 * of free locks and of a shared map. As a member, it also hosts and calls entities. It prints what
 * they see as {@link PodEvent}s. Its argument is a {@link PodMode}.
 */
final class PodApplication extends VerticleBase {
    /** So many calls of the shared map write to each entry of a pod. */
    static final int CALLS_FOR_ALL_ENTRIES = 10;

    /** The system property that makes a pod exit without closing Vert.x. */
    static final String NO_HOOK = "pod.noHook";

    private static final System.Logger LOG = System.getLogger(PodApplication.class.getName());
    private static final long HOLD_MILLIS = 50;
    private static final long PAUSE_MILLIS = 100;
    private static final long LONG_PAUSE_MILLIS = 400;
    private static final int ENTRIES = 100;
    private static final int REWRITES_PER_CALL = ENTRIES / CALLS_FOR_ALL_ENTRIES;
    private static final EntityType<String, String> ECHO = EntityType.of("echo", String.class, String.class);
    private static final int ENTITIES = 20;

    private final Optional<Carabiner> member;

    // Owned by this verticle's event loop.
    private Optional<Lock> held = Optional.empty();
    private int freeLocks;
    private int writes;
    private boolean stopped;

    private PodApplication(Optional<Carabiner> member) {
        this.member = member;
    }

    public static void main(String[] args) throws InterruptedException {
        Future<?> started = PodMode.valueOf(args[0]) == PodMode.REMOTE ? startRemote() : startMember();
        started.onFailure(failure -> {
            LOG.log(System.Logger.Level.ERROR, "cannot start", failure);
            Runtime.getRuntime().halt(1);
        });
        printViews();
    }

    private static Future<?> startRemote() {
        return Vertx.builder()
                .withClusterManager(new CarabinerClusterManager())
                .buildClustered()
                .compose(vertx -> {
                    closeAtExit(vertx::close);
                    return vertx.deployVerticle(new PodApplication(Optional.empty()));
                });
    }

    private static Future<?> startMember() {
        return Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .compose(member -> {
                    closeAtExit(member::close);
                    return member.vertx().deployVerticle(new PodApplication(Optional.of(member)));
                });
    }

    private static void closeAtExit(Supplier<Future<Void>> close) {
        if (!Boolean.getBoolean(NO_HOOK)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close.get().await()));
        }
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
        member.ifPresent(this::useEntities);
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

    private void useEntities(Carabiner carabiner) {
        TypedEntity<String, String> echo = Future::succeededFuture;
        EntityOptions options = EntityOptions.defaults().withPartitions(ENTITIES);
        TypedEntities<String, String> entities =
                carabiner.keyed().entities(ECHO, options, context -> Future.succeededFuture(echo));
        Supplier<Future<CompositeFuture>> callAll = () -> Future.all(IntStream.range(0, ENTITIES)
                .mapToObj(key -> entities.request("key-" + key, "hello"))
                .toList());
        repeat(callAll, (replies, dueNanos) -> {
            PodEvent.print(Kind.SERVED, dueNanos, "");
            return vertx.timer(LONG_PAUSE_MILLIS);
        });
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
                        return vertx.timer(LONG_PAUSE_MILLIS);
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
