package dev.carabiner.internal.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Warnings;
import dev.carabiner.internal.mesh.MeshSettings.Seed;
import io.vertx.core.Future;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SeedsTest {
    private static final Endpoint ADDRESS = new Endpoint("127.0.0.1", 5901);

    private final Set<String> connected = new HashSet<>();

    private Seeds seeds(Future<String> answer) {
        return seeds(false, () -> answer);
    }

    private Seeds seeds(boolean guessed, Supplier<Future<String>> answers) {
        return new Seeds(
                List.of(new Seed(ADDRESS, guessed)),
                host -> Future.succeededFuture(List.of(host)),
                address -> answers.get(),
                connected::contains,
                new Random(1),
                0);
    }

    /**
     * A member that formed a group here would keep registers of its own beside those of the other.
     */
    @Test
    void areDialled_aMemberAnsweredButIsNotConnected_isFalseForSomeSeconds() {
        Seeds seeds = seeds(Future.succeededFuture("b"));
        assertThat(seeds.areDialled()).isFalse();
        seeds.tick(0);
        assertThat(seeds.areDialled()).isFalse();
        assertThat(seeds.areOverdue(Duration.ofMillis(2_900).toNanos())).isFalse();
        assertThat(seeds.areOverdue(Duration.ofMillis(3_100).toNanos())).isTrue();
        connected.add("b");
        assertThat(seeds.areDialled()).isTrue();
    }

    @Test
    void hasSearched_duringAHandshake_isFalse() {
        connected.add("b");
        Seeds seeds = seeds(Future.succeededFuture("b"));
        seeds.tick(0);

        assertThat(seeds.hasSearched(1, 0)).isFalse();
        assertThat(seeds.hasSearched(0, 0)).isTrue();
    }

    @Test
    void look_aListedMemberHasGone_warnsEachTimeThatItStaysAway() {
        Seeds seeds = seeds(
                false,
                () -> connected.contains("b")
                        ? Future.succeededFuture("b")
                        : Future.failedFuture(new ConnectException("Connection refused")));
        connected.add("b");
        seeds.tick(0);
        connected.clear();

        try (Warnings warnings = Warnings.open()) {
            seeds.tick(Duration.ofSeconds(100).toNanos());
            seeds.tick(Duration.ofSeconds(125).toNanos());
            assertThat(warnings.with("no member at")).isEmpty();
            seeds.tick(Duration.ofSeconds(135).toNanos());
            assertThat(warnings.with("no member at")).hasSize(1);

            connected.add("b");
            seeds.tick(Duration.ofSeconds(140).toNanos());
            connected.clear();
            seeds.tick(Duration.ofSeconds(200).toNanos());
            seeds.tick(Duration.ofSeconds(235).toNanos());
            seeds.tick(Duration.ofSeconds(270).toNanos());
            assertThat(warnings.with("no member at")).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void look_aMemberAnsweredButIsNotConnected_dialsItAgainAfterPausesThatGrow(boolean guessed) {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(guessed, () -> {
            dials.incrementAndGet();
            return Future.succeededFuture("b");
        });
        for (int millis = 0; millis < 3_000; millis += 10) {
            seeds.tick(Duration.ofMillis(millis).toNanos());
        }
        assertThat(dials.get()).isBetween(4, 12);
    }

    /** On a busy host, the handshake can time out many times in a row. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void look_aGuessedMemberGreetsTooLate_dialsItUntilItIsConnected(int timeouts) {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(true, () -> {
            if (dials.incrementAndGet() <= timeouts) {
                return Future.failedFuture(new UnknownPeerException("no greeting within 2000 ms", true));
            }
            connected.add("b");
            return Future.succeededFuture("b");
        });
        seeds.tick(0);
        assertThat(seeds.areDialled()).isFalse();

        tickSeconds(seeds, 1, 60);

        assertThat(connected).containsExactly("b");
        assertThat(seeds.areDialled()).isTrue();
    }

    @Test
    void look_connectionsToAGuessCrossUntilTheSearchIsOver_dialsItUntilItIsConnected() {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(true, () -> {
            if (dials.incrementAndGet() == 10) {
                connected.add("b");
            }
            return Future.succeededFuture("b");
        });

        tickSeconds(seeds, 0, 60);

        assertThat(connected).containsExactly("b");
    }

    @Test
    void look_aGuessStaysSilent_givesUpAfterTwoMinutes() {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(true, () -> {
            dials.incrementAndGet();
            return Future.failedFuture(new UnknownPeerException("no greeting within 2000 ms", true));
        });
        tickSeconds(seeds, 0, 121);
        int untilThen = dials.get();

        tickSeconds(seeds, 121, 300);

        assertThat(dials).hasValue(untilThen);
    }

    private static void tickSeconds(Seeds seeds, int from, int to) {
        for (int second = from; second < to; second++) {
            seeds.tick(Duration.ofSeconds(second).toNanos());
        }
    }

    @Test
    void look_anUnknownPeerRespondsAtAGuess_dialsItAFewTimesOnly() {
        assertThat(dialsOfAGuessThatFailsWith(new UnknownPeerException("another cluster", false)))
                .isEqualTo(4);
    }

    @Test
    void look_theMemberAtAGuessHasLeft_dialsItsPortOnceMore() {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(
                true,
                () -> dials.incrementAndGet() == 1
                        ? Future.succeededFuture("b")
                        : Future.failedFuture(new ConnectException("Connection refused")));
        connected.add("b");
        tickSeconds(seeds, 0, 20);
        connected.clear();

        tickSeconds(seeds, 20, 60);

        assertThat(dials).hasValue(2);
    }

    @Test
    void look_nothingListensAtAGuess_dialsItOnce() {
        assertThat(dialsOfAGuessThatFailsWith(new ConnectException("Connection refused")))
                .isEqualTo(1);
    }

    private int dialsOfAGuessThatFailsWith(Throwable failure) {
        AtomicInteger dials = new AtomicInteger();
        Seeds seeds = seeds(true, () -> {
            dials.incrementAndGet();
            return Future.failedFuture(failure);
        });
        tickSeconds(seeds, 0, 60);
        assertThat(seeds.areDialled()).isTrue();
        return dials.get();
    }

    @Test
    void areDialled_noMemberAnswered_isTrue() {
        Seeds seeds = seeds(Future.failedFuture("nothing listens"));
        seeds.tick(0);
        assertThat(seeds.areDialled()).isTrue();
    }

    @Test
    void isListed_underAHostName_isTheLifeAtItsOnlyAddress() {
        Endpoint entry = new Endpoint("pod-0", 5901);
        List<String> hosts = new ArrayList<>(List.of("127.0.0.2"));
        Seeds seeds = new Seeds(
                List.of(new Seed(entry, false)),
                host -> Future.succeededFuture(List.copyOf(hosts)),
                address -> Future.succeededFuture("life at " + address.host()),
                life -> true,
                new Random(1),
                0);
        seeds.tick(0);
        assertThat(seeds.isListed("life at 127.0.0.2")).isTrue();

        hosts.add("127.0.0.3");
        seeds.tick(Duration.ofSeconds(20).toNanos());
        assertThat(List.of("life at 127.0.0.2", "life at 127.0.0.3")).noneMatch(seeds::isListed);

        hosts.remove("127.0.0.2");
        seeds.tick(Duration.ofSeconds(40).toNanos());
        assertThat(seeds.isListed("life at 127.0.0.2")).isFalse();
        assertThat(seeds.isListed("life at 127.0.0.3")).isTrue();
    }

    @Test
    void isListed_atAGuessedAddress_isNoLife() {
        Seeds seeds = seeds(true, () -> Future.succeededFuture("b"));
        seeds.tick(0);
        assertThat(seeds.isListed("b")).isFalse();
    }
}
