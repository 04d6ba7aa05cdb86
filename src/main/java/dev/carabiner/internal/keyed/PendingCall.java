package dev.carabiner.internal.keyed;

import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.vertx.ContextTimers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A message that was sent and has no response yet. It ends on the context of its sender, at the
 * latest when its time-out is over.
 */
final class PendingCall implements ReturnPath {
    private final Context sender;
    private final Promise<KeyedContent> response = Promise.promise();
    private final Timers.Timer timer;

    /** Must be created on the context of the sender. */
    PendingCall(Context sender, long timeoutMillis) {
        this.sender = sender;
        this.timer = new ContextTimers(sender)
                .after(
                        Duration.ofMillis(timeoutMillis),
                        () -> response.tryFail(new ReplyException(ReplyFailure.TIMEOUT, "no answer")));
    }

    /**
     * Returns the response. It fails with a {@link ReplyException}, or as
     * {@link #fail(Throwable)} says.
     */
    Future<KeyedContent> response() {
        return response.future();
    }

    boolean isOver() {
        return response.future().isComplete();
    }

    @Override
    public void reply(KeyedContent content) {
        KeyedContent own = content.handedOver();
        end(() -> response.tryComplete(own));
    }

    @Override
    public void fail(int code, @Nullable String text) {
        fail(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, text));
    }

    void fail(Throwable failure) {
        end(() -> response.tryFail(failure));
    }

    private void end(Runnable outcome) {
        try {
            sender.runOnContext(back -> {
                timer.cancel();
                outcome.run();
            });
        } catch (RejectedExecutionException ended) {
            // The context of the sender has ended, as that of a verticle with threads of its own
            // does. No sender waits there.
        }
    }
}
