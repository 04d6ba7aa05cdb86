package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests bursts of acquires at {@code m2}, whose window has 4 + 1 places, while {@code m1} owns the shard. */
final class BacklogTest {
    private static final LeaseArgs LAST = new LeaseArgs(LockTestCluster.LOCK, new LeaseId("last"), Optional.empty());

    private final LockTestCluster cluster = cluster();
    private final LockMember member = cluster.member("m2");
    private final SessionLeases crowd = session();

    private static LockTestCluster cluster() {
        LockTestCluster cluster = LockTestCluster.of("m1");
        cluster.add("m2", TestLimits.withWindow(LockLimits.DEFAULT, 4), Duration.ZERO);
        cluster.ring(1, List.of("m1"), List.of("m2"));
        cluster.time.passMillis(1_000);
        cluster.delay(Duration.ofMillis(10));
        return cluster;
    }

    private SessionLeases session() {
        return new SessionLeases(member, new LockOperations(member, cluster.ringOf("m2")), loss -> {});
    }

    @CanIgnoreReturnValue
    private List<Future<Grant>> burst(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new LeaseKey(new LockName("order/" + i), new LeaseId("a")))
                .map(key -> crowd.acquire(
                        new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", ""), 60_000, false))
                .toList();
    }

    private long sent(Class<? extends LockCommand> kind) {
        return cluster.sent.stream()
                .flatMap(message ->
                        message instanceof MemberMessage.Commands ask ? ask.items().stream() : Stream.empty())
                .filter(item -> kind.isInstance(item.command()))
                .count();
    }

    @Test
    void burst_isSentOnce_andHoldsUpNoOtherConnection() {
        List<Future<Grant>> grants = burst(400);
        assertThat(member.stats().backlog()).isEqualTo(395);

        SessionLeases other = session(); // With two acquires, it is too busy for the spare place.
        var _ = other.acquire(LockTestCluster.request("bystander"), 0, false);
        LeaseKey free = new LeaseKey(new LockName("free"), new LeaseId("a"));
        cluster.now(other.acquire(new LeaseRequest(free, LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", ""), 0, false));
        assertThat(member.stats().saturated()).isFalse();

        cluster.time.passMillis(5_000);
        assertThat(grants).allMatch(Future::succeeded);
        assertThat(sent(LockCommand.Acquire.class)).isEqualTo(402);
        assertThat(member.stats().saturated()).isTrue();
        cluster.time.passMillis(10_000);
        assertThat(member.stats().saturated()).isFalse();
    }

    @Test
    void acquire_ofAQuietConnection_waitsForNoTurn() {
        burst(400);
        cluster.time.passMillis(50);
        int before = member.stats().backlog();

        var _ = crowd.acquire(LockTestCluster.request("busy"), 60_000, false);
        LeaseKey key = new LeaseKey(new LockName("free"), new LeaseId("quiet"));
        Future<Grant> quiet =
                session().acquire(new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", ""), 0, false);

        assertThat(member.stats().backlog()).isEqualTo(before + 1);
        cluster.time.passMillis(25);
        assertThat(quiet.succeeded()).isTrue();
    }

    @Test
    void acquire_ofAQuietConnection_getsTheNextSparePlace() {
        for (int i = 0; i < 50; i++) {
            SessionLeases busy = session();
            for (int j = 0; j < 5; j++) {
                LeaseKey key = new LeaseKey(new LockName(i + "/" + j), new LeaseId("a"));
                var _ = busy.acquire(
                        new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", ""), 60_000, false);
            }
        }
        Future<Grant> quiet = session().acquire(LockTestCluster.request("quiet"), 60_000, false);

        cluster.time.passMillis(50);

        assertThat(quiet.succeeded()).isTrue();
    }

    @Test
    void window_whileAnswersAreSlow_shrinks_andGrowsAgain() {
        cluster.delay(Duration.ofMillis(150));
        List<Future<Grant>> grants = burst(400);

        cluster.time.passMillis(2_000);
        assertThat(grants)
                .filteredOn(grant -> !grant.isComplete())
                .hasSize(member.stats().backlog() + 1);

        cluster.delay(Duration.ofMillis(10));
        cluster.time.passMillis(1_000);
        assertThat(grants)
                .filteredOn(grant -> !grant.isComplete())
                .hasSize(member.stats().backlog() + 4);
    }

    @Test
    void acquires_ofOneLock_keepTheirOrderAcrossConnections() {
        burst(100);
        cluster.time.passMillis(50); // The spare place is free again.
        Future<Grant> first = crowd.acquire(LockTestCluster.request("first"), 60_000, false);
        Future<Grant> second = session().acquire(LockTestCluster.request("second"), 60_000, false);

        cluster.time.passMillis(2_000);

        assertThat(first.succeeded()).isTrue();
        assertThat(second.isComplete()).isFalse();
    }

    @Test
    void waits_thatTheOwnerHasQueued_takeNoPlaceInTheWindow() {
        for (int i = 0; i < 40; i++) {
            var _ = crowd.acquire(LockTestCluster.request("w" + i), 60_000, false);
        }
        cluster.time.passMillis(1_000);

        assertThat(cluster.member("m1").stats().queued()).isEqualTo(39);
    }

    @Test
    void repeat_ofALiveLease_passesAFullBacklog() {
        Grant held = cluster.now(crowd.acquire(LockTestCluster.request("a"), 0, false));
        burst(1_000);

        assertThat(cluster.now(crowd.acquire(LockTestCluster.request("a"), 0, false))
                        .token())
                .isEqualTo(held.token());
    }

    @Test
    void cancel_removesTheAcquire_andStillReachesTheOwner() {
        burst(100);
        Future<Grant> last = crowd.acquire(LockTestCluster.request("last"), 60_000, false);

        assertThat(cluster.now(crowd.cancel(LAST, Principal.ANYBODY)).cancelled())
                .isTrue();

        cluster.time.passMillis(2_000);
        assertThat(LockTestCluster.code(last)).isEqualTo(ErrorCode.LOST);
        assertThat(sent(LockCommand.Acquire.class)).isEqualTo(100);
        assertThat(sent(LockCommand.Cancel.class)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"1000, 2500, true", "1000, 3700, false", "100, 2500, false"})
    void release_whoseOwnerStalls_waitsLongerInACrowd(int acquires, int stallMillis, boolean released) {
        cluster.now(crowd.acquire(LockTestCluster.request("last", 60_000), 0, false));
        burst(acquires);
        cluster.lose((to, message) -> true);

        Future<Released> release = crowd.release(new ReleaseArgs(LAST, Duration.ZERO), Principal.ANYBODY);
        cluster.time.passMillis(stallMillis);
        cluster.loseNothing();
        cluster.time.passMillis(1_000);

        assertThat(release.isComplete()).isTrue();
        assertThat(release.succeeded()).isEqualTo(released);
        assertThat(cluster.holders().isEmpty()).isEqualTo(released);
    }

    @Test
    void release_behindItsAcquire_doesNotPassIt() {
        burst(100);
        var _ = crowd.acquire(LockTestCluster.request("last"), 60_000, false);
        Future<Released> release = crowd.release(new ReleaseArgs(LAST, Duration.ZERO), Principal.ANYBODY);

        cluster.time.passMillis(2_000);

        assertThat(release.succeeded()).isTrue();
        assertThat(cluster.holders()).isEmpty();
    }

    @Test
    void release_withAStaleToken_failsNoWaitAndKeepsTheOrderOfItsLock() {
        burst(900);
        cluster.time.passMillis(50);
        Future<Grant> first = crowd.acquire(LockTestCluster.request("first", 60_000), 60_000, false);
        Future<Grant> last = crowd.acquire(LockTestCluster.request("last"), 60_000, false);
        LeaseArgs stale = new LeaseArgs(LAST.lock(), LAST.leaseId(), Optional.of(new FencingToken(1)));

        Future<Released> release = crowd.release(new ReleaseArgs(stale, Duration.ZERO), Principal.ANYBODY);
        cluster.time.passMillis(100);
        assertThat(LockTestCluster.code(release)).isEqualTo(ErrorCode.LOST);

        cluster.time.passMillis(5_000);
        assertThat(first.succeeded()).isTrue();
        assertThat(last.isComplete()).isFalse();
    }

    @Test
    void acquire_thatMissesItsTurn_isRefusedForLoadAndNeverSent() {
        burst(400);
        List<Future<Grant>> late = List.of(
                crowd.acquire(LockTestCluster.request("try"), 0, false),
                crowd.acquire(LockTestCluster.request("wait"), 100, false));

        cluster.time.passMillis(1_300);
        assertThat(late)
                .allSatisfy(
                        one -> assertThat(LockFailures.retryAfter(one.cause())).isPresent());

        cluster.time.passMillis(5_000);
        assertThat(sent(LockCommand.Acquire.class)).isEqualTo(400);
        assertThat(sent(LockCommand.Withdraw.class)).isZero();
        assertThat(member.stats().callers()).isZero();
    }

    @Test
    void try_behindASilentOwner_isUnavailable() {
        cluster.kill("m1");
        List<Future<Grant>> waits = burst(100);
        Future<Grant> late = crowd.acquire(LockTestCluster.request("try"), 0, false);

        cluster.time.passMillis(1_800);
        assertThat(LockTestCluster.code(late)).isEqualTo(ErrorCode.UNAVAILABLE);

        member.close();
        assertThat(waits).allMatch(Future::failed);
    }

    @Test
    void wait_thatEndsJustBeforeItsTurn_asksOnce() {
        burst(40);
        Future<Grant> free = crowd.acquire(LockTestCluster.request("a"), 1, false);
        Future<Grant> taken = crowd.acquire(LockTestCluster.request("b"), 1, false);

        cluster.time.passMillis(1_000);

        assertThat(free.succeeded()).isTrue();
        assertThat(LockTestCluster.code(taken)).isEqualTo(ErrorCode.TIMEOUT);
    }

    @Test
    void cancel_thatNoOwnerConfirms_leavesTheOutcomeOfTheAcquireUnknown() {
        cluster.kill("m1");
        burst(5);
        Future<Grant> last = crowd.acquire(LockTestCluster.request("last"), 60_000, false);
        var _ = crowd.cancel(LAST, Principal.ANYBODY);

        cluster.time.passMillis(2_000);

        assertThat(LockTestCluster.code(last)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    private List<Future<Released>> releases(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> crowd.release(new ReleaseArgs(LAST, Duration.ZERO), Principal.ANYBODY))
                .toList();
    }

    @Test
    void releases_inAFlood_keepTheirPlacesWhileTheOwnerWorks() {
        List<Future<Released>> releases = releases(3_000);

        cluster.time.passMillis(3_000);
        assertThat(releases.subList(0, 1_000)).extracting(LockTestCluster::code).containsOnly(ErrorCode.LOST);

        cluster.kill("m1");
        cluster.time.passMillis(2_100);
        assertThat(LockTestCluster.code(releases.get(2_999))).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void releases_besideAFloodOfAcquires_keepTheirPlacesWhileTheOwnerWorks() {
        cluster.delay(Duration.ofMillis(80));
        burst(900);
        List<Future<Released>> releases = releases(300);

        cluster.time.passMillis(9_000);

        assertThat(releases).extracting(LockTestCluster::code).containsOnly(ErrorCode.LOST);
    }

    @Test
    void releases_justBeforeAFloodThatStallsTheOwner_getMoreTimeToo() {
        cluster.delay(Duration.ofMillis(1_100));
        List<Future<Released>> releases = releases(9); // The last one finds the window full.
        cluster.time.passMillis(300);
        burst(900);

        cluster.time.passMillis(9_000);

        assertThat(releases).extracting(LockTestCluster::code).containsOnly(ErrorCode.LOST);
    }

    @Test
    void burst_overSeveralShards_givesEachItsShareOfTheWindow() {
        LockTestCluster sharded = new LockTestCluster();
        sharded.shards = 4;
        List.of("m1", "m2")
                .forEach(id -> sharded.add(id, TestLimits.withWindow(LockLimits.DEFAULT, 16), Duration.ZERO));
        sharded.ring(1, List.of("m1"), List.of("m2"));
        sharded.time.passMillis(1_000);
        sharded.delay(Duration.ofMillis(10));
        LockMember sender = sharded.member("m2");
        int[] grantsByShard = new int[sharded.shards];

        for (int i = 0; i < 900; i++) {
            LeaseKey key = new LeaseKey(new LockName("order/" + i), new LeaseId("a"));
            LeaseRequest request = new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", "");
            sender.coordinator()
                    .acquire(request, 60_000, "crowd")
                    .onSuccess(grant -> grantsByShard[sender.shardOf(key)]++);
        }
        sharded.time.passMillis(450); // About 20 round trips, each with 4 acquires for a shard.

        assertThat(IntStream.of(grantsByShard))
                .allSatisfy(grants -> assertThat(grants).isBetween(75, 100));
    }

    @Test
    void wait_thatEndsJustAfterItsTurn_getsTheFreeLock() {
        burst(5);

        assertThat(cluster.now(crowd.acquire(LockTestCluster.request("a"), 30, false)))
                .isNotNull();
    }
}
