package dev.carabiner.internal.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClusterChoiceTest {
    private final ManualTime time = new ManualTime();
    private final Random random = new Random(1);
    private final Map<String, String> published = new TreeMap<>();

    /** Each step takes effect after a random delay. */
    private ClusterChoice process(String name) {
        return new ClusterChoice(
                new ClusterChoice.Board() {
                    @Override
                    public Future<Void> publish(String cluster) {
                        return later().onSuccess(now -> published.put(name, cluster));
                    }

                    @Override
                    public Future<Void> withdraw() {
                        return later().onSuccess(now -> published.remove(name));
                    }

                    @Override
                    public Future<Map<String, String>> readOthers() {
                        return later().map(now -> {
                            Map<String, String> others = new TreeMap<>(published);
                            others.remove(name);
                            return others;
                        });
                    }
                },
                time);
    }

    private Future<Void> later() {
        Promise<Void> due = Promise.promise();
        var unused = time.after(Duration.ofMillis(1 + random.nextInt(20)), due::complete);
        return due.future();
    }

    private boolean mayUse(ClusterChoice process, String cluster) {
        Future<Void> chosen = process.choose(cluster);
        time.passMillis(100);
        return chosen.succeeded();
    }

    @Test
    void choose_ofTwoClustersAtOnce_neverAllowsBoth_andOneAfterARetry() {
        for (int round = 0; round < 30; round++) {
            published.clear();
            ClusterChoice one = process("one");
            ClusterChoice other = process("other");
            Future<Void> both =
                    Future.all(one.choose("east"), other.choose("west")).mapEmpty();
            time.passMillis(100);

            assertThat(both.failed()).isTrue();
            assertThat(mayUse(one, "east")).isNotEqualTo(mayUse(other, "west"));
        }
    }

    @Test
    void choose_ofAnotherClusterLater_isRefused() {
        ClusterChoice process = process("one");
        assertThat(mayUse(process, "east")).isTrue();

        assertThat(process.choose("west").cause()).hasMessageContaining("cluster west (expected: east");
        assertThat(process.choose("east").succeeded()).isTrue();
        assertThat(process.conflict()).isEmpty();
    }

    @Test
    void onMerged_withUsersOfAnotherCluster_givesWayUntilTheyHaveLeft() {
        ClusterChoice process = process("one");
        assertThat(mayUse(process, "east")).isTrue();
        published.put("other", "west");

        process.onMerged();
        time.passMillis(10_000);
        assertThat(process.conflict()).isPresent();
        assertThat(published).containsOnlyKeys("other");

        published.clear();
        time.passMillis(3_000);
        assertThat(process.conflict()).isEmpty();
        assertThat(published).containsEntry("one", "east");
    }
}
