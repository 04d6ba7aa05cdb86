package dev.carabiner.internal.holder.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.ScriptedLink;
import dev.carabiner.internal.holder.ScriptedLink.Asked;
import dev.carabiner.internal.holder.TestVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that several locks are taken in one order, and all or none. */
final class LeaseSetTest {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(3)).waitingFor(Duration.ofSeconds(20));

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("tester");
    private long lastToken;

    @CanIgnoreReturnValue
    private Asked take(String op, String lock) {
        Asked asked = link.take(op);
        assertThat(asked.args().getString("lock")).isEqualTo(lock);
        return asked;
    }

    @CanIgnoreReturnValue
    private Asked grant(String lock) {
        Asked asked = take("lock.acquire", lock);
        link.grant(asked, ++lastToken);
        return asked;
    }

    private void confirmPlainly(String op, String lock) {
        Asked asked = take(op, lock);
        assertThat(asked.args().fieldNames()).doesNotContain("after");
        link.answer(asked, new JsonObject());
    }

    private static String code(Future<?> failed) {
        return ((LockException) failed.cause()).code();
    }

    @Test
    void acquireAll_takesTheLocksOneByOneInTheOrderOfTheirUtf8Bytes() {
        Future<LeaseSet> set = locks.acquireAll(List.of("\uD83D\uDE00", "b", "\uFF5E", "B"), OPTIONS);

        List.of("B", "b", "\uFF5E", "\uD83D\uDE00").forEach(this::grant);

        assertThat(set.result().leases()).extracting(Lease::token).containsExactly(1L, 2L, 3L, 4L);
        assertThat(set.result().get("b").token()).isEqualTo(2);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> set.result().get("c"))
                .withMessageContaining("name: c");
    }

    @Test
    void acquireAll_withBadNames_asksForNothing() {
        List<String> many = IntStream.range(0, 101).mapToObj(n -> "n" + n).toList();

        List<Future<LeaseSet>> refused = List.of(
                locks.acquireAll(List.of(), OPTIONS),
                locks.acquireAll(many, OPTIONS),
                locks.acquireAll(List.of("a", "b", "a"), OPTIONS),
                locks.acquireAll(List.of("a", ""), OPTIONS),
                locks.acquireAll(Arrays.asList("a", null), OPTIONS));

        assertThat(link.isQuiet()).isTrue();
        assertThat(refused).map(LeaseSetTest::code).containsOnly("bad_request");
        assertThat(refused.subList(0, 3))
                .map(failed -> failed.cause().getMessage())
                .containsExactly(
                        "names: 0 names (expected: 1 to 100)",
                        "names: 101 names (expected: 1 to 100)",
                        "names: \"a\" twice (expected: each name once)");
    }

    @Test
    void acquireAll_hasOneWait_andRenewsMeanwhileEvenWithoutRenewal() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b", "c"), OPTIONS.withoutRenewal());
        grant("a");
        Asked second = take("lock.acquire", "b");
        time.passMillis(1_000);
        link.renew(take("lock.renew", "a"), 1, 3_000);
        link.grant(second, 2, 1_000);

        assertThat(grant("c").args().getLong("wait")).isEqualTo(19_000);

        time.passMillis(3_000);
        assertThat(link.isQuiet()).isTrue();
        assertThat(set.result().lost().result()).isEqualTo(Lease.Loss.EXPIRED);
    }

    @Test
    void acquireAll_whenOneIsNotGrantedInTime_givesBackTheOthersBeforeItFails() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b"), OPTIONS.heldAtLeast(Duration.ofMinutes(1)));
        grant("a");
        Asked waiting = take("lock.acquire", "b");
        for (int second = 0; second < 20; second++) {
            time.passMillis(1_000);
            link.renew(take("lock.renew", "a"), 1, 3_000);
        }
        link.fail(waiting, ErrorCode.TIMEOUT);
        link.fail(take("lock.acquire", "b"), ErrorCode.HELD);

        assertThat(set.isComplete()).isFalse();
        confirmPlainly("lock.release", "a");
        assertThat(code(set)).isEqualTo("timeout");
        assertThat(set.cause()).hasMessageStartingWith("b: ");
    }

    @Test
    void acquireAll_withAWaitShorterThanARoundTrip_getsLocksThatAreFree() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b"), OPTIONS.waitingFor(Duration.ofMillis(2)));
        Asked first = take("lock.acquire", "a");
        time.passMillis(5);
        link.fail(first, ErrorCode.TIMEOUT);

        assertThat(List.of(grant("a"), grant("b")))
                .allMatch(asked -> asked.args().getLong("wait") == 0);
        assertThat(set.result().isHeld()).isTrue();
    }

    @Test
    void acquireAll_whenAnEarlierLeaseIsLost_withdrawsTheWaitAndGivesBackTheRest() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b", "c"), OPTIONS);
        grant("a");
        Asked second = grant("b");
        take("lock.acquire", "c");

        link.lost(second.leaseId(), "broken");

        confirmPlainly("lock.cancel", "c");
        confirmPlainly("lock.release", "a");
        assertThat(code(set)).isEqualTo("lost");
        assertThat(link.isQuiet()).isTrue();
    }

    @Test
    void acquireAll_whenOneIsNotAnswered_givesBackTheOthersWithoutWaitingForItsCancel() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b"), LockOptions.defaults());
        grant("a");
        Asked unanswered = take("lock.acquire", "b");
        time.passMillis(2_000);

        link.fail(unanswered, ErrorCode.UNAVAILABLE);

        take("lock.cancel", "b");
        confirmPlainly("lock.release", "a");
        time.passMillis(2_000);
        assertThat(code(set)).isEqualTo("unavailable");
    }

    @Test
    void acquireAll_whoseVerticleEndsInTheMiddle_leavesNothing() {
        TestVerticle verticle = new TestVerticle("Billing");
        Future<LeaseSet> set = time.as(
                verticle, () -> locks.acquireAll(List.of("a", "b"), OPTIONS.heldAtLeast(Duration.ofMinutes(1))));
        grant("a");
        take("lock.acquire", "b");

        var _ = verticle.stopped();

        confirmPlainly("lock.cancel", "b");
        confirmPlainly("lock.release", "a");
        assertThat(code(set)).isEqualTo("unavailable");
    }

    @Test
    void acquireAll_whoseCallerHasNoThreadsAnyMore_releasesAll() {
        time.endThreads();
        var _ = locks.acquireAll(List.of("a", "b"), OPTIONS.heldAtLeast(Duration.ofMinutes(1)));

        grant("a");
        grant("b");

        confirmPlainly("lock.release", "a");
        confirmPlainly("lock.release", "b");
    }

    @Test
    void withLocks_whenOneIsLostUnderTheWork_keepsTheOtherUntilTheWorkEnds() {
        Promise<String> work = Promise.promise();
        Promise<Lease.Loss> told = Promise.promise();
        Future<String> done = locks.withLocks(List.of("a", "b"), OPTIONS, set -> {
            set.lost().onComplete(told);
            return work.future();
        });
        grant("a");

        link.lost(grant("b").leaseId(), "broken");

        assertThat(told.future().result()).isEqualTo(Lease.Loss.BROKEN);
        assertThat(link.isQuiet()).isTrue();
        work.complete("done");
        confirmPlainly("lock.release", "a");
        assertThat(code(done)).isEqualTo("lost");
    }

    @Test
    void close_ofASetThatHasLostItsFirstLease_releasesTheOtherAndThrowsOnce() {
        Future<LeaseSet> acquiring = locks.acquireAll(List.of("a", "b"), OPTIONS);
        Asked first = grant("a");
        grant("b");
        link.tell("lock.lost", JsonObject.of("lock", "a", "leaseId", first.leaseId(), "token", 1, "reason", "broken"));

        assertThatThrownBy(acquiring.result()::close).hasMessageContaining("was lost");

        confirmPlainly("lock.release", "b");
        acquiring.result().close();
    }

    @Test
    void close_whileWorkRunsUnderSeveralLocks_waitsForIt() {
        Promise<String> work = Promise.promise();
        Future<String> done = locks.withLocks(List.of("a", "b"), OPTIONS, set -> work.future());
        grant("a");
        grant("b");

        Future<Void> closed = locks.close();

        assertThat(link.isQuiet()).isTrue();
        work.complete("done");
        confirmPlainly("lock.release", "a");
        confirmPlainly("lock.release", "b");
        assertThat(done.result()).isEqualTo("done");
        assertThat(closed.succeeded()).isTrue();
    }

    @Test
    void close_whileWorkRunsThatBeganInABurst_keepsItsLease() {
        Promise<LeaseSet> working = Promise.promise();
        time.run(() -> {
            for (int i = 0; i < 600; i++) {
                var _ = locks.request("", OPTIONS); // Takes a turn, and is refused.
            }
            var _ = locks.withLocks(List.of("a"), OPTIONS, set -> {
                working.complete(set);
                return Promise.promise().future();
            });
        });
        time.passMillis(10);
        grant("a");

        Future<Void> closed = locks.close();

        assertThat(working.future().result().isHeld()).isTrue();
        assertThat(link.isQuiet()).isTrue();
        assertThat(closed.isComplete()).isFalse();
    }

    @Test
    void minimumHold_ofASet_countsFromItsLastGrant() {
        Future<LeaseSet> set = locks.acquireAll(List.of("a", "b"), OPTIONS.heldAtLeast(Duration.ofSeconds(30)));
        grant("a");
        time.passMillis(900);
        grant("b");

        var _ = set.result().release();

        assertThat(take("lock.release", "a").args().getLong("after")).isEqualTo(30_000);
    }
}
