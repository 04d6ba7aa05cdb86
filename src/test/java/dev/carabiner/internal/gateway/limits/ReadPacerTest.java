package dev.carabiner.internal.gateway.limits;

import static dev.carabiner.internal.gateway.limits.ReadPacer.FULL_BYTES;
import static dev.carabiner.internal.gateway.limits.ReadPacer.LEAST_BYTES;
import static dev.carabiner.internal.gateway.limits.ReadPacer.LIGHT_BYTES;
import static dev.carabiner.internal.gateway.limits.ReadPacerTest.Kind.HEAVY;
import static dev.carabiner.internal.gateway.limits.ReadPacerTest.Kind.LIGHT;
import static dev.carabiner.internal.gateway.limits.ReadPacerTest.Kind.NEW;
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
    private long lightMillis;
    private List<EmbeddedChannel> connections = connect(HEAVY, HEAVY, HEAVY, LIGHT);

    enum Kind {
        HEAVY,
        LIGHT,
        NEW
    }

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

    @Test
    void turn_behindLightReadsThatTakeLong_comes() {
        connections = connect(LIGHT, LIGHT, HEAVY);
        lightMillis = 60;

        assertThat(iteration(60)).containsExactly(FULL_BYTES, LIGHT_BYTES, LEAST_BYTES);
        assertThat(iteration(60)).containsExactly(LIGHT_BYTES, FULL_BYTES, LEAST_BYTES);
        assertThat(iteration(60)).containsExactly(LIGHT_BYTES, LIGHT_BYTES, FULL_BYTES);
    }

    @Test
    void newConnection_duringALongRound_readsInEachIteration() {
        connections = connect(HEAVY, HEAVY, HEAVY, NEW);

        assertThat(iteration(60)).containsExactly(FULL_BYTES, LEAST_BYTES, LEAST_BYTES, FULL_BYTES);
        assertThat(iteration(60)).containsExactly(LEAST_BYTES, FULL_BYTES, LEAST_BYTES, FULL_BYTES);
    }

    @Test
    void newConnections_thatAreSlow_takeTurnsWithEachOther() {
        connections = connect(NEW, NEW, HEAVY);

        assertThat(iteration(60)).containsExactly(FULL_BYTES, LEAST_BYTES, FULL_BYTES);
        assertThat(iteration(60)).containsExactly(LEAST_BYTES, FULL_BYTES, FULL_BYTES);
    }

    private List<EmbeddedChannel> connect(Kind... kinds) {
        return Stream.of(kinds).map(this::connect).toList();
    }

    private EmbeddedChannel connect(Kind kind) {
        EmbeddedChannel channel = new EmbeddedChannel();
        pacer.pace(channel, () -> kind == NEW, () -> kind != HEAVY);
        return channel;
    }

    /** Returns the sizes of the reads of one iteration, in which each full one takes so long. */
    private List<Integer> iteration(int millis) {
        List<Integer> sizes = new ArrayList<>();
        for (EmbeddedChannel channel : connections) {
            sizes.add(channel.unsafe().recvBufAllocHandle().guess());
            nowNanos += TimeUnit.MILLISECONDS.toNanos(
                    switch (sizes.getLast()) {
                        case FULL_BYTES -> millis;
                        case LIGHT_BYTES -> lightMillis;
                        default -> 0;
                    });
        }
        connections.forEach(EmbeddedChannel::runPendingTasks);
        return sizes;
    }
}
