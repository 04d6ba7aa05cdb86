package dev.carabiner.internal.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterChoiceTest {
    private static final ClusterIdentity EAST = new ClusterIdentity("east", Optional.of("1"));
    private static final ClusterIdentity EAST_AGAIN = new ClusterIdentity("east", Optional.of("2"));
    private static final ClusterIdentity WEST = new ClusterIdentity("west", Optional.of("3"));

    private final ManualTime time = new ManualTime();
    private final Random random = new Random(1);
    private final Map<String, ClusterIdentity> published = new TreeMap<>();
    private final Set<String> withoutMember = new HashSet<>();
    private final Set<String> withoutEntry = new HashSet<>();

    private Future<Void> hazelcastAnswers = Future.succeededFuture();
    private Supplier<Future<Void>> hazelcastWrites = Future::succeededFuture;

    /** Each step takes effect after a random delay. */
    private ClusterChoice process(String name) {
        ClusterChoice process = new ClusterChoice(
                new ClusterChoice.Board() {
                    @Override
                    public Future<Void> publish(ClusterIdentity cluster) {
                        return later().compose(now -> hazelcastWrites.get())
                                .onSuccess(now -> published.put(name, cluster));
                    }

                    @Override
                    public Future<Void> withdraw() {
                        return later().onSuccess(now -> published.remove(name));
                    }

                    @Override
                    public Future<ClusterChoice.Others> readOthers() {
                        return later().map(now -> {
                            Map<String, ClusterIdentity> others = new TreeMap<>(published);
                            others.remove(name);
                            others.keySet().removeAll(withoutEntry);
                            return new ClusterChoice.Others(others, withoutEntry.isEmpty());
                        });
                    }
                },
                time);
        process.watch(() -> !withoutMember.contains(name));
        return process;
    }

    private Future<Void> later() {
        Promise<Void> due = Promise.promise();
        var _ = time.after(Duration.ofMillis(1 + random.nextInt(20)), due::complete);
        return due.future().compose(now -> hazelcastAnswers);
    }

    private boolean mayUse(ClusterChoice process, ClusterIdentity cluster) {
        Future<Void> chosen = process.choose(cluster);
        time.passMillis(100);
        return chosen.succeeded();
    }

    private ClusterChoice using(String name, ClusterIdentity cluster) {
        ClusterChoice process = process(name);
        assertThat(mayUse(process, cluster)).isTrue();
        return process;
    }

    @Test
    void choose_ofTwoClustersAtOnce_neverAllowsBoth_andOneAfterARetry() {
        for (int round = 0; round < 60; round++) {
            ClusterIdentity second = round % 2 == 0 ? WEST : EAST_AGAIN;
            published.clear();
            ClusterChoice one = process("one");
            ClusterChoice other = process("other");
            Future<Void> both =
                    Future.all(one.choose(EAST), other.choose(second)).mapEmpty();
            time.passMillis(100);

            assertThat(both.failed()).isTrue();
            assertThat(mayUse(one, EAST)).isNotEqualTo(mayUse(other, second));
            one.close();
            other.close();
        }
    }

    @Test
    void choose_ofAnotherNameLater_isRefused() {
        ClusterChoice process = using("one", EAST);

        assertThat(process.choose(WEST).cause()).hasMessageContaining("cluster west (id 3) (expected: east (id 1)");
        assertThat(process.choose(EAST).succeeded()).isTrue();
        assertThat(process.conflict()).isEmpty();
    }

    @Test
    void choose_ofANewId_waitsUntilAllHaveLeftTheOldOne_andIsNoConflict() {
        ClusterChoice one = using("one", EAST);
        ClusterChoice other = using("other", EAST);

        assertThat(mayUse(one, EAST_AGAIN)).isFalse();
        assertThat(one.conflict()).isEmpty();
        assertThat(published).containsEntry("one", EAST.withoutId());

        assertThat(mayUse(other, EAST_AGAIN)).isTrue();
        assertThat(mayUse(one, EAST_AGAIN)).isTrue();
        assertThat(published.values()).containsExactly(EAST_AGAIN, EAST_AGAIN);
    }

    @Test
    void process_thatIsCutOff_holdsUpTheOthersForTenSeconds_andCannotReturnToTheOldId() {
        ClusterChoice cutOff = using("cut off", EAST);
        ClusterChoice other = using("other", EAST);
        withoutMember.add("cut off");

        time.passMillis(9_000);
        assertThat(mayUse(other, EAST_AGAIN)).isFalse();
        time.passMillis(4_000);
        assertThat(mayUse(other, EAST_AGAIN)).isTrue();

        assertThat(mayUse(cutOff, EAST)).isFalse();
        time.passMillis(5_000);
        assertThat(cutOff.conflict()).isPresent();
        assertThat(mayUse(cutOff, EAST_AGAIN)).isTrue();
        assertThat(cutOff.conflict()).isEmpty();
    }

    @Test
    void process_afterALongOutage_returnsToItsClusterWhileHazelcastIsStuck() {
        ClusterChoice process = using("one", EAST);
        Promise<Void> expelled = Promise.promise();
        hazelcastAnswers = expelled.future();
        withoutMember.add("one");
        time.passMillis(30_000);

        assertThat(process.choose(EAST).succeeded()).isTrue();

        withoutMember.clear();
        expelled.complete();
        time.passMillis(5_000);
        assertThat(published).containsEntry("one", EAST);
    }

    /** A paused pod holds up writes until it is expelled if it owns the entry, and for 5 s if it has the backup. */
    @ParameterizedTest
    @ValueSource(ints = {60, 5})
    void process_afterALongOutage_returnsToItsClusterWhileOnlyWritesAreStuck(int seconds) {
        ClusterChoice process = using("one", EAST);
        hazelcastWrites = () -> Future.future(written -> time.after(Duration.ofSeconds(seconds), written::complete));
        withoutMember.add("one");
        time.passMillis(18_000);

        assertThat(process.choose(EAST).succeeded()).isTrue();

        withoutMember.clear();
        time.passMillis(65_000);
        assertThat(published).containsEntry("one", EAST);
    }

    @Test
    void choose_whileTheNodesAreUpgradedOrRolledBack_doesNotWait_andKeepsTheId() {
        ClusterChoice process = using("one", EAST.withoutId());

        assertThat(process.choose(EAST).succeeded()).isTrue();
        assertThat(process.choose(EAST.withoutId()).succeeded()).isTrue();

        time.passMillis(100);
        assertThat(published).containsEntry("one", EAST);
    }

    @Test
    void newcomer_thatHasMissedALostEntry_givesWayOnceItIsRestored() {
        ClusterChoice first = using("first", EAST);
        withoutEntry.add("first");
        ClusterChoice newcomer = using("newcomer", EAST_AGAIN);

        time.passMillis(30_000);
        withoutEntry.clear();
        time.passMillis(3_000);

        assertThat(newcomer.conflict()).isPresent();
        assertThat(first.conflict()).isEmpty();
    }

    @Test
    void compareSoon_withUsersOfAnotherCluster_givesWayUntilTheyHaveLeft() {
        ClusterChoice process = using("one", EAST);
        published.put("other", WEST);

        process.compareSoon();
        time.passMillis(10_000);
        assertThat(process.conflict()).isPresent();
        assertThat(published).containsOnlyKeys("other");

        published.clear();
        time.passMillis(3_000);
        assertThat(process.conflict()).isEmpty();
        assertThat(published).containsEntry("one", EAST);
    }
}
