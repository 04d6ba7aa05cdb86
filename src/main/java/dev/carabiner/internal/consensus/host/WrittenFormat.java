package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.Ticker;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether the cluster has switched to the newest format. The ring register records that. If
 * no application takes locks, the ring has no members, and the register {@code format} records it
 * instead. Used on the coordination context.
 */
final class WrittenFormat implements ConsensusListener {
    private static final String REGISTER = "format";

    /** The same time that the ring waits for a restarting member of the previous release. */
    private static final Duration DELAY = Duration.ofSeconds(30);

    private static final Duration READ_INTERVAL = Duration.ofSeconds(2);

    private final Function<String, Register> registers;
    private final Ticker ticker;

    private int format = Format.OLDEST;
    private long readNanos;
    private Future<?> reading = Future.succeededFuture();

    /** The start of {@link #DELAY}: since then, only this release has served, without a ring. */
    private long sinceNanos;

    private boolean formed;

    WrittenFormat(Function<String, Register> registers, Ticker ticker) {
        this.registers = registers;
        this.ticker = ticker;
        this.sinceNanos = ticker.nanoTime();
        this.readNanos = sinceNanos - READ_INTERVAL.toNanos();
    }

    int get() {
        return format;
    }

    /** A group that is formed from nothing cannot be rolled back, so it needs no delay. */
    @Override
    public void onGeneration(String member, Generation generation, Object state) {
        formed |= generation.isFirst() && state.equals(new Registers());
    }

    /** The next group may still write the old format. */
    @Override
    public void onLeave(String member, Generation generation) {
        format = Format.OLDEST;
        formed = false;
        sinceNanos = ticker.nanoTime();
    }

    /** @param common the newest format that all connected members know */
    void tick(int common, boolean hasLeader) {
        long now = ticker.nanoTime();
        formed &= common >= Format.NEWEST;
        if (common < Format.NEWEST || !hasLeader) {
            sinceNanos = now;
        } else if (now - readNanos >= READ_INTERVAL.toNanos()) {
            var _ = read();
        }
    }

    /** Reads the registers, unless the format is already the newest. Never fails. */
    Future<?> read() {
        if (format < Format.NEWEST && reading.isComplete()) {
            readNanos = ticker.nanoTime();
            reading = registers
                    .apply(VertxRegisters.RING)
                    .read()
                    .compose(this::withRing)
                    .otherwiseEmpty();
        }
        return reading;
    }

    /** Adopts the newest format if this value of the ring register has it. */
    void onRing(@Nullable Buffer ring) {
        if (format < Format.NEWEST && ring != null && OwnJson.object(ring).getInteger("format") >= Format.NEWEST) {
            format = Format.NEWEST;
        }
    }

    private Future<Void> withRing(@Nullable Buffer ring) {
        onRing(ring);
        if (format == Format.NEWEST
                || (ring != null
                        && !OwnJson.object(ring).getJsonArray("members").isEmpty())) {
            formed = false;
            sinceNanos = ticker.nanoTime();
            return Future.succeededFuture();
        }
        Register own = registers.apply(REGISTER);
        Buffer newest = Buffer.buffer().appendByte((byte) Format.NEWEST);
        return own.read()
                .compose(found -> newest.equals(found) || (!formed && ticker.nanoTime() - sinceNanos < DELAY.toNanos())
                        ? Future.succeededFuture(newest.equals(found))
                        : own.compareAndSet(found, newest))
                .onSuccess(switched -> format = switched ? Format.NEWEST : format)
                .mapEmpty();
    }
}
