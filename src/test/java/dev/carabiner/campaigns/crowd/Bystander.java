package dev.carabiner.campaigns.crowd;

import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client at a follower that holds 32 leases of 10 s, and takes a free lock every 50 ms. */
final class Bystander implements Application {
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(TTL).waitingFor(WAIT);

    private final Vertx vertx = Vertx.vertx();
    private final Tally tally = new Tally();
    private Optional<Locks> connected = Optional.empty();
    private long timer;

    // Guarded by this.
    private final Map<String, Long> openSinceNanos = new HashMap<>();
    private final List<Long> renewedMillis = new ArrayList<>();
    private long remainingMillis = TTL.toMillis();
    private long leastRemainingMillis = TTL.toMillis();
    private int probes;
    private long longestMillis;
    private long longestFromMillis;

    public static void main(String[] args) {
        new Bystander().serve();
    }

    @Override
    public void take(String step, List<Integer> ports) throws InterruptedException {
        switch (step) {
            case "warm-up" -> {
                Locks locks = Application.connect(vertx, ports, 0).locks();
                connected = Optional.of(locks);
                for (int i = 0; i < 32; i++) {
                    locks.acquire("bystander-held-" + i, OPTIONS)
                            .map(tally::hold)
                            .await();
                }
            }
            case "probe" -> timer = vertx.setPeriodic(50, tick -> probe(connected.orElseThrow()));
            case "renew" -> tally.awaitRenewals(TTL);
            case "settle" -> {
                tally.awaitRenewals(TTL);
                vertx.cancelTimer(timer);
                Application.awaitUntil(
                        () -> tally.open() == 0 || tally.sinceLastOutcome().compareTo(TTL) > 0);
            }
            default -> throw new IllegalArgumentException("unknown step: " + step);
        }
    }

    @Override
    public synchronized JsonObject state() {
        openSinceNanos.values().forEach(this::waitedSince);
        return tally.toJson()
                .put("longestMillis", longestMillis)
                .put("longestFromMillis", longestFromMillis)
                .put("leastRemainingMillis", leastRemainingMillis)
                .put("renewedMillis", List.copyOf(renewedMillis));
    }

    private synchronized void probe(Locks locks) {
        watchRenewals();
        String name = "bystander-free-" + probes++;
        long startNanos = System.nanoTime();
        openSinceNanos.put(name, startNanos);
        tally.count(locks.acquire(name, OPTIONS)
                .andThen(outcome -> answered(name, startNanos))
                .compose(lease -> tally.watch(lease).release()));
    }

    private void watchRenewals() {
        long before = remainingMillis;
        remainingMillis = tally.leastRemaining().toMillis();
        leastRemainingMillis = Math.min(leastRemainingMillis, remainingMillis);
        if (remainingMillis > before) {
            renewedMillis.add(System.currentTimeMillis());
        }
    }

    private synchronized void answered(String name, long startNanos) {
        openSinceNanos.remove(name);
        waitedSince(startNanos);
    }

    private void waitedSince(long startNanos) {
        long millis = (System.nanoTime() - startNanos) / 1_000_000;
        if (millis > longestMillis) {
            longestMillis = millis;
            longestFromMillis = System.currentTimeMillis() - millis;
        }
    }
}
