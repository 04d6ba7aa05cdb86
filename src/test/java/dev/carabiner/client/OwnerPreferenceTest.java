package dev.carabiner.client;

import org.junit.jupiter.params.provider.CsvSource;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import static org.assertj.core.api.Assertions.assertThat;
final class OwnerPreferenceTest {
    private static final Request RELEASE = new Request("lock.release", JsonObject.of(), 0, Request.UNHEARD);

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

    @Test
    void client_withALeaseThatEndsWithItsSocket_neverMoves() {
        Request acquire = new Request("lock.acquire", JsonObject.of("onClose", "Release"), 0, Request.UNHEARD);

        assertThat(preference.searchesAfter(acquire, 0)).isFalse();

        assertThat(searchesInHalfAMinute(1_000)).isZero();
        assertThat(preference.mayMove()).isFalse();
    }
}
