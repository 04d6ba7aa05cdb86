package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerPreferenceTest {
    private static final Request RELEASE = new Request("lock.release", JsonObject.of(), 0, Request.IGNORED);

    private final OwnerPreference preference = new OwnerPreference(0);

    private long searchesInHalfAMinute(int releasesASecond) {
        return LongStream.range(0, 30L * releasesASecond)
                .filter(i -> preference.searchesAfter(RELEASE, i * 1_000_000_000 / releasesASecond))
                .count();
    }

    @ParameterizedTest
    @CsvSource({"90, 0", "110, 3", "10000, 3"})
    void client_searchesOnlyWhileBusy_andRarely(int releasesASecond, int searches) {
        assertThat(searchesInHalfAMinute(releasesASecond)).isEqualTo(searches);
    }
}
