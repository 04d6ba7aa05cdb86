package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CredentialRefusalsTest {
    private final CredentialRefusals refusals = new CredentialRefusals();

    /** Tries three addresses in turn, one in each second, and returns the second at which the client gives up. */
    private OptionalInt end(IntPredicate refusedAt) {
        return IntStream.range(0, 300)
                .filter(second -> refusals.givesUpAfter(
                        refusedAt.test(second), 3, Duration.ofSeconds(second).toNanos()))
                .findFirst();
    }

    @Test
    void refusals_byAll_endAfterAMinuteAndALastRound() {
        assertThat(end(second -> true)).hasValue(62);
    }

    @Test
    void refusals_byTheOnlyReachableMember_endToo() {
        assertThat(end(second -> second % 3 == 0)).hasValue(63);
    }

    @Test
    void outage_betweenRefusals_beginsTheMinuteAnew() {
        assertThat(end(second -> second < 50 || second >= 100)).hasValue(162);
    }
}
