package dev.carabiner.internal.lock.documents;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts the results of the lock rules into the documents, events and errors for clients. */
public final class LockDocuments {
    private LockDocuments() {}

    /**
     * Returns the document for a reader. It shows the lease ids of the reader's own subject only,
     * unless the reader is an admin.
     */
    public static LockDocument of(LockView view, Optional<String> owner, int shard, Principal reader) {
        Optional<Integer> limit =
                view.mode().filter(mode -> mode != LockMode.SHARED).map(mode -> view.limit());
        return new LockDocument(
                view.lock(),
                view.mode(),
                limit,
                view.newestToken().value(),
                view.holders().stream().map(holder -> holder(holder, reader)).toList(),
                waiters(view.waiters(), reader),
                view.waiting(),
                owner,
                shard);
    }

    /**
     * {@code {lock, state, leaseId, holder, token, cause}}; the state is the one after the change.
     * The {@code leaseId} is left out for readers that may not act for its subject.
     */
    public static JsonObject changedEvent(LockChange change, Principal reader) {
        JsonObject event =
                new JsonObject().put("lock", change.key().lock().value()).put("state", change.held() ? "held" : "free");
        if (reader.mayActFor(change.subject())) {
            event.put("leaseId", change.key().leaseId().value());
        }
        event.put("holder", change.holder()).put("token", change.token().value());
        // Released clients treat any cause but "granted" and "renewed" as the end of a lease.
        String renewedLabel = LockChange.Cause.RENEWED.label();
        return switch (change.cause()) {
            case KEPT -> event.put("cause", renewedLabel).put("kept", true);
            case DOWNGRADED -> event.put("cause", renewedLabel).put("mode", LockMode.SHARED.label());
            case GRANTED, RELEASED, EXPIRED, BROKEN, RENEWED ->
                event.put("cause", change.cause().label());
        };
    }

    /** {@code {lock, leaseId, token, reason}}. */
    public static JsonObject lostEvent(Push.LeaseLost push) {
        return new JsonObject()
                .put("lock", push.key().lock().value())
                .put("leaseId", push.key().leaseId().value())
                .put("token", push.token().value())
                .put(
                        "reason",
                        switch (push.loss()) {
                            case EXPIRED -> "expired";
                            case BROKEN -> "broken";
                            case RELEASED -> "released";
                        });
    }

    /** The error for a refusal, as {@code reader} may see it. */
    public static OperationFailure error(LockReply.Refused refused, Principal reader) {
        OperationFailure failure = error(refused.reason(), refused.message());
        refused.view().ifPresent(view -> failure.details().mergeIn(inUse(view, reader)));
        return failure;
    }

    public static OperationFailure error(Refusal reason, String message) {
        JsonObject details = reason == Refusal.CONFLICT ? ErrorDetails.ofConflict(message) : new JsonObject();
        return new OperationFailure(code(reason), message, details);
    }

    private static LockDocument.Holder holder(LockView.Holder holder, Principal reader) {
        HeldLease lease = holder.lease();
        LeaseRequest request = lease.request();
        return new LockDocument.Holder(
                visibleLeaseId(request, reader),
                request.holder(),
                lease.token().value(),
                request.permits(),
                Duration.ofMillis(lease.ttlMillis()),
                Duration.ofMillis(holder.remainingMillis()),
                lease.acquiredMillis() / 1000,
                holder.renewals(),
                // Most leases have no metadata, and a parser for each is much of the cost of a document.
                request.metadata().equals(LeaseRequest.NO_METADATA)
                        ? new JsonObject()
                        : OwnJson.object(request.metadata()),
                lease.isInMinimumHold());
    }

    private static List<LockDocument.Waiter> waiters(List<LockView.Waiter> waiters, Principal reader) {
        List<LockDocument.Waiter> documents = new ArrayList<>(waiters.size());
        for (LockView.Waiter waiter : waiters) {
            LeaseRequest request = waiter.request();
            documents.add(new LockDocument.Waiter(
                    visibleLeaseId(request, reader),
                    request.holder(),
                    documents.size() + 1,
                    request.mode(),
                    Duration.ofMillis(waiter.waitedMillis())));
        }
        return documents;
    }

    private static Optional<LeaseId> visibleLeaseId(LeaseRequest request, Principal reader) {
        return reader.mayActFor(request.subject()) ? Optional.of(request.key().leaseId()) : Optional.empty();
    }

    /** The holders of the lock and the number of waiters, for a caller that did not get it. */
    private static JsonObject inUse(LockView view, Principal reader) {
        JsonObject document = of(view, Optional.empty(), 0, reader).toJson();
        return new JsonObject().put("holders", document.getJsonArray("holders")).put("waiting", view.waiting());
    }

    private static ErrorCode code(Refusal reason) {
        return switch (reason) {
            case HELD -> ErrorCode.HELD;
            case CONFLICT -> ErrorCode.CONFLICT;
            case LOST -> ErrorCode.LOST;
            case TOO_MANY -> ErrorCode.TOO_MANY;
            case FORBIDDEN -> ErrorCode.FORBIDDEN;
            case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
        };
    }
}
