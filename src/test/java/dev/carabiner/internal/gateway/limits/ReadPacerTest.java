package dev.carabiner.internal.gateway.limits;

import static dev.carabiner.internal.gateway.limits.ReadPacer.FULL_BYTES;
import static dev.carabiner.internal.gateway.limits.ReadPacer.LEAST_BYTES;
import static dev.carabiner.internal.gateway.limits.ReadPacer.LIGHT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadPacerTest {
    private long nowNanos;
    private boolean isOverdrawn;
    private final ReadPacer pacer = new ReadPacer(() -> nowNanos, () -> isOverdrawn);
    private final List<EmbeddedChannel> connections =
            Stream.of(false, false, false, true).map(this::connect).toList();

    @Test
    void reads_thatAreQuick_areAllFull() {
        assertThat(iteration(1)).containsOnly(FULL_BYTES);
        assertThat(iteration(1)).containsOnly(FULL_BYTES);
    }

    @Test
    void reads_thatAreSlow_takeTurnsWhileALightConnectionGoesOn() {
        assertThat(iteration(30)).containsExactly(FULL_BYTES, FULL_BYTES, LEAST_BYTES, LIGHT_BYTES);
        assertThat(iteration(30)).containsExactly(LEAST_BYTES, LEAST_BYTES, FULL_BYTES, FULL_BYTES);
        assertThat(iteration(30)).containsExactly(FULL_BYTES, FULL_BYTES, LEAST_BYTES, LIGHT_BYTES);
    }

    @Test
    void reads_whileEvictedConnectionsHoldMemory_areSmall() {
        isOverdrawn = true;

        assertThat(iteration(1)).containsExactly(LEAST_BYTES, LEAST_BYTES, LEAST_BYTES, LIGHT_BYTES);
    }

    private EmbeddedChannel connect(boolean isLight) {
        EmbeddedChannel channel = new EmbeddedChannel();
        pacer.pace(channel, () -> isLight);
        return channel;
    }

    /** Returns the sizes of the reads of one iteration, in which each full one takes so long. */
    private List<Integer> iteration(int millis) {
        List<Integer> sizes = new ArrayList<>();
        for (EmbeddedChannel channel : connections) {
            sizes.add(channel.unsafe().recvBufAllocHandle().guess());
            nowNanos += sizes.getLast() == FULL_BYTES ? TimeUnit.MILLISECONDS.toNanos(millis) : 0;
        }
        connections.forEach(EmbeddedChannel::runPendingTasks);
        return sizes;
    }
}
