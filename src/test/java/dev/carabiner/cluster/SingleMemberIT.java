package dev.carabiner.cluster;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests one member alone. */
@Tag("core")
class SingleMemberIT {
    private static TestCluster cluster;
    private static Vertx vertx;
    private static ClusterMember member;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(1, Map.of("locks.shards", "10"));
        vertx = cluster.node(0).vertx();
        member = cluster.node(0).member();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void compareAndSet_ofARegister_writesOnlyOverTheExpectedBytes() {
        Register register = register(0);
        Buffer first = Buffer.buffer(new byte[] {0, -1, 2, 0});
        Buffer second = Buffer.buffer("second");

        assertThat(await(register.read())).isNull();
        assertThat(await(register.compareAndSet(second, first))).isFalse();
        assertThat(await(register.read())).isNull();
        assertThat(await(register.compareAndSet(null, first))).isTrue();
        assertThat(await(register.compareAndSet(null, second))).isFalse();
        assertThat(await(register.read())).isEqualTo(first);
        assertThat(await(register.compareAndSet(second, second))).isFalse();
        assertThat(await(register.compareAndSet(Buffer.buffer(new byte[] {0, -1, 2}), second)))
                .isFalse();
        assertThat(await(register.compareAndSet(first, second))).isTrue();
        assertThat(await(register.read())).isEqualTo(second);
        assertThat(await(register.compareAndSet(second, Buffer.buffer()))).isTrue();
        assertThat(await(register.read())).isEqualTo(Buffer.buffer());
    }

    @Test
    void registers_ofDifferentKeys_holdDifferentValues() {
        Register ring = await(ClusterMember.of(vertx).openRegisters()).ring();

        assertThat(await(ring.compareAndSet(null, Buffer.buffer("ring")))).isTrue();
        for (int shard = 1; shard < 9; shard++) {
            assertThat(await(register(shard).compareAndSet(null, Buffer.buffer("shard " + shard))))
                    .isTrue();
        }
        assertThat(await(ring.read())).isEqualTo(Buffer.buffer("ring"));
        assertThat(await(register(7).read())).isEqualTo(Buffer.buffer("shard 7"));
    }

    @Test
    void register_beyondTheLast_cannotBeRead() {
        assertThatThrownBy(() -> await(register(10).read()))
                .hasRootCauseMessage("register: shard/10 (expected: ring or shard/0 to shard/9)");
    }

    @Test
    void registers_openedByAnApplication_canOnlyBeRead() {
        AsyncMap<String, Buffer> map = await(vertx.sharedData().<String, Buffer>getAsyncMap("carabiner.registers"));
        Buffer before = await(map.get("ring"));
        Buffer forged = Buffer.buffer("forged");

        for (Future<?> call : List.of(
                map.put("ring", forged),
                map.putIfAbsent("ring", forged),
                map.replace("ring", forged),
                map.replaceIfPresent("ring", Buffer.buffer("ring"), forged),
                map.remove("ring"),
                map.clear(),
                map.size())) {
            assertThatThrownBy(() -> await(call))
                    .rootCause()
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageEndingWith("(expected: get; only Carabiner writes the registers)");
        }
        assertThat(await(map.get("ring"))).isEqualTo(before);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void registers_calledOnAContext_answerOnIt() {
        Promise<Boolean> same = Promise.promise();
        Register register = register(8);
        vertx.runOnContext(start -> {
            Context context = Vertx.currentContext();
            register.read().onComplete(answer -> same.complete(Vertx.currentContext() == context));
        });

        assertThat(await(same.future())).isTrue();
    }

    /** Otherwise each commit and each renewal copies and sends a whole shard. */
    @Test
    void registers_calledOnADuplicateOfTheMeshContext_answerInPlace() {
        Register register = register(9);
        Buffer value = Buffer.buffer("applied");
        assertThat(await(register.compareAndSet(null, value))).isTrue();
        Promise<Optional<Buffer>> inPlace = Promise.promise();
        Contexts.duplicate(member.mesh().context()).runOnContext(now -> inPlace.complete(register.peek()));

        assertThat(await(inPlace.future())).contains(value);
        assertThat(register.peek()).as("on any other thread").isEmpty();
    }

    @Test
    void asyncMap_ofAnotherName_isAnOrdinaryOne() {
        AsyncMap<String, String> map = await(vertx.sharedData().<String, String>getAsyncMap("users"));

        await(map.put("a", "1"));
        assertThat(await(map.get("a"))).isEqualTo("1");
        assertThat(await(map.size())).isEqualTo(1);
    }

    @Test
    void counter_changed_countsAndNeverMeetsAnotherName() {
        Counter counter = await(vertx.sharedData().getCounter("orders"));
        Counter cunning = await(vertx.sharedData().getCounter("orders@default"));
        Counter spaced = await(vertx.sharedData().getCounter(" orders "));
        Counter same = await(vertx.sharedData().getCounter("orders"));

        assertThat(await(counter.get())).isZero();
        assertThat(await(counter.incrementAndGet())).isEqualTo(1);
        assertThat(await(counter.getAndIncrement())).isEqualTo(1);
        assertThat(await(counter.addAndGet(10))).isEqualTo(12);
        assertThat(await(counter.getAndAdd(-2))).isEqualTo(12);
        assertThat(await(counter.decrementAndGet())).isEqualTo(9);
        assertThat(await(counter.compareAndSet(8, 1))).isFalse();
        assertThat(await(counter.compareAndSet(9, 100))).isTrue();
        assertThat(await(same.get())).isEqualTo(100);
        assertThat(await(cunning.get())).isZero();
        assertThat(await(spaced.get())).isZero();
    }

    @Test
    void counters_usedByManyAtOnce_loseNothing() {
        List<Future<Long>> increments = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            increments.add(vertx.sharedData().getCounter("many").compose(Counter::incrementAndGet));
        }
        List<Long> seen = increments.stream().map(TestCluster::await).sorted().toList();

        assertThat(seen).doesNotHaveDuplicates().hasSize(200).endsWith(200L);
    }

    @Test
    void getLock_withAProviderHandedIn_isAskedOfIt() {
        Lock granted = () -> {};
        List<String> asked = new ArrayList<>();
        member.lockProvider((name, timeout) -> {
            asked.add(name + " " + timeout);
            return Future.succeededFuture(granted);
        });

        assertThat(await(vertx.sharedData().getLockWithTimeout("jobs", 1500))).isSameAs(granted);
        assertThat(asked).containsExactly("jobs " + Duration.ofMillis(1500));
        assertThatThrownBy(() -> member.lockProvider((name, timeout) -> Future.succeededFuture(granted)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("already being served");
    }

    @Test
    void status_ofOneMember_saysThatItSurvivesNoLoss() {
        RaftStatus status = member.raftStatus();

        assertThat(status.state()).isEqualTo(RaftStatus.State.WHOLE);
        assertThat(status.members()).isEqualTo(1);
        assertThat(status.survives()).isZero();
        assertThat(status.explanation()).contains("leases survive its restart, but not the loss of its disk");
        assertThat(member.registers().ids()).isEqualTo(Set.of(member.memberId()));
        assertThat(member.clusterName()).startsWith("test-");
        assertThat(member.clusterAddress())
                .isEqualTo("127.0.0.1:" + member.options().cluster().meshPort().number());
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void timers_setAndCancelled_runInOrderOnTheContext() {
        Context context = vertx.getOrCreateContext();
        ContextTimers timers = new ContextTimers(context);
        Promise<List<String>> done = Promise.promise();
        context.runOnContext(now -> {
            List<String> ran = new ArrayList<>();
            long start = System.nanoTime();
            var _ = timers.after(Duration.ofMillis(30), () -> {
                boolean early =
                        System.nanoTime() - start < Duration.ofMillis(30).toNanos();
                ran.add("timer " + (Vertx.currentContext() == context) + (early ? " early" : ""));
                done.complete(ran);
            });
            timers.after(Duration.ZERO, () -> ran.add("never")).cancel();
            timers.after(Duration.ofMillis(5), () -> ran.add("never")).cancel();
            var _ = timers.after(Duration.ZERO, () -> ran.add("turn"));
            ran.add("now");
        });

        assertThat(await(done.future())).containsExactly("now", "turn", "timer true");
    }

    @Test
    void join_onANamedPortThatIsTaken_failsAndNamesThePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ParsedOptions options = cluster.options(Map.of("cluster.port", Integer.toString(taken.getLocalPort())));
            Future<Vertx> starting = Vertx.builder()
                    .withClusterManager(new CarabinerClusterManager(options))
                    .buildClustered();

            assertThatThrownBy(() -> await(starting))
                    .hasMessageContaining(
                            "cluster.port: " + taken.getLocalPort() + " (expected: a free port on 127.0.0.1)");
        }
    }

    @Test
    void join_withDefaultPorts_stepsOverTakenOnesAndFindsTheFirst() {
        ParsedOptions options = ParsedOptions.defaults().with("cluster.name", "test-" + UUID.randomUUID());
        CarabinerClusterManager first = new CarabinerClusterManager(
                options.with(Map.of("data.dir", TestDirectories.create(), "cluster.raft", "1")));
        CarabinerClusterManager second = new CarabinerClusterManager(options.with("cluster.vote", "false"));
        Vertx firstVertx = await(Vertx.builder().withClusterManager(first).buildClustered());
        try {
            Vertx secondVertx = await(Vertx.builder().withClusterManager(second).buildClustered());
            try {
                ClusterMember one = ClusterMember.of(first);
                ClusterMember other = ClusterMember.of(second);
                assertThat(other.registers().ids()).containsExactlyInAnyOrder(one.memberId(), other.memberId());
                assertThat(other.clusterAddress()).isNotEqualTo(one.clusterAddress());
            } finally {
                await(secondVertx.close());
            }
        } finally {
            await(firstVertx.close());
        }
    }

    private static Register register(int shard) {
        return await(ClusterMember.of(vertx).openRegisters()).shard(shard);
    }
}
