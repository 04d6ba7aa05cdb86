package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.coordinator.Call;
import dev.carabiner.internal.lock.coordinator.CallTarget;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.documents.LockSnapshot;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.CheckArgs;
import dev.carabiner.internal.protocol.Checked;
import dev.carabiner.internal.protocol.Downgraded;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Turns lock operations into commands to the owners, and their replies into results. Acquires do
 * not pass through here: {@link SessionLeases} gives them to the coordinator. Used on the
 * coordination context.
 */
public final class LockOperations {
    private final LockMember locks;
    private final SharedRing ring;
    private final SharedReads<LockName, LockSnapshot> snapshots;

    public LockOperations(LockMember locks, SharedRing ring) {
        this.locks = locks;
        this.ring = ring;
        this.snapshots = new SharedReads<>(locks);
    }

    /**
     * Renews a lease for a session.
     *
     * @param isOpen whether the session is open. A renewal is not retried after its session has
     *     closed: the owner would take the retry for a renewal by another session, and extend the
     *     lease
     */
    Future<Renewed> renew(RenewArgs args, Principal principal, BooleanSupplier isOpen) {
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        OptionalLong ttl =
                args.ttl().map(value -> OptionalLong.of(value.toMillis())).orElse(OptionalLong.empty());
        return send(
                afterAdmission(
                        new LeaseArgs(args.lock(), args.leaseId(), args.token()),
                        principal,
                        waited -> call(
                                CallTarget.renewal(locks.shardOf(key), List.of(key)),
                                args.timeout().minus(waited),
                                origin -> new LockCommand.Renew(origin, key, args.token(), ttl, principal),
                                isOpen)),
                LockReply.Renewed.class,
                reply -> new Renewed(
                        args.lock(), args.leaseId(), reply.token().value(), Duration.ofMillis(reply.ttlMillis())));
    }

    /** Renews leases of one shard with one command, and returns the reply for each. */
    Future<List<LockReply>> renewAll(
            int shard, List<GrantId> grants, Duration timeout, Principal principal, BooleanSupplier isOpen) {
        grants.forEach(grant -> locks.coordinator().admitNow(grant.key(), principal));
        return send(
                call(
                        CallTarget.renewal(
                                shard, grants.stream().map(GrantId::key).toList()),
                        timeout,
                        origin -> new LockCommand.RenewAll(origin, grants, principal),
                        isOpen),
                LockReply.Each.class,
                LockReply.Each::replies);
    }

    Future<Released> release(ReleaseArgs release, Principal principal, Object connection) {
        LeaseArgs args = release.lease();
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        long afterMillis = release.after().toMillis();
        Future<Released> released = send(
                callForLease(
                                args,
                                principal,
                                connection,
                                origin -> afterMillis > 0
                                        ? new LockCommand.ReleaseAfter(
                                                origin, key, args.token(), afterMillis, principal)
                                        : new LockCommand.Release(origin, key, args.token(), principal))
                        .map(replied -> failIfInDoubt(key, replied)),
                LockReply.Released.class,
                reply -> new Released(args.lock(), args.leaseId(), reply.token().value()));
        if (afterMillis == 0 && !released.failed()) {
            locks.coordinator().onReleaseSent(args.lock());
        }
        return released;
    }

    /**
     * Marks the refusal of a retried release whose lease is unknown to the owner. A former owner
     * may have committed the release and died, and its successor has no tombstone. The mark keeps
     * the holder from treating the refusal as a lost lease.
     */
    private static Call.Result failIfInDoubt(LeaseKey key, Call.Result replied) {
        if (replied.retried() && replied.reply() instanceof LockReply.Refused refused && refused.isUnknownLease(key)) {
            throw new OperationFailure(ErrorCode.LOST, refused.message(), JsonObject.of(LockLink.REPEATED, true));
        }
        return replied;
    }

    public Future<Downgraded> downgrade(LeaseArgs args, Principal principal) {
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        return send(
                callForLease(
                        args,
                        principal,
                        CallTarget.SHARED,
                        origin -> new LockCommand.Downgrade(origin, key, args.token(), principal)),
                LockReply.Downgraded.class,
                reply -> new Downgraded(
                        args.lock(), args.leaseId(), reply.token().value()));
    }

    /**
     * Ends a lease whose socket has just closed, unless its holder first renews or acquires the
     * lease over another socket.
     */
    Future<Void> close(LeaseKey key, FencingToken token) {
        long lastAttempt = locks.lastAttempt();
        return send(
                call(
                        CallTarget.release(locks.shardOf(key), key),
                        LockCoordinator.REPLY_TIMEOUT,
                        origin -> new LockCommand.Close(origin, key, token, lastAttempt),
                        () -> true),
                LockReply.Released.class,
                reply -> null);
    }

    Future<Cancelled> cancel(LeaseArgs args, Principal principal) {
        LeaseKey key = new LeaseKey(args.lock(), args.leaseId());
        // The cancel goes to the owner even if the acquire is removed from the backlog here: an
        // earlier attempt of the acquire may have reached the owner by another route.
        Optional<Runnable> removed =
                args.token().isEmpty() ? locks.coordinator().cancelInBacklog(key, principal) : Optional.empty();
        return send(
                        callForLease(
                                args,
                                principal,
                                CallTarget.SHARED,
                                origin -> new LockCommand.Cancel(origin, key, args.token(), principal)),
                        LockReply.Cancelled.class,
                        reply -> new Cancelled(
                                args.lock(),
                                args.leaseId(),
                                reply.ended() || removed.isPresent(),
                                reply.token().map(FencingToken::value)))
                .onFailure(unknown -> removed.ifPresent(Runnable::run))
                .onSuccess(cancelled -> {
                    if (args.token().isEmpty()) { // A cancel with a token ends one grant, and no wait.
                        locks.coordinator().onCancelled(key, principal);
                    }
                });
    }

    /** Returns the document of a lock. Gateways use {@link LockReads}, which is paced. */
    public Future<LockDocument> get(LockName lock, Principal reader) {
        return snapshot(lock).map(snapshot -> snapshot.document(reader));
    }

    /** Returns a state that the lock has at some moment after this call. */
    Future<LockSnapshot> snapshot(LockName lock) {
        int shard = locks.shards().of(lock);
        return snapshots.read(
                lock,
                () -> read(shard, origin -> new LockCommand.Get(origin, lock), LockReply.Document.class)
                        .map(reply -> new LockSnapshot(
                                reply.view(),
                                Shards.owner(ring.view(), shard).map(Member::name),
                                shard,
                                reply.view().bytes())));
    }

    /** Sends a read whose reply may be large. An owner refuses it if too many of those wait. */
    <T extends LockReply> Future<T> read(int shard, Function<AttemptId, LockCommand> command, Class<T> expected) {
        Future<Call.Result> call = call(CallTarget.of(shard), LockCoordinator.REPLY_TIMEOUT, command, () -> true);
        return send(call.map(this::failIfSaturated), expected, Function.identity());
    }

    private Call.Result failIfSaturated(Call.Result replied) {
        if (replied.reply() instanceof LockReply.Refused refused && refused.reason() == Refusal.TOO_MANY) {
            throw locks.coordinator().capacity().refuse(refused.message());
        }
        return replied;
    }

    public Future<Checked> check(CheckArgs args) {
        Optional<FencingToken> token = FencingToken.parse(args.token());
        return send(
                        args.lock(),
                        origin -> new LockCommand.Check(origin, args.lock(), token.orElse(FencingToken.NONE)),
                        LockReply.Checked.class,
                        Function.identity())
                .map(reply -> checked(args, reply));
    }

    private static Checked checked(CheckArgs args, LockReply.Checked reply) {
        long newest = reply.newest().value();
        if (!reply.current() && args.token() < newest) {
            throw new OperationFailure(
                    ErrorCode.STALE,
                    "token: " + args.token() + " (expected: " + newest + ", the newest that was granted)");
        }
        return new Checked(args.lock(), args.token(), reply.current(), newest);
    }

    /**
     * Breaks the leases that the caller names, or those that hold the lock now. The current holders
     * are read only once: the command is retried until the owner replies, and a retry must not
     * break the leases of their successors.
     */
    public Future<Broken> breakLeases(BreakArgs args) {
        if (!args.tokens().isEmpty()) {
            return breakLeases(args, args.tokens(), LockCoordinator.REPLY_TIMEOUT);
        }
        long deadlineNanos = locks.ticker().nanoTime() + LockCoordinator.REPLY_TIMEOUT.toNanos();
        return send(
                        args.lock(),
                        origin -> new LockCommand.Get(origin, args.lock()),
                        LockReply.Document.class,
                        reply -> holders(reply.view(), args.leaseId()))
                .compose(tokens -> tokens.isEmpty()
                        ? Future.succeededFuture(new Broken(args.lock(), List.of()))
                        : breakLeases(
                                args,
                                tokens,
                                Duration.ofNanos(deadlineNanos - locks.ticker().nanoTime())));
    }

    private static List<FencingToken> holders(LockView view, Optional<LeaseId> leaseId) {
        return view.holders().stream()
                .map(LockView.Holder::lease)
                .filter(lease ->
                        leaseId.isEmpty() || leaseId.get().equals(lease.key().leaseId()))
                .map(HeldLease::token)
                .toList();
    }

    private Future<Broken> breakLeases(BreakArgs args, List<FencingToken> tokens, Duration timeout) {
        return send(
                locks.shards().of(args.lock()),
                timeout,
                origin -> new LockCommand.Break(origin, args.lock(), tokens, args.reason()),
                LockReply.Broken.class,
                reply -> new Broken(
                        args.lock(),
                        reply.leases().stream()
                                .map(lease -> new Broken.Lease(lease.token().value(), lease.holder()))
                                .toList()));
    }

    private <T extends LockReply, R> Future<R> send(
            LockName lock, Function<AttemptId, LockCommand> command, Class<T> expected, Function<T, R> result) {
        return send(locks.shards().of(lock), LockCoordinator.REPLY_TIMEOUT, command, expected, result);
    }

    /**
     * Sends one command to the owner of a shard, and converts the reply. Fails with
     * {@code unavailable} if the owner has not replied within the timeout.
     */
    private <T extends LockReply, R> Future<R> send(
            int shard,
            Duration timeout,
            Function<AttemptId, LockCommand> command,
            Class<T> expected,
            Function<T, R> result) {
        return send(call(CallTarget.of(shard), timeout, command, () -> true), expected, result);
    }

    private static <T extends LockReply, R> Future<R> send(
            Future<Call.Result> call, Class<T> expected, Function<T, R> result) {
        return call.map(replied -> {
            if (replied.reply() instanceof LockReply.Refused refused) {
                // These errors do not show the lock's state, so the reader does not matter.
                throw LockDocuments.error(refused, Principal.ANYBODY);
            }
            return result.apply(expected.cast(replied.reply()));
        });
    }

    /** Sends a command that concerns one lease, with the priority of a release. */
    private Future<Call.Result> callForLease(
            LeaseArgs lease, Principal principal, Object connection, Function<AttemptId, LockCommand> command) {
        LeaseKey key = new LeaseKey(lease.lock(), lease.leaseId());
        return afterAdmission(
                lease,
                principal,
                waited -> call(
                        CallTarget.release(locks.shardOf(key), key).from(connection),
                        LockCoordinator.REPLY_TIMEOUT.minus(waited),
                        command,
                        () -> true));
    }

    /**
     * Makes a call once the acquire of its lease has left the coordinator's backlog, so that it
     * cannot overtake the acquire. If the call has a fencing token, the coordinator sends the
     * acquire at once. Otherwise the call waits.
     *
     * @param call gets the time of that wait, which counts toward its timeout
     */
    private <T> Future<T> afterAdmission(LeaseArgs lease, Principal principal, Function<Duration, Future<T>> call) {
        LeaseKey key = new LeaseKey(lease.lock(), lease.leaseId());
        if (lease.token().isPresent()) {
            locks.coordinator().admitNow(key, principal);
        }
        Optional<Future<Void>> admission = locks.coordinator().whenOutOfBacklog(key, principal);
        if (admission.isEmpty()) {
            return call.apply(Duration.ZERO);
        }
        long sinceNanos = locks.ticker().nanoTime();
        return admission
                .get()
                .compose(sent -> call.apply(Duration.ofNanos(locks.ticker().nanoTime() - sinceNanos)));
    }

    private Future<Call.Result> call(
            CallTarget target, Duration timeout, Function<AttemptId, LockCommand> command, BooleanSupplier isWanted) {
        if (locks.isBusy(target)) {
            return Future.failedFuture(locks.coordinator()
                    .capacity()
                    .refuse("requests in flight at this member: " + LockMember.CALL_LIMIT + " (expected: below "
                            + LockMember.CALL_LIMIT + ")"));
        }
        return locks.call(target, timeout, command, isWanted)
                .future()
                .recover(silence -> Future.failedFuture(noReply()));
    }

    static OperationFailure noReply() {
        return LockFailures.unavailable("the owner of the lock did not respond; the outcome is unknown");
    }
}
