package dev.carabiner.internal.keyed;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Completable;
import org.jspecify.annotations.Nullable;

/** One message of a lane ({@link OrderedSender}), until it is settled. Owned by its context. */
final class InFlightMessage<R> {
    final KeyedRequest request;
    final Completable<R> response;

    /** The member that the message was sent to; empty while the message waits. */
    String target = "";
    /** The backlog of its key, if the lane keeps one for that key. */
    @Nullable
    KeyBacklog<R> backlog;

    boolean settled;

    /** The end of its time-out, if it waits. */
    long deadlineNanos;

    Timers.@Nullable Timer timer;

    // Its neighbours in the list of messages that were sent.
    @Nullable
    InFlightMessage<R> before;

    @Nullable
    InFlightMessage<R> after;

    InFlightMessage(KeyedRequest request, Completable<R> response) {
        this.request = request;
        this.response = response;
    }
}
