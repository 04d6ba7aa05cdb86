package dev.carabiner.api.shards;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingPartitionHandler;
import dev.carabiner.ChildProcess;
import dev.carabiner.Lease;
import dev.carabiner.LockOperator;
import dev.carabiner.Locks;
import dev.carabiner.Participant;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.RecordedPartitions;
import dev.carabiner.Registration;
import dev.carabiner.ShardHandler;
import dev.carabiner.ShardWork;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.Warnings;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.JavaScript;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedMembers.class)
final class PartitionsIT {
    private final ThreeMembers cluster;
    private final Locks locks;
    private final LockOperator operator;
    private final String name = UUID.randomUUID().toString();
    private final RecordedPartitions work = new RecordedPartitions();

    PartitionsIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.locks = cluster.member(0).locks();
        this.operator = new LockOperator(cluster.member(0));
    }

    @Test
    void memberBothClientsAndJavaScript_shareOneGroup(@TempDir Path folder) throws Exception {
        Path node = JavaScript.node();
        String url = cluster.urls().get(1);
        Partitions member = locks.partitions(name, 12, work);
        AtomicInteger told = new AtomicInteger();
        Registration observing = member.onChange(all -> told.set(all.size()));
        CarabinerClient client = await(CarabinerClient.connect(cluster.member(2).vertx(), url));
        try (BlockingClient blocking = BlockingClient.connect(url);
                ChildProcess script = ChildProcess.start(
                        folder, new ProcessBuilder(node.toString(), "src/test/js/participant.js", url, name))) {
            List<Partitions> java = List.of(
                    member,
                    client.locks().partitions(name, 12, work),
                    blocking.locks().partitions(name, 12, new BlockingPartitionHandler() {
                        @Override
                        public void start(int partition, BlockingLease lease) throws InterruptedException {
                            lease.renew(Duration.ofSeconds(10));
                        }

                        @Override
                        public void stop(int partition) {
                            assertThat(Vertx.currentContext()).isNull();
                        }
                    }));
            script.awaitLine("runs 3 among 4"::equals, TestCluster.TIMEOUT);
            awaitUntil("three each", () -> RecordedPartitions.isEven(java, 9) && told.get() == 4);
            assertThat(member.participants()).extracting(Participant::holder).contains("script", "member-1");

            script.process().getOutputStream().close();
            assertThat(script.awaitExit(TestCluster.TIMEOUT))
                    .as("%s", script.err())
                    .isZero();
            awaitUntil("four each", () -> RecordedPartitions.isEven(java, 12));
        } finally {
            await(client.close());
        }
        awaitUntil("all at the member", () -> member.running().size() == 12);
        observing.cancel();
        await(member.close());
        assertThat(work.overlaps()).isEmpty();
        assertThat(operator.isFree(lock("group"))).isTrue();
    }

    @Test
    void otherCount_isRefused_alsoWhileAParticipantWithoutAPlaceStillStops(@TempDir Path folder) throws Exception {
        Promise<Void> stopped = Promise.promise();
        Partitions first = locks.partitions(
                name,
                3,
                new Scripted(
                        Future::succeededFuture,
                        partition -> partition == 2 ? Future.succeededFuture() : stopped.future()));
        awaitUntil("all run", () -> first.running().size() == 3);
        assertConflict();

        Future<Void> closed = first.close();
        awaitUntil("no place", () -> operator.isFree(lock("group")) && operator.isFree(lock("2-of-3")));
        assertConflict();
        try (ChildProcess command = ChildProcess.start(
                folder, Map.of(), "partitions", name, "--url", cluster.urls().get(0))) {
            assertThat(command.awaitExit(TestJvm.TIMEOUT)).isZero();
            assertThat(command.out()).contains(name + "  member-1   2 of 3  0-1", name + "  (nowhere)  1 of 3  2");
        }

        stopped.complete();
        await(closed);
        Partitions next = locks.partitions(name, 5, work);
        await(next.ready().compose(ready -> next.close()));
    }

    private void assertConflict() {
        assertThatThrownBy(() -> locks.partitions(name, 5, work).ready().await(60, TimeUnit.SECONDS))
                .hasFieldOrPropertyWithValue("code", "conflict")
                .hasMessageStartingWith("count: 5 (expected: 3,");
        assertThat(work.starts()).isZero();
    }

    @Test
    void placeThatIsBroken_stopsAllAndJoinsAgain_untilItsVerticleEnds() {
        Vertx vertx = cluster.member(0).vertx();
        String verticle = await(
                vertx.deployVerticle(context -> locks.partitions(name, 2, work).ready()));
        awaitUntil("all run", () -> work.starts() == 2);

        operator.breakLock(lock("group"));
        awaitUntil("all run again", () -> work.starts() == 4);

        await(vertx.undeploy(verticle));
        awaitUntil(
                "nothing held",
                () -> Stream.of("group", "0-of-2", "1-of-2").map(this::lock).allMatch(operator::isFree));
        assertThat(work.overlaps()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blockingStart_thatWaitsForTheClose_returns_andAnotherGetsThePartition(boolean plainly) throws Exception {
        Promise<Partitions> own = Promise.promise();
        Promise<Void> returned = Promise.promise();
        own.complete(locks.blocking().partitions(name, 1, new BlockingPartitionHandler() {
            @Override
            public void start(int partition, BlockingLease lease) throws InterruptedException {
                if (plainly) {
                    await(own.future()).closeAndWait();
                } else {
                    await(await(own.future()).close());
                }
                returned.tryComplete();
            }

            @Override
            public void stop(int partition) {}
        }));
        awaitUntil("the start returns", Duration.ofSeconds(20), returned.future()::isComplete);

        Partitions next = locks.partitions(name, 1, work);

        awaitUntil("the next runs it", () -> next.running().size() == 1);
        await(next.close());
    }

    @Test
    void closeAndWait_inAWorkerVerticle_returnsWhenThePartitionHasStopped() {
        AtomicInteger running = new AtomicInteger();
        BlockingPartitionHandler counting = new BlockingPartitionHandler() {
            @Override
            public void start(int partition, BlockingLease lease) {
                running.incrementAndGet();
            }

            @Override
            public void stop(int partition) {
                running.decrementAndGet();
            }
        };
        Vertx vertx = cluster.member(0).vertx();

        await(vertx.deployVerticle(
                        context -> {
                            Partitions joined = locks.blocking().partitions(name, 1, counting);
                            joined.awaitReady();
                            awaitUntil("it runs", () -> running.get() == 1);
                            joined.closeAndWait();
                            assertThat(running).hasValue(0);
                            return Future.succeededFuture();
                        },
                        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
                .compose(vertx::undeploy));

        assertThat(operator.isFree(lock("group"))).isTrue();
    }

    @Test
    void shardsStart_thatWaitsForTheClose_ends() {
        Promise<ShardWork> own = Promise.promise();
        Promise<Void> stopped = Promise.promise();
        ShardHandler closing = new ShardHandler() {
            @Override
            public Future<Void> started(int shard, long token) {
                return own.future().compose(ShardWork::close);
            }

            @Override
            public Future<Void> stopped(int shard) {
                stopped.tryComplete();
                return Future.succeededFuture();
            }
        };
        Vertx vertx = cluster.member(0).vertx();

        vertx.runOnContext(now -> own.complete(cluster.member(0).keyed().shards(name, 64, closing)));

        awaitUntil("a shard stops", Duration.ofSeconds(20), stopped.future()::isComplete);
        await(own.future().compose(ShardWork::close));
    }

    @Test
    @SuppressWarnings("NullAway")
    void badInput_isNamedAndLeavesNothingHeld() {
        for (String bad : new String[] {null, "", "x".repeat(451), "a\nb", "entities/a"}) {
            assertThatThrownBy(() -> locks.partitions(bad, 1, work))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("name: ");
        }
        for (int bad : new int[] {0, 4097}) {
            assertThatThrownBy(() -> locks.partitions(name, bad, work))
                    .hasMessage("count: " + bad + " (expected: 1 to 4096)");
        }
        try (Warnings warnings = Warnings.open()) {
            Partitions broken = locks.partitions(name, 1, new Scripted(() -> null, partition -> null));
            awaitUntil(
                    "a warning",
                    () -> !warnings.with(lock("0-of-1") + " did not start").isEmpty());
            await(broken.close());
        }
        assertThat(operator.isFree(lock("0-of-1"))).isTrue();
    }

    private String lock(String last) {
        return "carabiner.partitions/" + name + "/" + last;
    }

    private record Scripted(Supplier<Future<Void>> starting, IntFunction<Future<Void>> stopping)
            implements PartitionHandler {
        @Override
        public Future<Void> start(int partition, Lease lease) {
            return starting.get();
        }

        @Override
        public Future<Void> stop(int partition) {
            return stopping.apply(partition);
        }
    }
}
