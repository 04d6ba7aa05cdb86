package dev.carabiner.campaigns;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.DurableNodes;
import dev.carabiner.Locks;
import dev.carabiner.Partitions;
import dev.carabiner.RecordedPartitions;
import dev.carabiner.TestJvm;
import dev.carabiner.client.CarabinerClient;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Times how clients of three fresh member processes share 1,024 partitions, and what they cost at rest. */
class PartitionsCampaign {
    private static final int COUNT = 1_024;
    private static final int PARTICIPANTS = 20;

    private final RecordedPartitions work = new RecordedPartitions();
    private final List<Partitions> group = new ArrayList<>();

    public static void main(String[] args) {
        CarabinerClient.connect(Vertx.vertx(), args[0])
                .compose(client -> client.locks()
                        .partitions("work", COUNT, new RecordedPartitions())
                        .ready())
                .await();
    }

    @Test
    @Timeout(600)
    void shares_afterAJoinALeaveOrAKill_areEvenInTime(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        try (DurableNodes nodes = new DurableNodes(folder)) {
            nodes.start(0, 1, 2);
            nodes.awaitWhole();
            List<Locks> clients = IntStream.range(0, PARTICIPANTS)
                    .mapToObj(i -> await(CarabinerClient.connect(
                                    vertx, nodes.at(i % 3).url()))
                            .locks())
                    .toList();
            clients.stream().skip(1).forEach(client -> group.add(client.partitions("work", COUNT, work)));
            awaitUntil("first shares", () -> RecordedPartitions.isEven(group, COUNT));
            for (int round = 0; round < 3; round++) {
                Locks joining = clients.get(round);
                time("join", 5, () -> group.add(joining.partitions("work", COUNT, work)));
                time("leave", 5, () -> await(group.remove(0).close()));
                List<String> words = TestJvm.java(TestJvm.programAndTests());
                words.addAll(
                        List.of(PartitionsCampaign.class.getName(), nodes.at(0).url()));
                try (ChildProcess victim = ChildProcess.start(folder, new ProcessBuilder(words))) {
                    awaitUntil("its share", () -> RecordedPartitions.isEven(group, COUNT - COUNT / PARTICIPANTS));
                    Thread.sleep(2_000 + 1_100L * round); // Each kill at another point between two renewals.
                    time("kill", 15, victim::close);
                }
            }
            assertThat(work.overlaps()).isEmpty();
        } finally {
            await(vertx.close());
        }
    }

    @Test
    @Timeout(600)
    void twoHundredParticipants_becomeEven_andThenCostAMemberUnderAFifthOfACore(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        try (DurableNodes nodes = new DurableNodes(folder)) {
            nodes.start(0, 1, 2);
            nodes.awaitWhole();
            long began = System.nanoTime();
            for (int i = 0; i < 200; i++) {
                CarabinerClient client =
                        await(CarabinerClient.connect(vertx, nodes.at(i % 3).url()));
                group.add(client.locks().partitions("work", COUNT, work));
            }
            awaitUntil("even shares", Duration.ofMinutes(4), () -> RecordedPartitions.isEven(group, COUNT));
            System.out.println("partitions: 200 are even after " + (System.nanoTime() - began) / 1_000_000 + " ms");
            Thread.sleep(90_000); // Until then, the compilers still work on what the joins have made hot.
            int starts = work.starts();
            long[] before = processorMillis(nodes);
            Thread.sleep(30_000);
            long[] after = processorMillis(nodes);
            List<Double> cores = IntStream.range(0, 3)
                    .mapToObj(i -> (after[i] - before[i]) / 30_000.0)
                    .toList();
            System.out.println("partitions: at rest the members use " + cores + " cores");
            assertThat(cores).allMatch(used -> used < 0.2);
            assertThat(work.starts()).isEqualTo(starts);
            assertThat(work.overlaps()).isEmpty();
        } finally {
            await(vertx.close());
        }
    }

    private static long[] processorMillis(DurableNodes nodes) {
        return IntStream.range(0, 3)
                .mapToLong(i -> nodes.processorTime(i).toMillis())
                .toArray();
    }

    private void time(String change, int seconds, Runnable make) {
        int starts = work.starts();
        long began = System.nanoTime();
        make.run();
        awaitUntil(change, Duration.ofSeconds(seconds), () -> RecordedPartitions.isEven(group, COUNT));
        System.out.println("partitions: " + change + " " + (System.nanoTime() - began) / 1_000_000 + " ms, "
                + (work.starts() - starts) + " starts");
    }
}
