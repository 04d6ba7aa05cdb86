package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.ports.ClusterId;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Ties each session to the id that the cluster has when the session opens.
 *
 * <p>A member that moves to another group learns only from a read whether the id has changed. The
 * new registers may grant a lock before that read returns. So a grant or a count waits here until
 * the id is confirmed, and the gateway then sees whether the session {@linkplain Session#isOutdated
 * is outdated}.
 *
 * @param isQuorumLost tells when a welcome must not wait for the id, because no read can succeed
 */
public record IdentifiedOperations(Operations operations, ClusterId id, BooleanSupplier isQuorumLost)
        implements Operations {
    private static final Set<String> CONFIRMED_OPS = Set.of(
            Op.LOCK_ACQUIRE.label(),
            Op.COUNTER_GET.label(),
            Op.COUNTER_ADD.label(),
            Op.COUNTER_COMPARE_AND_SET.label());

    private static final String UNCONFIRMED = "this member is moving to another group of voters";

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        return new Identified(operations.open(caller, events));
    }

    private Future<JsonObject> confirmed(String op, Future<JsonObject> outcome) {
        if (!CONFIRMED_OPS.contains(op)) {
            return outcome;
        }
        return outcome.compose(result -> id.confirm()
                .transform(read -> read.succeeded()
                        ? Future.succeededFuture(result)
                        : Future.failedFuture(
                                Op.isAtMostOnce(op)
                                        ? CounterArgs.outcomeUnknown(UNCONFIRMED)
                                        : LockFailures.unavailable(UNCONFIRMED))));
    }

    private final class Identified implements Session {
        private final Session session;
        private final Optional<String> openedWith = id.current();

        private Identified(Session session) {
            this.session = session;
        }

        @Override
        public Future<JsonObject> call(String op, JsonObject args) {
            return confirmed(op, session.call(op, args));
        }

        @Override
        public Future<JsonObject> call(RequestId request, String op, JsonObject args) {
            return confirmed(op, session.call(request, op, args));
        }

        /**
         * Names the last id if it cannot be confirmed, because an operator needs a socket for
         * {@code cluster.beginAnew}. Such a socket still gets no grant from other registers.
         */
        @Override
        public Future<JsonObject> welcome() {
            return session.welcome()
                    .eventually(() -> isQuorumLost.getAsBoolean() ? Future.<Void>succeededFuture() : id.confirm())
                    .map(welcome -> {
                        openedWith.ifPresent(known -> welcome.put(ClusterIdentity.ID, known));
                        id.former().ifPresent(known -> welcome.put(ClusterIdentity.FORMER_ID, known));
                        return welcome;
                    });
        }

        @Override
        public boolean isOutdated() {
            return !openedWith.equals(id.current());
        }

        @Override
        public void actAs(Caller caller) {
            session.actAs(caller);
        }

        @Override
        public Future<Void> retire() {
            return session.retire();
        }

        @Override
        public void close(Close cause) {
            session.close(cause);
        }
    }
}
