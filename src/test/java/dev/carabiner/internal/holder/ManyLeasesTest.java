package dev.carabiner.internal.holder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.lock.shareddata.SharedDataLocks;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests holders with many leases at {@code m2}, which takes 1,000 acquires, while {@code m1} owns the shard. */
final class ManyLeasesTest {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingFor(Duration.ofMinutes(1));

    private final LockTestCluster cluster = LockTestCluster.served("m2");
    private final TestHolder holder = new TestHolder(cluster.time, cluster.time::nanoTime);
    private final List<String> requests = new ArrayList<>();
    private final HolderLocks locks = new HolderLocks(holder, link(), "");

    private CoordinatorLink link() {
        CoordinatorLink.Observer counting = new CoordinatorLink.Observer() {
            @Override
            public <T> Future<T> observe(RequestId request, String op, Supplier<Future<T>> work) {
                requests.add(op);
                return work.get();
            }
        };
        Duration hour = Duration.ofHours(1);
        CoordinatorLink link = new CoordinatorLink(
                Principal.ANYBODY,
                new LockBounds(hour, Duration.ofMillis(100), hour, hour),
                () -> "",
                Optional.of(counting));
        link.joined(cluster.member("m2"), cluster.ringOf("m2"));
        return link;
    }

    private List<Future<Lease>> ask(int count, LockOptions options) {
        return IntStream.range(0, count)
                .mapToObj(i -> locks.acquire("l" + i, options))
                .toList();
    }

    private List<Lease> hold(int count, LockOptions options) {
        List<Lease> leases = cluster.now(Future.all(ask(count, options))).list();
        requests.clear();
        cluster.sent.clear();
        return leases;
    }

    private List<LockCommand> commands() {
        return cluster.sent.stream()
                .flatMap(message ->
                        message instanceof MemberMessage.Commands ask ? ask.items().stream() : Stream.empty())
                .map(MemberMessage.Commands.ShardCommand::command)
                .toList();
    }

    @Test
    void renewals_thatAreDueTogether_takeOneRequestAndOneCommand() {
        List<Lease> leases = hold(600, OPTIONS);

        cluster.time.passMillis(11_000);

        assertThat(leases).allMatch(Lease::isHeld);
        assertThat(requests).hasSize(3).containsOnly("lock.renewAll");
        assertThat(commands()).hasSize(3);
    }

    @Test
    void renewals_ofShortLeases_goAlone() {
        List<Lease> leases = hold(10, LockOptions.defaults().withTtl(Duration.ofSeconds(1)));

        cluster.time.passMillis(3_000);

        assertThat(leases).allMatch(Lease::isHeld);
        assertThat(requests).containsOnly("lock.renew");
    }

    @Test
    void renewAll_givesEachLeaseItsOwnOutcome() {
        List<Lease> leases = hold(3, OPTIONS);
        List<LeaseKey> keys = leases.stream()
                .map(lease -> new LeaseKey(new LockName(lease.lock()), new LeaseId(lease.leaseId())))
                .toList();
        cluster.call("m2", from -> new LockCommand.Release(from, keys.get(0), Optional.empty(), Principal.ANYBODY));
        cluster.call(
                "m2",
                from -> new LockCommand.Renew(
                        from, keys.get(1), Optional.empty(), OptionalLong.of(8_000), Principal.ANYBODY));

        cluster.time.passMillis(3_400);

        assertThat(leases).extracting(lease -> lease.remaining().toSeconds()).containsExactly(0L, 7L, 9L);
        assertThat(leases.get(0).lost().result()).isEqualTo(Lease.Loss.GONE);
    }

    @Test
    void acquires_beyondCapacity_areRetriedWithoutAStorm() {
        cluster.lose((to, message) -> true);
        List<Future<Lease>> leases = ask(3_000, OPTIONS);
        Future<Lease> brief = locks.acquire("brief", OPTIONS.waitingFor(Duration.ofSeconds(2)));

        cluster.time.passMillis(5_500);
        assertThat(requests).hasSizeBetween(1_001, 2_000);
        assertThat(((LockException) brief.cause()).code()).isEqualTo("too_many");

        cluster.loseNothing();
        cluster.time.passMillis(3_000);
        assertThat(leases).allMatch(Future::succeeded);
    }

    @Test
    void getLock_beyondCapacity_isRetried() {
        SharedDataLocks shared = new SharedDataLocks(holder, link(), "m2");
        List<Future<Lock>> all = IntStream.range(0, 1_200)
                .mapToObj(i -> shared.acquire(
                        new LockName("l" + i), 60_000, Promise.<Void>promise().future()))
                .toList();

        cluster.time.passMillis(2_000);

        assertThat(all).allMatch(Future::succeeded);
        // Two iterations send 1,024, of which the member takes 1,000. The rest waits behind the refused ones.
        assertThat(requests).hasSize(1_224);
    }

    @Test
    void cancel_beforeTheTurnOfAnAcquire_sendsNothing() {
        var _ = ask(600, OPTIONS);
        LockRequest last = locks.request("last", OPTIONS);

        cluster.now(last.cancel());

        assertThat(last.granted().failed()).isTrue();
        assertThat(requests).hasSize(600);
    }

    @Test
    void register_afterManyLeasesHaveEnded_isSmallAgain() {
        List<Lease> leases = hold(1_000, OPTIONS);
        cluster.ring(2, List.of("m2"), List.of("m1")); // The claim writes them all.
        cluster.time.passMillis(1_000);

        cluster.now(Future.all(leases.stream().map(Lease::release).toList()));

        assertThat(registerBytes()).isLessThan(3_000);
    }

    @Test
    void release_ofOneAmongManyReaders_writesOnlyThat() {
        for (int i = 0; i < 500; i++) {
            var _ = cluster.member("m2").coordinator().acquire(LockTestCluster.shared("r" + i), 0, "connection");
        }
        cluster.time.passMillis(100);
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(1_000);
        int before = registerBytes();

        cluster.now(cluster.release("m2", "r250"));

        assertThat(registerBytes() - before).isBetween(1, 50);
        assertThat(cluster.holders()).hasSize(499).doesNotContain("r250");
    }

    private int registerBytes() {
        return Objects.requireNonNull(cluster.now(cluster.register.read())).length();
    }
}
