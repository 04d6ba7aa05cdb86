package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Sends the large replies to reads at a limited rate, so that all other replies pass them. A reply
 * is immutable, and was verified after its request arrived, so a delay does not make it untrue.
 */
final class LargeReplies {
    /** The bytes in one second, which is half a gigabit link, and those that may wait. */
    private static final int BYTES_LIMIT = 64 << 20;

    /** A reply up to this size does not wait: about fifty holders, or a page of short names. */
    private static final int SMALL_LIMIT = 8 << 10;

    /** A little less than the time after which a coordinator retries a command. */
    private static final Duration RETRY_TIMEOUT = Duration.ofMillis(900);

    private final Ticker ticker;

    // Owned by the coordination context.
    private final Pacer pacer;
    private final Queue<Long> arrivalNanos = new ArrayDeque<>();

    LargeReplies(Timers timers, Ticker ticker) {
        this.ticker = ticker;
        this.pacer = Pacer.perSecond(timers, BYTES_LIMIT);
    }

    /**
     * Passes a reply on, now if it is small. If too much waits, the read is refused or dropped.
     *
     * @param batched takes a reply that may travel with others
     * @param alone takes a large reply, and must send it at once
     */
    void offer(LockReply reply, Consumer<LockReply> batched, Consumer<LockReply> alone) {
        long bytes = bytesOf(reply);
        if (bytes <= SMALL_LIMIT) {
            batched.accept(reply);
        } else if (pacer.backlog() >= BYTES_LIMIT) {
            String message = "bytes of documents waiting at the owner: " + pacer.backlog() + " (expected: below "
                    + BYTES_LIMIT + ")";
            batched.accept(new LockReply.Refused(Refusal.TOO_MANY, message, Optional.empty()));
        } else if (!mayBeForRetry()) {
            arrivalNanos.add(ticker.nanoTime());
            pacer.run(bytes, () -> {
                arrivalNanos.remove();
                alone.accept(reply);
            });
        }
    }

    /**
     * Whether a reply has waited so long that its coordinator may have retried. A second reply
     * would only add load, and a refusal would fail a call that is about to succeed.
     */
    private boolean mayBeForRetry() {
        return !arrivalNanos.isEmpty() && ticker.nanoTime() - arrivalNanos.element() >= RETRY_TIMEOUT.toNanos();
    }

    private static long bytesOf(LockReply reply) {
        if (reply instanceof LockReply.Document document) {
            return document.view().bytes();
        }
        return reply instanceof LockReply.Names page
                ? page.names().stream()
                        .mapToLong(name -> name.value().length() + 1L)
                        .sum()
                : 0;
    }
}
