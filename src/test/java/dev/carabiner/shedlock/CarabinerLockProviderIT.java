package dev.carabiner.shedlock;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.carabiner.Carabiner;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds the provider to ShedLock's contract, over a client of a real member. */
final class CarabinerLockProviderIT {
    private static final Duration SHORT = ofSeconds(2);
    private static final Duration LONG = ofMinutes(10);

    private static Carabiner member;
    private static BlockingClient client;
    private static CarabinerLockProvider provider;
    private static LockProvider rival;

    private final String name = "jobs/" + UUID.randomUUID();

    @BeforeAll
    static void start() {
        member = join();
        client = BlockingClient.connect(member.http());
        provider = new CarabinerLockProvider(client.locks());
        rival = new CarabinerLockProvider(member.locks().blocking());
    }

    private static Carabiner join() {
        CarabinerOptions options = new ClusterSettings(1, Map.of("http.port", "0")).nextMember(Map.of());
        return TestCluster.await(Carabiner.join(new VertxOptions(), options));
    }

    @AfterAll
    static void stop() {
        client.close();
        TestCluster.await(member.close());
    }

    @Test
    void lock_untilUnlocked_excludesAllCallersOfThatNameOnly() {
        SimpleLock lock = take(LONG, ZERO);

        assertThat(provider.lock(job(LONG, ZERO))).isEmpty();
        assertThat(isFree()).isFalse();
        rival.lock(new LockConfiguration(Instant.now(), name + "/other", LONG, ZERO))
                .orElseThrow()
                .unlock();

        lock.unlock();
        assertThat(isFree()).isTrue();
        assertInvalid(lock);
    }

    @Test
    void lock_neverUnlocked_endsAfterLockAtMostFor_andALateUnlockFreesNoSuccessor() {
        long began = System.nanoTime();
        SimpleLock late = take(SHORT, ZERO);

        awaitUntil("the end of the lease", this::isFree);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(SHORT);

        SimpleLock successor = take(LONG, ZERO);
        late.unlock();
        assertThat(isFree()).isFalse();
        successor.unlock();
    }

    @Test
    void unlock_early_keepsTheLockUntilLockAtLeastForAfterTheCreation() {
        LockConfiguration job = new LockConfiguration(Instant.now().minus(LONG).plus(SHORT), name, ofDays(1), LONG);

        provider.lock(job).orElseThrow().unlock();

        awaitUntil("the end of the minimum hold", this::isFree);
        assertThat(Instant.now()).isAfterOrEqualTo(job.getLockAtLeastUntil());
    }

    @Test
    void unlock_afterLockAtLeastFor_freesAtOnce() {
        provider.lock(new LockConfiguration(Instant.now().minus(ofDays(1)), name, LONG, LONG))
                .orElseThrow()
                .unlock();

        assertThat(isFree()).isTrue();
    }

    @Test
    void extend_prolongsTheLease_andEndsTheOldLockObject() {
        SimpleLock first = take(ofMinutes(1), ZERO);

        SimpleLock second = first.extend(LONG, ZERO).orElseThrow();

        assertThat(left()).isGreaterThan(ofMinutes(5));
        assertInvalid(first);
        second.extend(LONG, ZERO).orElseThrow().unlock();
        assertThat(isFree()).isTrue();
    }

    @Test
    void extend_replacesLockAtLeastFor() {
        take(LONG, LONG).extend(LONG, ZERO).orElseThrow().unlock();
        assertThat(isFree()).isTrue();

        take(LONG, ZERO).extend(LONG, LONG).orElseThrow().unlock();
        assertThat(isFree()).isFalse();
    }

    @Test
    void extend_toAShorterTime_leavesTheEndWhereItWas() {
        SimpleLock lock = take(LONG, ZERO).extend(SHORT, ZERO).orElseThrow();

        assertThat(left()).isGreaterThan(ofMinutes(5));
        lock.unlock();
        assertThat(isFree()).isTrue();
    }

    @Test
    void extend_afterTheLeaseHasExpired_isEmptyAndTakesNothing() {
        SimpleLock lock = take(SHORT, ZERO);
        awaitUntil("the end of the lease", this::isFree);

        assertThat(lock.extend(LONG, LONG)).isEmpty();
        assertThat(isFree()).isTrue();
    }

    @Test
    void lockExtender_inAJob_prolongsItsLease() {
        List<Duration> left = new ArrayList<>();
        Runnable work = () -> {
            LockExtender.extendActiveLock(LONG, ZERO);
            left.add(left());
        };

        new DefaultLockingTaskExecutor(provider).executeWithLock(work, job(ofMinutes(1), ZERO));

        assertThat(left.get(0)).isGreaterThan(ofMinutes(5));
        assertThat(isFree()).isTrue();
    }

    @Test
    void keepAlive_atEachOfItsTurns_renewsTheLease() {
        List<Runnable> turns = new ArrayList<>();
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(Runnable turn, long delay, TimeUnit unit) {
                turns.add(turn);
                return super.schedule(turn, delay, unit);
            }
        };
        try {
            SimpleLock lock = new KeepAliveLockProvider(provider, timer)
                    .lock(job(LONG, ZERO))
                    .orElseThrow();
            for (int turn = 0; turn < 2; turn++) {
                awaitUntil("an older lease", () -> left().compareTo(LONG.minusMillis(200)) < 0);
                long began = System.nanoTime();
                turns.getLast().run();
                assertThat(left().plusNanos(System.nanoTime() - began)).isGreaterThan(LONG.minusMillis(100));
            }
            lock.unlock();
            assertThat(isFree()).isTrue();
        } finally {
            timer.shutdownNow();
        }
    }

    @Test
    void lock_byManyThreadsAtOnce_runsTheJobOnce() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        Runnable work = runs::incrementAndGet;
        Callable<Object> caller = Executors.callable(
                () -> new DefaultLockingTaskExecutor(provider).executeWithLock(work, job(LONG, LONG)));
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try {
            for (var call : threads.invokeAll(Collections.nCopies(64, caller))) {
                call.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(runs).hasValue(1);
    }

    @Test
    void lockAndExtend_forTooLong_nameTheSetting_andChangeNothing() {
        Duration refused = Duration.ofHours(25);
        assertThatThrownBy(() -> take(refused, ZERO))
                .isInstanceOf(LockException.class)
                .hasMessageContainingAll(name, "lockAtMostFor: 25h", "locks.ttl.max");
        SimpleLock lock = take(LONG, ZERO);
        assertThatThrownBy(() -> lock.extend(refused, refused))
                .isInstanceOf(LockException.class)
                .hasMessageContainingAll(name, "lockAtMostFor: 25h", "locks.ttl.max");
        lock.unlock();
        assertThat(isFree()).isTrue();
    }

    @Test
    void lockAndExtend_forTooShortATime_areRoundedUp() {
        SimpleLock brief = take(LONG, ZERO).extend(ofMillis(50), ZERO).orElseThrow();
        Instant over = Instant.now().plusMillis(60);
        awaitUntil("the end of what was asked for", () -> Instant.now().isAfter(over));
        assertThat(brief.extend(LONG, ZERO)).isEmpty();

        // On a busy machine, so short a lease can end before it arrives.
        assertThat(catchThrowable(() -> take(ZERO, ZERO).unlock()))
                .satisfiesAnyOf(
                        none -> assertThat(none).isNull(),
                        late -> assertThat(late).hasMessageFindingMatch("ended before|longer than the time to live"));
    }

    @Test
    void interruptedThread_takesNothingButUnlocks_andStaysInterrupted() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> take(LONG, LONG)).isInstanceOf(LockException.class);
        assertThat(Thread.interrupted()).isTrue();

        SimpleLock lock = take(LONG, ZERO);
        Thread.currentThread().interrupt();
        lock.unlock();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(isFree()).isTrue();
    }

    @Test
    void outage_failsLock_andExtendWhenTheLeaseHasEnded_butNotUnlock() {
        Carabiner only = join();
        try (BlockingClient cutOff = BlockingClient.connect(only.http())) {
            LockProvider stranded = new CarabinerLockProvider(cutOff.locks());
            SimpleLock lock = stranded.lock(job(LONG, ZERO)).orElseThrow();
            SimpleLock brief = stranded.lock(new LockConfiguration(Instant.now(), name + "/brief", ofSeconds(8), ZERO))
                    .orElseThrow();
            TestCluster.await(only.close());

            assertThatThrownBy(() -> stranded.lock(job(LONG, ZERO))).isInstanceOf(LockException.class);
            assertThat(brief.extend(LONG, ZERO)).isEmpty();
            lock.unlock();
        } finally {
            TestCluster.await(only.close());
        }
    }

    private LockConfiguration job(Duration atMost, Duration atLeast) {
        return new LockConfiguration(Instant.now(), name, atMost, atLeast);
    }

    private SimpleLock take(Duration atMost, Duration atLeast) {
        return provider.lock(job(atMost, atLeast)).orElseThrow();
    }

    private boolean isFree() {
        Optional<SimpleLock> lock = rival.lock(job(LONG, ZERO));
        lock.ifPresent(SimpleLock::unlock);
        return lock.isPresent();
    }

    /** How long the lease lasts, as the member sees it. */
    private Duration left() {
        JsonObject request = JsonObject.of("op", "lock.get", "args", JsonObject.of("lock", name));
        JsonObject lock = TestCluster.await(member.vertx().eventBus().<JsonObject>request("carabiner", request))
                .body();
        return ofMillis(lock.getJsonArray("holders").getJsonObject(0).getLong("remaining"));
    }

    private static void assertInvalid(SimpleLock lock) {
        assertThatIllegalStateException().isThrownBy(lock::unlock);
        assertThatIllegalStateException().isThrownBy(() -> lock.extend(LONG, ZERO));
    }
}
