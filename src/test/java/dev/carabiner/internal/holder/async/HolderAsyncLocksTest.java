package dev.carabiner.internal.holder.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.carabiner.AsyncLease;
import dev.carabiner.AsyncLeaseSet;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import dev.carabiner.internal.holder.ScriptedLink.Asked;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps the holder, its couriers and the caller's executor by hand, to choose each interleaving. */
final class HolderAsyncLocksTest {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(30)).waitingFor(Duration.ofSeconds(60));

    /** A release that names no later end shows that this was dropped. */
    private static final LockOptions WITH_MINIMUM_HOLD = OPTIONS.heldAtLeast(Duration.ofSeconds(20));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks holder = link.locks("tester");
    private final Queue<Runnable> couriers = new ArrayDeque<>();
    private final Queue<Runnable> executor = new ArrayDeque<>();
    private final RejectedExecutionException refusal = new RejectedExecutionException("shut down");
    private final HolderAsyncLocks locks = holder.async(new StageDelivery(couriers::add, this::execute));
    private final CompletableFuture<String> work = new CompletableFuture<>();
    private final List<AsyncLease> workedUnder = new ArrayList<>();
    private boolean rejecting;

    private void execute(Runnable task) {
        if (rejecting) {
            throw refusal;
        }
        executor.add(task);
    }

    @Test
    void acquire_granted_reachesTheCallerOnlyThroughACourierAndTheExecutor() {
        CompletableFuture<AsyncLease> stage = locks.acquire("jobs", OPTIONS).toCompletableFuture();

        grant();
        assertThat(executor).isEmpty();
        runAll(couriers);
        assertThat(stage).isNotDone();
        runAll(executor);

        AsyncLease lease = stage.join();
        assertThat(lease.token()).isEqualTo(7);
        assertThat(lease.isHeld()).isTrue();
        assertThat(stage.cancel(true)).isFalse();
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void acquire_refused_failsOnTheExecutorWithTheCode() {
        CompletableFuture<AsyncLease> stage =
                locks.acquire("jobs", LockOptions.defaults()).toCompletableFuture();

        link.fail(link.take("lock.acquire"), ErrorCode.HELD);
        runAll(couriers);
        assertThat(stage).isNotDone();
        runAll(executor);

        assertThat(code(stage)).isEqualTo("held");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "orTimeout", "completeOnTimeout"})
    void stage_endedWhileWaiting_cancelsTheWaitAndReleasesALateGrant(String how) {
        CompletableFuture<String> stage = withLock(OPTIONS);
        Asked waiting = link.take("lock.acquire");

        switch (how) {
            case "cancel" -> stage.cancel(false);
            case "orTimeout" -> stage.completeExceptionally(new TimeoutException());
            default -> stage.complete("fallback");
        }

        assertThat(link.take("lock.cancel").leaseId()).isEqualTo(waiting.leaseId());
        link.grant(waiting, 7);
        deliver();
        confirmPlainRelease();
        assertThat(workedUnder).isEmpty();
    }

    @Test
    void stage_cancelledWhileTheGrantIsQueued_releasesWithoutTheExecutor() {
        CompletableFuture<String> stage = withLock(WITH_MINIMUM_HOLD);
        grant();
        runAll(couriers);

        stage.cancel(false);

        confirmPlainRelease();
        deliver();
        assertThat(workedUnder).isEmpty();
        assertThat(link.isQuiet()).isTrue();
    }

    /** The caller's listener runs before ours, so the executor claims a request that is cancelled. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stage_cancelledAsTheExecutorTakesTheGrant_releasesAndBeginsNoWork(boolean withWork) {
        CompletableFuture<?> stage = withWork
                ? withLock(WITH_MINIMUM_HOLD)
                : locks.acquire("jobs", WITH_MINIMUM_HOLD).toCompletableFuture();
        grant();
        runAll(couriers);
        var _ = stage.whenComplete((result, failure) -> runAll(executor));

        stage.cancel(false);

        confirmPlainRelease();
        assertThat(workedUnder).isEmpty();
    }

    @Test
    void withLock_cancelledUnderWork_renewsUntilTheWorkEnds() {
        CompletableFuture<String> stage = withLock(OPTIONS);
        grant();
        deliver();

        stage.cancel(true);

        renewForMoreThanATtl();
        assertThat(work).isNotDone();
        assertThat(workedUnder.get(0).isHeld()).isTrue();
        work.complete("done");
        confirmPlainRelease();
    }

    @Test
    void withLock_workEnds_completesAfterTheReleaseWithItsMinimumHold() {
        CompletableFuture<String> stage = withLock(WITH_MINIMUM_HOLD);
        grant();
        deliver();

        work.complete("done");
        Asked release = link.take("lock.release");
        deliver();
        assertThat(release.args().fieldNames()).contains("after");
        assertThat(stage).isNotDone();
        link.answer(release, JsonObject.of("released", true));
        deliver();

        assertThat(stage).isCompletedWithValue("done");
    }

    @Test
    void withLock_workFailsThrowsOrReturnsNull_releasesAndFailsWithThat() {
        Error thrown = new AssertionError("broken");

        assertThat(failureOfWork(
                        lease -> CompletableFuture.<String>failedStage(thrown).thenApply(text -> text)))
                .isSameAs(thrown);
        assertThat(failureOfWork(lease -> {
                    throw thrown;
                }))
                .isSameAs(thrown);
        assertThat(failureOfWork(lease -> null)).hasMessage("work: null (expected: a CompletionStage)");
    }

    private Throwable failureOfWork(Function<AsyncLease, CompletionStage<String>> function) {
        CompletableFuture<String> stage =
                locks.withLock("jobs", OPTIONS, function).toCompletableFuture();
        grant();
        deliver();
        confirmPlainRelease();
        deliver();
        return failure(stage);
    }

    @Test
    void lease_lostUnderWorkWhileTheExecutorStalls_isNotHeldAtOnce_andTheWorkFailsWithLost() {
        CompletableFuture<String> stage = withLock(OPTIONS);
        grant();
        deliver();
        AsyncLease lease = workedUnder.get(0);
        CompletableFuture<Lease.Loss> lost = lease.lost().toCompletableFuture();
        lease.lost().toCompletableFuture().cancel(false);

        link.lost(lease.leaseId(), "broken");

        assertThat(lease.isHeld()).isFalse();
        assertThat(lost).isNotDone();
        deliver();
        assertThat(lost).isCompletedWithValue(Lease.Loss.BROKEN);
        assertThat(stage).isNotDone();
        work.complete("done");
        deliver();
        assertThat(code(stage)).isEqualTo("lost");
    }

    @Test
    void withLocks_oneLostWhileTheGrantIsQueued_beginsNoWorkAndReleasesTheOther() {
        CompletableFuture<String> stage = locks.withLocks(List.of("jobs", "a"), OPTIONS, set -> {
                    workedUnder.addAll(set.leases());
                    return work;
                })
                .toCompletableFuture();
        grant();
        Asked second = link.take("lock.acquire");
        link.grant(second, 8);

        link.lost(second.leaseId(), "broken");
        deliver();

        assertThat(code(stage)).isEqualTo("lost");
        assertThat(workedUnder).isEmpty();
        assertThat(link.take("lock.release").args().getString("lock")).isEqualTo("a");
    }

    @Test
    void grant_rejectedByTheExecutor_isReleased_andFailsTheStage() {
        CompletableFuture<String> stage = withLock(WITH_MINIMUM_HOLD);
        grant();

        rejecting = true;
        runAll(couriers);

        assertThat(failure(stage)).isSameAs(refusal);
        confirmPlainRelease();
        assertThat(workedUnder).isEmpty();
    }

    @Test
    void otherOutcomes_rejectedByTheExecutor_stillArrive() {
        AsyncLease lease = acquired();
        CompletableFuture<Lease.Loss> lost = lease.lost().toCompletableFuture();

        rejecting = true;
        link.lost(lease.leaseId(), "broken");
        assertThat(lost).isNotDone();
        runAll(couriers);

        assertThat(lost).isCompletedWithValue(Lease.Loss.BROKEN);
    }

    @Test
    void grant_leftByTheExecutorForATtl_isReleased_andBeginsNoWorkLater() {
        CompletableFuture<String> stage =
                withLock(OPTIONS.withTtl(Duration.ofSeconds(25)).heldAtLeast(Duration.ofMinutes(5)));
        grant();
        runAll(couriers);

        renewFor(24_900);
        time.passMillis(100);

        confirmPlainRelease();
        deliver();
        assertThat(code(stage)).isEqualTo("unavailable");
        assertThat(failure(stage)).hasMessageContaining("jobs: the executor did not take the grant");
        assertThat(workedUnder).isEmpty();
    }

    @Test
    void lease_thatTheCallerHas_outlastsAStalledExecutor_andLeavesNoTimer() {
        int idle = time.pending();
        AsyncLease lease = acquired();

        renewForMoreThanATtl();
        assertThat(lease.isHeld()).isTrue();
        CompletableFuture<Void> released = lease.release().toCompletableFuture();
        released.cancel(false);
        confirmPlainRelease();
        AsyncLease brief = acquired();
        var _ = brief.release();
        confirmPlainRelease();

        time.passMillis(15_000);
        assertThat(time.pending()).isEqualTo(idle);
    }

    @Test
    void leases_ofASet_renewDowngradeAndAreReleasedTogether() {
        CompletableFuture<AsyncLeaseSet> stage =
                locks.acquireAll(List.of("b", "a"), OPTIONS).toCompletableFuture();
        grant();
        link.grant(link.take("lock.acquire"), 8);
        deliver();
        AsyncLeaseSet set = stage.join();
        assertThat(set.leases()).extracting(AsyncLease::lock).containsExactly("a", "b");

        time.passMillis(5_000);
        CompletableFuture<Void> renewed = set.get("b").renew().toCompletableFuture();
        link.renew(link.take("lock.renew"), 8, 30_000);
        CompletableFuture<Void> downgraded = set.get("a").downgrade().toCompletableFuture();
        link.answer(link.take("lock.downgrade"), JsonObject.of("token", 7, "ttl", 30_000));
        assertThat(set.get("b").remaining()).isGreaterThan(set.get("a").remaining());
        CompletableFuture<Void> released = set.release().toCompletableFuture();
        confirmPlainRelease();
        confirmPlainRelease();
        deliver();

        assertThat(List.of(renewed, downgraded, released))
                .allSatisfy(done -> assertThat(done).isCompleted());
        assertThat(set.isHeld()).isFalse();
    }

    @Test
    void close_underWorkThatOutlastsIt_releasesNothing_andTheWorkFailsWithLost() {
        CompletableFuture<String> stage = withLock(OPTIONS.withTtl(Duration.ofMinutes(1)));
        grant();
        deliver();

        Future<Void> closed = holder.close();
        time.passMillis(13_000);
        assertThat(closed.succeeded()).isTrue();
        assertThat(link.count("lock.release")).isZero();
        assertThat(workedUnder.get(0).isHeld()).isFalse();
        work.complete("done");
        CompletableFuture<AsyncLease> late = locks.acquire("jobs", OPTIONS).toCompletableFuture();
        deliver();

        assertThat(code(stage)).isEqualTo("lost");
        assertThat(code(late)).isEqualTo("unavailable");
    }

    @Test
    void acquire_endingWithVerticle_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> locks.acquire("jobs", OPTIONS.endingWithVerticle()))
                .withMessageStartingWith("endsWithVerticle: true (expected: false");
        assertThat(link.isQuiet()).isTrue();
    }

    private CompletableFuture<String> withLock(LockOptions options) {
        return locks.withLock("jobs", options, lease -> {
                    workedUnder.add(lease);
                    return work;
                })
                .toCompletableFuture();
    }

    private AsyncLease acquired() {
        CompletableFuture<AsyncLease> stage = locks.acquire("jobs", OPTIONS).toCompletableFuture();
        grant();
        deliver();
        assertThat(stage).isCompleted();
        return stage.join();
    }

    private void grant() {
        link.grant(link.take("lock.acquire"), 7);
    }

    private void renewForMoreThanATtl() {
        renewFor(45_000);
    }

    /** Lets time pass, in which the holder must send nothing but renewals. */
    private void renewFor(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            time.passMillis(100);
            if (!link.isQuiet()) {
                link.renew(link.take("lock.renew"), 7, 30_000);
            }
        }
    }

    private void confirmPlainRelease() {
        Asked release = link.take("lock.release");
        assertThat(release.args().fieldNames()).doesNotContain("after");
        link.answer(release, JsonObject.of("released", true));
    }

    private void deliver() {
        time.settle();
        runAll(couriers);
        runAll(executor);
    }

    private static void runAll(Queue<Runnable> tasks) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private static Throwable failure(CompletableFuture<?> stage) {
        assertThat(stage).isCompletedExceptionally();
        return Objects.requireNonNull(stage.handle((result, failure) -> failure).join());
    }

    private static String code(CompletableFuture<?> stage) {
        return ((LockException) failure(stage)).code();
    }
}
