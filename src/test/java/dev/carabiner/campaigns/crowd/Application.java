package dev.carabiner.campaigns.crowd;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A process that takes the steps that the campaign writes to its standard input, one a line. It
 * prints its state each second and after each step. Its waits have no bound: the campaign bounds each step.
 */
interface Application {
    Duration WAIT = Duration.ofMinutes(2);

    /** Takes a step. The ports are those of the members' gateways, the leader's last. */
    void take(String step, List<Integer> ports) throws InterruptedException;

    JsonObject state();

    /** Takes steps until the input ends or one fails, and then ends the process. */
    default void serve() {
        new Thread(this::printStates).start();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", -1);
                take(words[0], Stream.of(words).skip(1).map(Integer::valueOf).toList());
                printState();
                System.out.println("done " + words[0]);
            }
        } catch (Exception failure) {
            System.getLogger(getClass().getName()).log(System.Logger.Level.ERROR, "a step failed", failure);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Connects a client that knows all these members, and begins at the one with this index. */
    static CarabinerClient connect(Vertx vertx, List<Integer> ports, int index) {
        ClientOptions options = ClientOptions.of(ports.stream()
                .map(port -> URI.create("http://127.0.0.1:" + port))
                .toList());
        while (true) { // A client chooses at random.
            CarabinerClient client = CarabinerClient.connect(vertx, options).await();
            if (client.member().map(URI::getPort).equals(Optional.of(ports.get(index)))) {
                return client;
            }
            client.close().await();
        }
    }

    static void awaitUntil(BooleanSupplier holds) throws InterruptedException {
        while (!holds.getAsBoolean()) {
            Thread.sleep(100);
        }
    }

    private void printStates() {
        try {
            while (true) {
                Thread.sleep(1_000);
                printState();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void printState() {
        synchronized (this) { // The last line must be the newest.
            System.out.println(state().put("at", Instant.now().toString()));
        }
    }
}
