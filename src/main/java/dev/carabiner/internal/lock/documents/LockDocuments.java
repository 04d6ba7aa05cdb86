package dev.carabiner.internal.lock.documents;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts a shard's view of a lock into the document for clients. */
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
                new JsonObject(request.metadata()),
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
}
