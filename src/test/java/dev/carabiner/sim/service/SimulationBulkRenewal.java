package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.LockHistory;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * A scripted caller that renews two leases of one shard in bulk, and releases one of them in the
 * same instant. Production holders rarely bring both into one batch. It also names the other lease
 * with a token that is not its own, because a lease id is rarely granted twice in a run.
 */
final class SimulationBulkRenewal {
    private static final String NAME = "bulk";
    private static final LockName LOCK = new LockName("shelves");

    private final LockHistory history;
    private final SimulationNode node;
    private final SessionLeases socket;

    private SimulationBulkRenewal(LockHistory history, SimulationNode node) {
        this.history = history;
        this.node = node;
        this.socket = node.connect();
    }

    /** Makes one attempt at this member. What it leaves behind expires. */
    static void start(LockHistory history, SimulationNode node) {
        node.context().run(() -> new SimulationBulkRenewal(history, node).run());
    }

    private void run() {
        Future<Grant> kept = acquire("kept");
        Future<Grant> released = acquire("released");
        Future.all(kept, released).onSuccess(both -> {
            // The checks read the replies from the messages between the members.
            LeaseArgs renewal = renewal(kept.result());
            LeaseArgs stale = new LeaseArgs(
                    renewal.lock(),
                    renewal.leaseId(),
                    Optional.of(released.result().token()));
            RenewAllArgs args =
                    new RenewAllArgs(List.of(renewal, renewal(released.result()), stale), RenewalTimeout.DEFAULT);
            var _ = socket.renewAll(args, Principal.ANYBODY, lock -> Optional.empty());
            var _ = node.release(
                    socket, call(Call.Kind.RELEASE, released.result().request().key()));
        });
    }

    private Future<Grant> acquire(String leaseId) {
        LeaseKey key = new LeaseKey(LOCK, new LeaseId(leaseId));
        LeaseRequest request = new LeaseRequest(key, LockMode.SHARED, 1, 1, 2_000, NAME, "{}", "");
        Call call = call(Call.Kind.ACQUIRE, key);
        call.request = Optional.of(request);
        Future<Grant> granted = node.ask(socket, request, 0, false);
        return node.acquire(call, granted, 0).compose(recorded -> granted);
    }

    private LeaseArgs renewal(Grant grant) {
        LeaseKey key = grant.request().key();
        call(Call.Kind.RENEW, key).arrivedNanos = history.now();
        return new LeaseArgs(key.lock(), key.leaseId(), Optional.of(grant.token()));
    }

    private Call call(Call.Kind kind, LeaseKey key) {
        return history.call(NAME, kind, key, node.id());
    }
}
