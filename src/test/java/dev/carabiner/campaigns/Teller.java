package dev.carabiner.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.KeyedException;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.examples.Bank;
import dev.carabiner.internal.gateway.http.Browser;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends deposits and withdrawals to the {@link Bank} as one kind of client, and never repeats one. */
interface Teller {
    int ACCOUNTS = 200;

    /** What a client has learned about a message. */
    enum Outcome {
        CONFIRMED,
        REFUSED,
        UNDELIVERED,
        UNKNOWN;

        /** @throws IllegalArgumentException if a valid message must not end with this error */
        static Outcome ofError(String code) {
            return switch (code) {
                case "" -> CONFIRMED;
                case "conflict" -> REFUSED;
                case "unavailable", "too_many" -> UNDELIVERED;
                case "internal" -> UNKNOWN;
                default -> throw new IllegalArgumentException("unexpected error: " + code);
            };
        }
    }

    /** Returns how many messages have an outcome. */
    int count() throws Exception;

    /** Stops sending, and returns the outcomes of all messages. */
    Map<UUID, Outcome> finish() throws Exception;

    static Teller inPage(Browser browser, List<String> urls) throws Exception {
        browser.evaluate("""
                await (async () => {
                  const urls = %s;
                  const client = (await import(urls[0] + '/client.js')).connect(urls);
                  const below = limit => Math.floor(Math.random() * limit);
                  window.errors = [];
                  window.callers = Array.from({ length: 8 }, async () => {
                    while (!window.finished) {
                      const message = { type: ['Deposit', 'Withdraw'][below(2)], id: crypto.randomUUID(), amount: 1 + below(9) };
                      const reply = client.request('accounts', `account-${below(%d)}`, message);
                      errors.push([message.id, await reply.then(() => '', error => error.code)]);
                    }
                  });
                })()""".formatted(urls.stream().map(url -> "'" + url + "'").toList(), ACCOUNTS));
        return new Teller() {
            @Override
            public int count() throws Exception {
                return Integer.parseInt(browser.evaluate("errors.length"));
            }

            @Override
            public Map<UUID, Outcome> finish() throws Exception {
                String errors = browser.evaluate(
                        "(window.finished = true, await Promise.all(callers), JSON.stringify(Object.fromEntries(errors)))");
                Map<UUID, Outcome> outcomes = new HashMap<>();
                new JsonObject(errors)
                        .forEach(each -> outcomes.put(
                                UUID.fromString(each.getKey()), Outcome.ofError((String) each.getValue())));
                return outcomes;
            }
        };
    }

    static Teller inJava(BlockingClient client) {
        return new Threads(8, () -> {
            Bank.Command command = anyCommand();
            try {
                assertThat(client.request(Bank.ACCOUNTS, anyAccount(), command)).isNotNegative();
                return Map.of(command.id(), Outcome.CONFIRMED);
            } catch (KeyedException failure) {
                Outcome outcome = failure.reason() == KeyedException.Reason.UNAVAILABLE
                        ? Outcome.UNDELIVERED
                        : failure.failureCode() == 409 ? Outcome.REFUSED : Outcome.UNKNOWN;
                return Map.of(command.id(), outcome);
            }
        });
    }

    /** Runs {@code curl} for 25 messages at a time. */
    static Teller withCurl(Path folder, List<String> urls) {
        return new Threads(2, () -> {
            List<Bank.Command> commands =
                    Stream.generate(Teller::anyCommand).limit(25).toList();
            List<String> words = new ArrayList<>(List.of("curl"));
            commands.forEach(command -> words.addAll(curlArguments(command, urls)));
            try (ChildProcess curl =
                    ChildProcess.start(folder, new ProcessBuilder(words.subList(0, words.size() - 1)))) {
                var _ = curl.awaitExit(TestCluster.TIMEOUT.multipliedBy(3));
                List<String> lines = curl.out();
                assertThat(lines).hasSameSizeAs(commands);
                Map<UUID, Outcome> outcomes = new HashMap<>();
                IntStream.range(0, lines.size())
                        .forEach(i -> outcomes.put(commands.get(i).id(), outcomeOfCurl(lines.get(i))));
                return outcomes;
            }
        });
    }

    /** Asks for a new connection each time, because curl repeats a POST if a reused one has died. */
    private static List<String> curlArguments(Bank.Command command, List<String> urls) {
        JsonObject message = JsonObject.of(
                "type", command.getClass().getSimpleName(), "id", command.id().toString(), "amount", command.amount());
        String url = urls.get(ThreadLocalRandom.current().nextInt(urls.size()));
        return List.of(
                "--silent",
                "--output",
                "/dev/null",
                "--write-out",
                "%{exitcode} %{http_code}\\n",
                "--header",
                "Connection: close",
                "--json",
                JsonObject.of("message", message).encode(),
                url + "/v1/entities/accounts/" + anyAccount(),
                "--next");
    }

    /** @param line the exit code and the status. Exit code 7 means that curl could not connect */
    private static Outcome outcomeOfCurl(String line) {
        return switch (line) {
            case "0 200" -> Outcome.CONFIRMED;
            case "0 409" -> Outcome.REFUSED;
            case "0 429", "0 503", "7 000" -> Outcome.UNDELIVERED;
            default -> {
                assertThat(line).doesNotStartWith("0 4");
                yield Outcome.UNKNOWN;
            }
        };
    }

    private static String anyAccount() {
        return "account-" + ThreadLocalRandom.current().nextInt(ACCOUNTS);
    }

    private static Bank.Command anyCommand() {
        int amount = ThreadLocalRandom.current().nextInt(1, 10);
        return ThreadLocalRandom.current().nextBoolean()
                ? new Bank.Deposit(UUID.randomUUID(), amount)
                : new Bank.Withdraw(UUID.randomUUID(), amount);
    }

    /** Repeats a blocking step on several threads. */
    final class Threads implements Teller {
        private final Map<UUID, Outcome> outcomes = new ConcurrentHashMap<>();
        private final List<Future<Integer>> running;
        private volatile boolean finished;

        Threads(int count, Callable<Map<UUID, Outcome>> step) {
            ExecutorService pool = Executors.newFixedThreadPool(count);
            this.running = Stream.generate(() -> pool.submit(() -> repeat(step)))
                    .limit(count)
                    .toList();
            pool.shutdown();
        }

        private int repeat(Callable<Map<UUID, Outcome>> step) throws Exception {
            int steps = 0;
            for (; !finished; steps++) {
                outcomes.putAll(step.call());
            }
            return steps;
        }

        @Override
        public int count() {
            return outcomes.size();
        }

        @Override
        public Map<UUID, Outcome> finish() throws Exception {
            finished = true;
            for (Future<Integer> thread : running) {
                assertThat(thread.get()).isPositive();
            }
            return outcomes;
        }
    }
}
