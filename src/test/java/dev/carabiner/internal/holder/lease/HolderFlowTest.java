package dev.carabiner.internal.holder.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.holder.ManualHolder;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HolderFlowTest {
    private final ManualHolder time = new ManualHolder();
    private final HolderFlow flow = new HolderFlow(time, new JsonLink((op, args) -> Future.failedFuture("unused")));

    @ParameterizedTest
    @CsvSource({"0, 512", "1, 2", "20, 1"})
    void burst_ofSlowAcquires_yieldsToRenewalsSooner(int millisEach, int inFirstIteration) {
        List<Integer> begun = new ArrayList<>();

        IntStream.range(0, 600)
                .forEach(i -> flow.start(() -> {
                    time.pauseMillis(millisEach);
                    begun.add(i);
                }));

        assertThat(begun).hasSize(inFirstIteration);
        time.passMillis(60_000);
        assertThat(begun).hasSize(600).isSorted();
    }
}
