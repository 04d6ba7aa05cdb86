package dev.carabiner.examples.store;

import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** One process of the store under test. It takes commands on its input, and reports on its output. */
final class StoreProcess {
    private static final int CALLERS = 4;

    private final ReplicatedStore store;
    private final AtomicInteger nextKey = new AtomicInteger();
    private volatile boolean loading;
    private volatile boolean stalling;
    private Future<?> load = Future.succeededFuture();

    private StoreProcess(ReplicatedStore store) {
        this.store = store;
    }

    /** @param args the number of replicas */
    static void main(String[] args) throws IOException {
        CarabinerOptions options = CarabinerOptions.load(System.getenv(), Map.of());
        StoreProcess process = new StoreProcess(
                ReplicatedStore.join(options, Integer.parseInt(args[0])).await());
        process.store.member().vertx().eventBus().addOutboundInterceptor(process::onSend);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> process.store.member().close().await()));
        System.out.println("carabiner ready http=" + process.store.member().http() + " ");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            System.out.println(
                    "done " + line + " " + process.run(line.split(" ", -1)).await());
        }
    }

    /** @param words a number that tells commands apart, the command, and its arguments */
    private Future<?> run(String[] words) {
        switch (words[1]) {
            case "fill" -> {
                return inParallel(64, () -> fill(Integer.parseInt(words[2])));
            }
            case "load" -> {
                loading = true;
                load = inParallel(CALLERS, () -> load(Integer.parseInt(words[2])));
            }
            case "rest" -> {
                loading = false;
                return load;
            }
            case "stall" -> stalling = true;
            case "placement" -> {
                Placement placement = store.replica().placement;
                return Future.succeededFuture(
                        store.replica().isFrozen()
                                ? "frozen"
                                : placement.handover() + " "
                                        + placement.ring().members().size());
            }
            case "dump" -> {
                JsonObject values = new JsonObject();
                store.replica().entries.forEach((key, entry) -> values.put(key, entry.value()));
                return Future.succeededFuture(values);
            }
            default -> throw new IllegalArgumentException(words[1]);
        }
        return Future.succeededFuture();
    }

    private static Future<?> inParallel(int callers, Runnable caller) {
        return Future.all(IntStream.range(0, callers)
                        .mapToObj(i -> Future.fromCompletionStage(
                                CompletableFuture.runAsync(caller, Thread::startVirtualThread)))
                        .toList())
                .mapEmpty();
    }

    private void fill(int end) {
        for (int key = nextKey.getAndIncrement(); key < end; key = nextKey.getAndIncrement()) {
            store.update("key/" + key, none -> "")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    /** Appends unique marks, half of them to ten hot keys, so that no later write can hide a lost one. */
    private void load(int keys) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (loading) {
            String key = "key/" + random.nextInt(random.nextBoolean() ? 10 : keys);
            String mark = Long.toHexString(random.nextLong());
            String outcome = store.update(key, marks -> marks + mark + ",")
                    .map("confirmed " + key + " " + mark)
                    .otherwise(failure -> "failed " + failure.getMessage())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            System.out.println(outcome);
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Reports each batch of copies. While stalling, it holds the batch back for ever. */
    private void onSend(DeliveryContext<Object> delivery) {
        if (delivery.body() instanceof JsonObject body && "take".equals(body.getString("op"))) {
            if (stalling) {
                System.out.println("stalled");
                return;
            }
            System.out.println("copied " + body.getJsonObject("entries").size());
        }
        delivery.next();
    }
}
