package dev.carabiner.internal.operations;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Access;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.NoArgs;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The operations of a member from its start. Until the member has joined, each request fails with
 * {@code unavailable}. A member cannot join while the quorum is lost, so it then serves the two
 * operations that an operator needs to recover: {@code cluster.get} and {@code cluster.beginAnew}.
 */
public final class JoiningOperations implements Operations {
    private final Supplier<String> progress;
    private final ClusterOperations cluster;
    private volatile Optional<Operations> joined = Optional.empty();

    /** @param progress describes, for error messages, what the joining member waits for */
    public JoiningOperations(Supplier<String> progress, ClusterOperations cluster) {
        this.progress = progress;
        this.cluster = cluster;
    }

    public void joined(Operations operations) {
        joined = Optional.of(operations);
    }

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        return joined.map(operations -> operations.open(caller, events))
                .orElseGet(() -> new EarlySession(caller, events));
    }

    /** A session opened before the member joined. After the join, it delegates to a real one. */
    private final class EarlySession implements Session {
        private final BiConsumer<String, JsonObject> events;
        private volatile Caller caller;
        private volatile Optional<Session> session = Optional.empty();

        private EarlySession(Caller caller, BiConsumer<String, JsonObject> events) {
            this.caller = caller;
            this.events = events;
        }

        @Override
        public Future<JsonObject> call(String op, JsonObject args) {
            return session().map(open -> open.call(op, args)).orElseGet(() -> callBeforeJoin(op, args));
        }

        @Override
        public Future<JsonObject> call(RequestId request, String op, JsonObject args) {
            return session().map(open -> open.call(request, op, args)).orElseGet(() -> callBeforeJoin(op, args));
        }

        private Future<JsonObject> callBeforeJoin(String label, JsonObject args) {
            boolean recovers = label.equals(Op.CLUSTER_GET.label()) || label.equals(Op.CLUSTER_BEGIN_ANEW.label());
            if (!recovers || !cluster.isQuorumLost()) {
                return Future.failedFuture(cluster.explain(notJoined()));
            }
            Op op = Op.parse(label);
            // Inside compose, a refusal that is thrown fails the future.
            return AuditLog.audit(
                    caller, op, args, () -> Future.succeededFuture().compose(now -> recover(op, args)));
        }

        private Future<JsonObject> recover(Op op, JsonObject args) {
            Access.check(caller, op, args);
            if (op == Op.CLUSTER_BEGIN_ANEW) {
                return cluster.beginAnew(BeginAnewArgs.parse(args)).map(group -> JsonObject.of("group", group));
            }
            var _ = NoArgs.parse(args);
            return cluster.get().map(ClusterDocument::toJson);
        }

        private Optional<Session> session() {
            if (session.isEmpty() && joined.isPresent()) {
                session = joined.map(operations -> operations.open(caller, events));
            }
            return session;
        }

        private OperationFailure notJoined() {
            return LockFailures.unavailable("this member has not joined yet: " + progress.get());
        }

        @Override
        public Future<JsonObject> welcome() {
            return session().map(Session::welcome).orElseGet(() -> Future.failedFuture(notJoined()));
        }

        @Override
        public boolean isOutdated() {
            return session.filter(Session::isOutdated).isPresent();
        }

        @Override
        public void actAs(Caller next) {
            caller = next;
            session.ifPresent(open -> open.actAs(next));
        }

        @Override
        public Future<Void> retire() {
            return session.map(Session::retire).orElseGet(Future::succeededFuture);
        }

        @Override
        public void close(Close cause) {
            session.ifPresent(open -> open.close(cause));
        }
    }
}
