package dev.carabiner.campaigns.crowd;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The application that causes the load. Its arguments are the case and the number of calls. */
final class Crowd implements Application {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(TTL).waitingFor(WAIT);
    private static final int WARM_UP_CYCLES = 2_000;
    private static final int AT_ONCE = 128;

    /** For each member. Further HTTP requests wait in the client, which stays below {@code limits.connections}. */
    private static final int CONNECTION_LIMIT = 1_000;

    private final Case load;
    private final int size;
    private final Optional<Carabiner> member;
    private final Vertx vertx;
    private final Tally tally = new Tally();
    private final List<CarabinerClient> clients = new ArrayList<>();

    /** One pool for each operation, so that no release waits behind the acquires in the client. */
    private final Map<String, HttpClient> pools = new ConcurrentHashMap<>();

    private Crowd(Case load, int size) {
        this.load = load;
        this.size = size;
        this.member = load.embedsMember() ? Optional.of(join()) : Optional.empty();
        this.vertx = member.map(Carabiner::vertx).orElseGet(Vertx::vertx);
    }

    public static void main(String[] args) {
        new Crowd(Case.valueOf(args[0]), Integer.parseInt(args[1])).serve();
    }

    @Override
    public void take(String step, List<Integer> ports) throws InterruptedException {
        switch (step) {
            case "warm-up" -> {
                List<Integer> known = load == Case.NO_QUORUM ? ports.subList(2, 3) : ports;
                for (int i = 0; i < load.clients(); i++) {
                    clients.add(Application.connect(vertx, known, i % known.size()));
                }
                Future.all(paced(WARM_UP_CYCLES, i -> cycle("warm-" + i, i, ports)))
                        .await();
            }
            case "burst" -> IntStream.range(0, size).forEach(i -> tally.count(cycle("orders-" + i, i, ports)));
            case "finish" -> finish();
            case "hold" ->
                paced(size, i -> locks(i).acquire("orders-" + i, OPTIONS).map(tally::hold))
                        .forEach(tally::count);
            case "share" ->
                paced(size, i -> locks(i).acquire("catalog", OPTIONS.shared()).map(tally::hold))
                        .forEach(tally::count);
            case "poll" -> new Pollers(tally, "catalog").poll(ports, TTL);
            case "read" -> read();
            case "renew" -> tally.awaitRenewals(TTL);
            default -> throw new IllegalArgumentException("unknown step: " + step);
        }
    }

    @Override
    public JsonObject state() {
        return tally.toJson();
    }

    private static Carabiner join() {
        CarabinerOptions options = CarabinerOptions.load(System.getenv(), Map.of())
                .with(Map.of("name", "crowd", "cluster.vote", "false", "cluster.meshPort", "0", "http.port", "0"));
        return Carabiner.join(new VertxOptions(), options).await();
    }

    /** Makes the calls a few at a time, and returns when all have ended. */
    private static List<Future<?>> paced(int count, IntFunction<Future<?>> call) throws InterruptedException {
        Semaphore places = new Semaphore(AT_ONCE);
        List<Future<?>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            places.acquire();
            calls.add(call.apply(i).onComplete(outcome -> places.release()));
        }
        places.acquire(AT_ONCE);
        return calls;
    }

    private Locks locks(int call) {
        return member.map(Carabiner::locks).orElseGet(clients.get(call % clients.size())::locks);
    }

    /** Acquires a lock, and releases it at once. */
    private Future<?> cycle(String name, int call, List<Integer> ports) {
        return switch (load) {
            case BURST_GET_LOCK ->
                vertx.sharedData().getLockWithTimeout(name, WAIT.toMillis()).onSuccess(Lock::release);
            case BURST_HTTP -> cycleByHand(name, (op, args) -> post(ports.get(call % ports.size()), op, args));
            case BURST_EVENT_BUS -> cycleByHand(name, this::send);
            case NO_QUORUM -> cycleByHand(name, clients.get(0)::call);
            default -> locks(call).withLock(name, OPTIONS, lease -> Future.succeededFuture(tally.watch(lease)));
        };
    }

    /** Retries nothing. Such a holder learns of a loss only from its release. */
    private Future<?> cycleByHand(String name, BiFunction<String, JsonObject, Future<?>> gateway) {
        JsonObject lease = JsonObject.of("lock", name, "leaseId", "lease-" + name);
        JsonObject acquire = lease.copy().put("ttl", TTL.toMillis()).put("wait", WAIT.toMillis());
        if (load == Case.NO_QUORUM) {
            acquire.put("metadata", JsonObject.of("text", "x".repeat(900)));
        }
        return gateway.apply("lock.acquire", acquire)
                .compose(granted -> gateway.apply("lock.release", lease))
                .onFailure(failure -> {
                    if (Tally.code(failure).equals("lost")) {
                        tally.countLoss(name);
                    }
                });
    }

    private Future<?> post(int port, String op, JsonObject args) {
        String path = "/v1/locks/" + args.remove("lock") + op.replace("lock.", "/");
        return pools.computeIfAbsent(
                        op, first -> vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(CONNECTION_LIMIT)))
                .request(HttpMethod.POST, port, "127.0.0.1", path)
                .compose(request -> request.send(args.toBuffer()).compose(HttpClientResponse::body))
                .map(body -> body.toJsonObject().getJsonObject("error", JsonObject.of()))
                .compose(error -> error.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new LockException(error.getString("code"), op + ": " + error)));
    }

    private Future<?> send(String op, JsonObject args) {
        long millis = WAIT.plusSeconds(10).toMillis();
        DeliveryOptions patient =
                new DeliveryOptions().setSendTimeout(millis).addHeader("timeout", String.valueOf(millis));
        return vertx.eventBus().request("carabiner", JsonObject.of("op", op, "args", args), patient);
    }

    /** Waits for the releases too: {@code getLock} does not, and {@code withLock} only for 2 s. */
    private void finish() throws InterruptedException {
        Application.awaitUntil(() -> tally.open() == 0);
        awaitAnswer(
                "lock.list",
                JsonObject.of("prefix", "orders-", "count", 1),
                page -> page.getJsonArray("locks").isEmpty());
    }

    /** Queues the readers behind a writer, who leaves. Returns a time to live after the last grant or refusal. */
    private void read() throws InterruptedException {
        Lease writer = tally.watch(locks(0).acquire("catalog", OPTIONS).await());
        for (int i = 0; i < size; i++) {
            tally.count(locks(i).acquire("catalog", OPTIONS.shared()).map(tally::hold));
        }
        awaitAnswer("lock.get", JsonObject.of("lock", "catalog"), lock -> lock.getInteger("waiting") >= tally.open());
        long leftNanos = System.nanoTime();
        System.out.println(Instant.now() + " the writer leaves");
        writer.close();
        Application.awaitUntil(() -> System.nanoTime() - leftNanos > TTL.toNanos()
                && tally.sinceLastOutcome().compareTo(TTL) > 0);
    }

    private void awaitAnswer(String op, JsonObject args, Function<JsonObject, Boolean> wanted)
            throws InterruptedException {
        Application.awaitUntil(
                () -> clients.get(0).call(op, args).map(wanted).otherwise(false).await());
    }
}
