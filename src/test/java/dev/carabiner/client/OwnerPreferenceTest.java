package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerPreferenceTest {
    private static final Request RELEASE = new Request("lock.release", JsonObject.of(), 0, new IgnoredOutcome());

    private final OwnerPreference preference = new OwnerPreference(0);

    private long searchesInHalfAMinute(int releasesASecond, int roundTripMillis) {
        return LongStream.range(0, 30L * releasesASecond)
                .filter(i -> preference.searchesAfter(
                        RELEASE, Duration.ofMillis(roundTripMillis), i * 1_000_000_000 / releasesASecond))
                .count();
    }

    @ParameterizedTest
    @CsvSource({"90, 9, 0", "110, 0, 3", "10000, 0, 3", "1, 10, 3"})
    void client_searchesOnlyWhileBusyOrFar_andRarely(int releasesASecond, int roundTripMillis, int searches) {
        assertThat(searchesInHalfAMinute(releasesASecond, roundTripMillis)).isEqualTo(searches);
    }
}
