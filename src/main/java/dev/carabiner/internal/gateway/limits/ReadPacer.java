package dev.carabiner.internal.gateway.limits;

import io.netty.channel.Channel;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each iteration of the event loop short, however many connections have much to read. Otherwise
 * a renewal would wait for all of them, and its client would take the member for dead.
 *
 * <p>Each connection gets one full read per round, and a round takes as many iterations as it needs.
 * Outside its turn, only a light connection reads enough for a request. New connections have rounds
 * of their own, so a health probe or a returning client does not wait for a flood on the others.
 * Owned by that event loop.
 */
public final class ReadPacer {
    /** Vert.x parses all of a read before it can pause, and a tiny request takes twenty times its size. */
    static final int FULL_BYTES = 8 << 10;

    static final int LIGHT_BYTES = 512;
    /** The native transports of Netty take an empty read for the end of the stream. */
    static final int LEAST_BYTES = 1;

    /** How long the full reads of one rotation may take in an iteration. */
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LongSupplier clock;
    private final BooleanSupplier isOverdrawn;
    private final Rotation newcomers = new Rotation();
    private final Rotation regulars = new Rotation();

    private boolean isInIteration;
    /** The rotation whose turn began at the last read. That turn lasts until the next read. */
    private @Nullable Rotation reading;

    private long lastReadNanos;

    /** The connections that take turns with each other. */
    private static final class Rotation {
        private long round;
        private long spentNanos;
        private boolean hasMissedTurns;

        void endIteration() {
            round += hasMissedTurns ? 0 : 1;
            hasMissedTurns = false;
            spentNanos = 0;
        }
    }

    /** @param isOverdrawn whether the iteration has used up its memory */
    public ReadPacer(LongSupplier clock, BooleanSupplier isOverdrawn) {
        this.clock = clock;
        this.isOverdrawn = isOverdrawn;
    }

    /**
     * Paces a connection that has read nothing yet.
     *
     * @param isNew whether it has had no response. It is never light then: its bytes may be a TLS handshake
     */
    public void pace(Channel channel, BooleanSupplier isNew, BooleanSupplier isLight) {
        IntSupplier sizes = new Turns(channel, isNew, isLight);
        channel.config().setRecvByteBufAllocator(new DefaultMaxMessagesRecvByteBufAllocator() {
            @Override
            public ExtendedHandle newHandle() {
                return new MaxMessageHandle() {
                    @Override
                    public int guess() {
                        return sizes.getAsInt();
                    }
                };
            }
        });
    }

    private void beginRead(Channel channel) {
        long now = clock.getAsLong();
        if (reading != null) {
            reading.spentNanos += now - lastReadNanos;
            reading = null;
        }
        lastReadNanos = now;
        if (!isInIteration) {
            isInIteration = true;
            channel.eventLoop().execute(this::endIteration);
        }
    }

    private void endIteration() {
        newcomers.endIteration();
        regulars.endIteration();
        reading = null;
        isInIteration = false;
    }

    /** Gives the size of each read of one connection. */
    private final class Turns implements IntSupplier {
        private final Channel channel;
        private final BooleanSupplier isNew;
        private final BooleanSupplier isLight;
        private Rotation rotation = newcomers;
        private long lastRound = -1;

        Turns(Channel channel, BooleanSupplier isNew, BooleanSupplier isLight) {
            this.channel = channel;
            this.isNew = isNew;
            this.isLight = isLight;
        }

        @Override
        public int getAsInt() {
            beginRead(channel);
            if (rotation == newcomers && !isNew.getAsBoolean()) {
                rotation = regulars;
                lastRound = -1;
            }
            if (lastRound != rotation.round) {
                if (rotation.spentNanos < SLICE_NANOS && !isOverdrawn.getAsBoolean()) {
                    lastRound = rotation.round;
                    reading = rotation;
                    return FULL_BYTES;
                }
                rotation.hasMissedTurns = true;
            }
            return rotation == regulars && isLight.getAsBoolean() ? LIGHT_BYTES : LEAST_BYTES;
        }
    }
}
