package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.Topic;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Creates the reads of versioned documents, and bounds how many may wait at once. */
final class VersionedReads {
    /**
     * Each new version wakes every waiting read, and each gets its own document. A member can
     * answer this many within some tenths of a second, alongside the lock work that a new
     * ring causes.
     */
    static final int MAX_WAITING = 1000;

    private final Context context;

    // Owned by the event loop of the gateways.
    private int waiting;

    VersionedReads(Context context) {
        this.context = context;
    }

    /**
     * Returns the read for a request; empty if the operation reads no versioned document.
     *
     * @param args already validated against the contract
     * @throws OperationFailure {@code bad_request} or {@code too_many}
     */
    Optional<VersionedRead> of(Op op, JsonObject args) {
        return switch (op) {
            case RING_GET -> Optional.of(of(new Topic.Ring(), args));
            case MEMBERS_LIST -> Optional.of(of(new Topic.Members(), args));
            default -> Optional.empty();
        };
    }

    private VersionedRead of(Topic topic, JsonObject args) {
        Optional<Long> known = Optional.ofNullable(args.getLong("version"));
        long waitMillis = args.getLong("wait", 0L);
        if (waitMillis > 0 && known.isEmpty()) {
            throw BadRequests.missing("version", "the version that you know, with wait");
        }
        if (waitMillis > 0 && waiting >= MAX_WAITING) {
            throw new OperationFailure(
                    ErrorCode.TOO_MANY,
                    "wait: " + waiting + " requests are already waiting (expected: below " + MAX_WAITING + ")");
        }
        return new VersionedRead(context, topic, known, waitMillis);
    }

    Future<JsonObject> run(VersionedRead read, Session session, RequestId request) {
        Future<JsonObject> response = read.run(session, request);
        if (read.waits()) {
            waiting++;
            return response.onComplete(done -> waiting--);
        }
        return response;
    }
}
