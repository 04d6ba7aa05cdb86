package dev.carabiner.internal.gateway;

import static dev.carabiner.internal.gateway.limits.UnsentBytes.PIECE_LIMIT;

import dev.carabiner.internal.gateway.limits.ResponseBudget;
import dev.carabiner.internal.gateway.limits.UnsentBytes;
import dev.carabiner.internal.vertx.Channels;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes HTTP responses, and counts against the {@link ResponseBudget} what does not leave at once.
 * Each response is a reader of its own. Pipelining needs no rule here: Vert.x begins no further
 * request while the channel is full.
 */
final class HttpOutput {
    /** The error code {@code CANCEL} of HTTP/2. */
    private static final long CANCEL = 8;

    private static final long RESET_TIMEOUT_MILLIS = 250;

    private HttpOutput() {}

    /** One piece of a body. It keeps only the size, so that sent bytes can be collected. */
    private record Write(int size, Future<Void> done) {}

    /** Writes the body, and ends the response. Ignores a client that has gone. */
    static void end(HttpServerRequest request, Buffer body, ResponseBudget budget) {
        List<Write> writes = write(request, body);
        Future<Void> last = writes.get(writes.size() - 1).done;
        if (last.isComplete()) {
            return;
        }
        UnsentBytes unsent = budget.open(() -> close(request, last));
        List<Write> pending =
                writes.stream().filter(write -> !write.done.isComplete()).toList();
        pending.forEach(write -> unsent.queued(write.size));
        unsent.report();
        pending.forEach(write -> write.done.onComplete(done -> unsent.written(write.size)));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Write> write(HttpServerRequest request, Buffer body) {
        HttpServerResponse response = request.response();
        int length = body.length();
        if (length <= PIECE_LIMIT || request.method().equals(HttpMethod.HEAD)) {
            return List.of(new Write(length, response.end(body)));
        }
        List<Write> writes = new ArrayList<>();
        for (int start = 0; start < length; start += PIECE_LIMIT) {
            int end = Math.min(start + PIECE_LIMIT, length);
            // A copy, because a slice would retain the whole body.
            Buffer piece = Buffer.buffer(body.getBytes(start, end));
            writes.add(new Write(piece.length(), end < length ? response.write(piece) : response.end(piece)));
        }
        return writes;
    }

    private static void close(HttpServerRequest request, Future<Void> last) {
        Channel channel = Channels.of(request.connection()).channel();
        if (request.version() == HttpVersion.HTTP_1_0 || request.version() == HttpVersion.HTTP_1_1) {
            Channels.cut(channel);
            return;
        }
        // The other streams may belong to the application, or to other clients of a proxy. But a
        // reset frees nothing until it is sent, so a connection that takes nothing at all is cut.
        request.response().reset(CANCEL).onFailure(gone -> {});
        Runnable cutIfStuck = () -> {
            if (!last.isComplete()) {
                Channels.cut(channel);
            }
        };
        var _ = channel.eventLoop().schedule(cutIfStuck, RESET_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
