package dev.carabiner.internal.gateway.limits;

import io.netty.channel.Channel;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps each iteration of the event loop short, however many connections have much to read. Otherwise
 * a renewal would wait for all of them, and its client would take the member for dead.
 *
 * <p>Each connection gets one full read per round, and a round takes as many iterations as it needs.
 * Outside its turn, only a light connection reads enough for a request. Owned by that event loop.
 */
public final class ReadPacer {
    /** Vert.x parses all of a read before it can pause, and a tiny request takes twenty times its size. */
    static final int FULL_BYTES = 8 << 10;

    static final int LIGHT_BYTES = 512;
    /** The native transports of Netty take an empty read for the end of the stream. */
    static final int LEAST_BYTES = 1;

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LongSupplier clock;
    private final BooleanSupplier isOverdrawn;

    private long round;
    private boolean isInIteration;
    private long sliceEndNanos;
    private boolean hasMissedTurns;

    /** @param isOverdrawn whether the iteration has used up its memory */
    public ReadPacer(LongSupplier clock, BooleanSupplier isOverdrawn) {
        this.clock = clock;
        this.isOverdrawn = isOverdrawn;
    }

    /** Paces a connection that has read nothing yet. */
    public void pace(Channel channel, BooleanSupplier isLight) {
        IntSupplier sizes = new Turns(channel, isLight);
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

    private void endIteration() {
        round += hasMissedTurns ? 0 : 1;
        hasMissedTurns = false;
        isInIteration = false;
    }

    /** Gives the size of each read of one connection. */
    private final class Turns implements IntSupplier {
        private final Channel channel;
        private final BooleanSupplier isLight;
        private long lastRound = -1;

        Turns(Channel channel, BooleanSupplier isLight) {
            this.channel = channel;
            this.isLight = isLight;
        }

        @Override
        public int getAsInt() {
            long now = clock.getAsLong();
            if (!isInIteration) {
                isInIteration = true;
                sliceEndNanos = now + SLICE_NANOS;
                channel.eventLoop().execute(ReadPacer.this::endIteration);
            }
            if (lastRound != round) {
                if (now - sliceEndNanos < 0 && !isOverdrawn.getAsBoolean()) {
                    lastRound = round;
                    return FULL_BYTES;
                }
                hasMissedTurns = true;
            }
            return isLight.getAsBoolean() ? LIGHT_BYTES : LEAST_BYTES;
        }
    }
}
