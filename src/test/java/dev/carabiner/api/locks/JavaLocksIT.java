package dev.carabiner.api.locks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.Carabiner;
import dev.carabiner.Election;
import dev.carabiner.Leader;
import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.ReadWriteLock;
import dev.carabiner.Semaphore;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the Java API of locks, on three real members with Raft. */
@ExtendWith(SharedMembers.class)
@Tag("core")
final class JavaLocksIT {
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(30));

    private static ThreeMembers cluster;

    @BeforeAll
    static void start(ThreeMembers shared) {
        cluster = shared;
    }

    private static Locks locks(int member) {
        return cluster.member(member).locks();
    }

    @CanIgnoreReturnValue
    private static <T> T got(Future<T> future) throws Exception {
        return future.await(60, TimeUnit.SECONDS);
    }

    /**
     * Asks again while the answer is {@code unavailable}, as when a member is paused for
     * two seconds.
     */
    @CanIgnoreReturnValue
    private static <T> T answered(Supplier<Future<T>> asking) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try {
                return got(asking.get());
            } catch (LockException refused) {
                if (!refused.code().equals("unavailable") || System.nanoTime() - deadline > 0) {
                    throw refused;
                }
            }
        }
    }

    private static LockException refusal(Supplier<Future<Lease>> asking) throws Exception {
        try {
            throw new AssertionError("granted: " + answered(asking));
        } catch (LockException refused) {
            return refused;
        }
    }

    private static JsonObject document(String lock) throws Exception {
        return TestClient.bus(cluster.member(0)).ask("lock.get", new JsonObject().put("lock", lock));
    }

    @Test
    void lease_isHeldAcrossMembersAndTokensRise() throws Exception {
        Lease first = got(locks(0).acquire("shared-out", WAITING));
        assertThat(refusal(() -> locks(1).acquire("shared-out")).code()).isEqualTo("held");
        assertThat(refusal(() -> locks(2).acquire("shared-out", WAITING.waitingFor(Duration.ofMillis(200))))
                        .code())
                .isEqualTo("timeout");
        answered(first::renew);
        Future<Lease> next = locks(1).acquire("shared-out", WAITING.heldBy("next"));
        got(first.release());
        Lease second = got(next);

        assertThat(second.token()).isGreaterThan(first.token());
        assertThat(first.isHeld()).isFalse();
        assertThat(second.isHeld()).isTrue();
        JsonObject holder = document("shared-out").getJsonArray("holders").getJsonObject(0);
        assertThat(holder.getString("holder")).isEqualTo("next");
        got(first.release()); // Releasing again is harmless, to the next holder too.
        assertThat(second.isHeld()).isTrue();
        got(second.release());
        assertThat(document("shared-out").getString("state")).isEqualTo("free");
    }

    @Test
    @Tag("slow")
    void lease_ofAShortTimeToLive_isRenewedForLong() throws Exception {
        // The lease is renewed after 2 s, and retried until 4 s later, so it survives a pause of
        // nearly 4 s.
        Lease lease = got(locks(0).acquire("short", WAITING.withTtl(Duration.ofSeconds(6))));
        assertThat(refusal(() -> locks(1).acquire("short", WAITING.waitingFor(Duration.ofSeconds(8)))))
                .hasMessageContaining("not granted in time");

        assertThat(lease.isHeld()).isTrue();
        assertThat(lease.lost().isComplete()).isFalse();
        got(lease.release());
    }

    @Test
    void lease_thatIsNotRenewed_isLostBeforeTheNextIsGranted() throws Exception {
        Lease lease = got(locks(0).acquire(
                        "expiring", WAITING.withTtl(Duration.ofMillis(1_500)).withoutRenewal()));
        // Check at the moment when the next holder learns of its grant: on a busy machine messages
        // are late, but no clock is slower.
        Future<Boolean> heldThen = locks(1).acquire("expiring", WAITING).map(next -> lease.isHeld());

        assertThat(got(heldThen)).isFalse();
        assertThat(got(lease.lost())).isEqualTo(Lease.Loss.EXPIRED);
    }

    @Test
    void lease_brokenThroughAnotherMember_isLostAtOnce() throws Exception {
        Lease lease = got(locks(1).acquire("broken", WAITING.withTtl(Duration.ofMinutes(10))));
        Future<Lease.Loss> lost = lease.lost();
        assertThat(lease.lost()).isSameAs(lost);
        TestClient.bus(cluster.member(2))
                .ask("lock.break", new JsonObject().put("lock", "broken").put("reason", "test"));

        assertThat(lost.await(60, TimeUnit.SECONDS)).isEqualTo(Lease.Loss.BROKEN);
        assertThat(lease.isHeld()).isFalse();
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void withLock_byAllMembers_neverOverlapsAndCompletesOnTheCallersContext() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Queue<Boolean> onCaller = new ConcurrentLinkedQueue<>();
        List<Future<Void>> working = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Vertx vertx = cluster.member(i % 3).vertx();
            Locks locks = locks(i % 3);
            Promise<Void> done = Promise.promise();
            vertx.getOrCreateContext().runOnContext(now -> {
                Context caller = Vertx.currentContext();
                locks.withLock("worked", WAITING, lease -> {
                            onCaller.add(Vertx.currentContext() == caller);
                            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                            return vertx.timer(3).<Void>mapEmpty().onComplete(ended -> inside.decrementAndGet());
                        })
                        .onComplete(ended -> onCaller.add(Vertx.currentContext() == caller))
                        .onComplete(done);
            });
            working.add(done.future());
        }
        got(Future.all(working));

        assertThat(most).hasValue(1);
        assertThat(onCaller).hasSize(120).containsOnly(true);
    }

    @Test
    void semaphoreAndReadWrite_letInAsManyAsTheySay() throws Exception {
        Semaphore seats = locks(0).semaphore("seats", 3);
        Lease two = got(seats.acquire(2, WAITING));
        Lease one = got(locks(1).semaphore("seats", 3).acquire(1, WAITING));
        assertThat(refusal(() -> seats.acquire(1, LockOptions.defaults())).code())
                .isEqualTo("held");
        got(two.release());
        String worked = got(seats.withPermits(2, WAITING, lease -> Future.succeededFuture("in")));
        assertThat(worked).isEqualTo("in");
        got(one.release());

        ReadWriteLock file = locks(0).readWrite("file");
        Lease reader = got(file.read(WAITING));
        Lease other = got(locks(2).readWrite("file").read(WAITING));
        assertThat(refusal(() -> file.write(LockOptions.defaults())).code()).isEqualTo("held");
        Future<Lease> writer = file.write(WAITING);
        got(reader.release());
        got(other.release());
        got(got(writer).release());
        String read = got(file.withRead(WAITING, lease -> Future.succeededFuture("read")));
        String written = got(file.withWrite(WAITING, lease -> Future.succeededFuture("written")));
        assertThat(List.of(read, written)).containsExactly("read", "written");
    }

    @Test
    void election_isWonInOrderAndObservedElsewhere() throws Exception {
        Queue<Optional<Leader>> told = new ConcurrentLinkedQueue<>();
        Election.Observation observation = cluster.member(2).election("chief").observe(told::add);
        TestCluster.awaitUntil("nobody", () -> told.size() == 1);
        Leadership first = got(cluster.member(0).election("chief").campaign("one"));
        Future<Leadership> next = cluster.member(1).election("chief").campaign("two");
        TestCluster.awaitUntil("the first", () -> told.contains(Optional.of(new Leader("one", first.term()))));
        assertThat(answered(() -> cluster.member(1).election("chief").leader()))
                .contains(new Leader("one", first.term()));
        got(first.resign());
        Leadership second = got(next);
        TestCluster.awaitUntil("the second", () -> told.contains(Optional.of(new Leader("two", second.term()))));

        assertThat(second.term()).isGreaterThan(first.term());
        Future<Leadership> withdrawn = cluster.member(0).election("chief").campaign("other");
        assertThat(withdrawn.isComplete()).isFalse();
        observation.close();
        got(second.resign());
        got(got(withdrawn).resign());
    }

    @Test
    void observer_ofAVerticle_endsWithIt() throws Exception {
        Carabiner member = cluster.member(2);
        Queue<Optional<Leader>> told = new ConcurrentLinkedQueue<>();
        Queue<Optional<Leader>> others = new ConcurrentLinkedQueue<>();
        String deployment = got(member.vertx().deployVerticle(new VerticleBase() {
            @Override
            public Future<?> start() {
                assertThat(member.election("watched").observe(told::add)).isNotNull();
                return Future.succeededFuture();
            }
        }));
        Election.Observation observation = member.election("watched").observe(others::add);
        TestCluster.awaitUntil("nobody", () -> told.size() == 1 && others.size() == 1);
        got(member.vertx().undeploy(deployment));
        Leadership leadership = got(member.election("watched").campaign("one"));
        TestCluster.awaitUntil("the other one hears", () -> others.size() == 2);
        got(leadership.resign());
        TestCluster.awaitUntil("the other one hears again", () -> others.size() == 3);

        assertThat(told).hasSize(1);
        observation.close();
    }

    @Test
    void close_ofAMember_releasesWhatItsLocksHold() throws Exception {
        Carabiner another = cluster.startAnother();
        Lease lease = got(another.locks().acquire("left-behind", WAITING.withTtl(Duration.ofMinutes(10))));
        Future<Lease> next = locks(0).acquire("left-behind", WAITING.waitingFor(Duration.ofMinutes(1)));
        cluster.stop(another);

        Lease taken = got(next);
        assertThat(taken.token()).isGreaterThan(lease.token());
        got(taken.release());
    }
}
