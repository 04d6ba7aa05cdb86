package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LargeClaimsTest {
    private final ManualTime time = new ManualTime();
    private final LargeClaims claims = new LargeClaims(time);
    private final List<Integer> begun = new ArrayList<>();

    private void claim(int shard) {
        if (claims.admits(shard, () -> claim(shard))) {
            begun.add(shard);
        }
    }

    @Test
    void claims_beyondTheLimit_beginInOrderAsOthersEnd() {
        IntStream.range(0, 4).forEach(this::claim);
        claims.ended(9); // A small one.
        time.passMillis(1);
        assertThat(begun).containsExactly(0, 1);

        claims.ended(1);
        claim(1);
        time.passMillis(1);
        assertThat(begun).containsExactly(0, 1, 2);

        claims.ended(0);
        claims.ended(2);
        time.passMillis(1);
        assertThat(begun).containsExactly(0, 1, 2, 3, 1);
    }
}
