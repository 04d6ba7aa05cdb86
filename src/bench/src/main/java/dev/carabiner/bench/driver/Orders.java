package dev.carabiner.bench.driver;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** The line protocol of the bench: each order is one JSON object in a line, and so is each response. */
public final class Orders {
    /** Stands before each response, because libraries and the JVM may print lines of their own. */
    public static final String RESPONSE = "answer ";

    /** The field of a response that says why the order failed. */
    public static final String FAILURE = "failure";

    private final Driver.Starter starter;

    // Owned by the thread that performs the orders.
    private final JvmMemory memory = new JvmMemory();
    private Driver driver = order -> Future.failedFuture("not started");

    private Orders(Driver.Starter starter) {
        this.starter = starter;
    }

    /** Follows the orders on standard input. Ends the process when the bench closes it, or dies. */
    public static void serve(Consumer<String> responses, Driver.Starter starter) throws IOException {
        follow(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), responses, starter);
        // No shutdown hook may keep this process and its ports.
        Runtime.getRuntime().halt(0);
    }

    static void follow(BufferedReader lines, Consumer<String> responses, Driver.Starter starter) throws IOException {
        Orders orders = new Orders(starter);
        // This thread only reads. Otherwise it would notice the end of the bench late.
        Executor worker = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "carabiner-bench-order");
            thread.setDaemon(true);
            return thread;
        });
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            JsonObject order = new JsonObject(line);
            worker.execute(() -> orders.perform(order)
                    .otherwise(failure -> new JsonObject().put(FAILURE, reason(failure)))
                    .onSuccess(response -> responses.accept(RESPONSE + response.encode())));
        }
    }

    /** Says in one line what went wrong. */
    public static String reason(Throwable failure) {
        return Optional.ofNullable(failure.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElse(failure.getClass().getName());
    }

    private Future<JsonObject> perform(JsonObject order) {
        try {
            return switch (Order.of(order)) {
                case START -> {
                    driver = starter.start(order);
                    yield Future.succeededFuture(new JsonObject());
                }
                case ALLOCATED -> Future.succeededFuture(memory.allocated());
                case WEIGH -> Future.succeededFuture(JvmMemory.weigh());
                default -> driver.perform(order);
            };
        } catch (Exception | LinkageError failure) {
            return Future.failedFuture(failure);
        }
    }
}
