package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.DrainArgs;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Drains members, for {@code members.drain}. Any member accepts the request, and forwards it to the
 * target over the event bus. The target leaves as it does on a signal, and responds once it is out
 * of the ring and has handed over all its shards. Only then does it close its sockets, leave the
 * register and stop. A retry while the target is leaving waits for the same drain.
 */
public final class MemberDrain {
    /** How long the target waits for its handover before it responds. That of a large table may take longer. */
    private static final long HANDOVER_TIMEOUT_MILLIS = 5_000;
    /** A target that is silent for longer is unreachable. */
    private static final long RESPONSE_TIMEOUT_MILLIS = 7_000;

    private static final String ADDRESS = "carabiner.drain.";
    private static final Logger LOG = System.getLogger(MemberDrain.class.getName());

    private final Vertx vertx;
    private final SharedRing ring;
    private final String memberId;
    private final Supplier<RaftStatus> voters;
    private final Supplier<Future<Void>> leaving;
    private final MessageConsumer<Object> consumer;

    /**
     * @param leaving makes this member leave; its future completes when other members serve its
     *     shards
     */
    public MemberDrain(
            Vertx vertx,
            SharedRing ring,
            String memberId,
            Supplier<RaftStatus> voters,
            Supplier<Future<Void>> leaving) {
        this.vertx = vertx;
        this.ring = ring;
        this.memberId = memberId;
        this.voters = voters;
        this.leaving = leaving;
        this.consumer = vertx.eventBus().consumer(ADDRESS + memberId);
        consumer.handler(request ->
                drainSelf().onSuccess(gone -> request.reply("gone")).onFailure(cause -> fail(cause, request::fail)));
        consumer.completion()
                .onFailure(reason -> LOG.log(Level.WARNING, "this member cannot be drained remotely", reason));
    }

    private interface FailableRequest {
        void fail(int code, String message);
    }

    private static void fail(Throwable cause, FailableRequest request) {
        ErrorCode code = cause instanceof OperationFailure failure ? failure.code() : ErrorCode.UNAVAILABLE;
        request.fail(code.status(), String.valueOf(cause.getMessage()));
    }

    /** Drains the named member, which may be this one. */
    Future<JsonObject> drain(DrainArgs args) {
        // Not left to the target, which may be out of reach: the caller would read that it may be leaving.
        if (voters.get().isOnlyVoter(args.name())) {
            return refusal("the only voter");
        }
        JsonObject result = new JsonObject().put("name", args.name()).put("drained", true);
        // Refresh the ring: the target may have joined or left a moment ago.
        return freshRing()
                .recover(noResponse -> Future.failedFuture(LockFailures.unavailable(
                        "the ring register is not responding; the cluster may have no quorum")))
                .map(view -> find(view, args))
                .compose(member -> member.id().equals(memberId) ? drainSelf() : forward(member))
                .map(gone -> result);
    }

    private Future<RingView> freshRing() {
        return ring.refresh().timeout(1, TimeUnit.SECONDS);
    }

    private static Member find(RingView view, DrainArgs args) {
        return view.member(args.name())
                .orElseThrow(
                        () -> new OperationFailure(
                                ErrorCode.NOT_FOUND,
                                "name: " + args.name()
                                        + " (expected: the name of a running member; one that has died or left needs no drain)"));
    }

    private Future<Void> forward(Member member) {
        return vertx.eventBus()
                .request(ADDRESS + member.id(), "", new DeliveryOptions().setSendTimeout(RESPONSE_TIMEOUT_MILLIS))
                .<Void>mapEmpty()
                .recover(failure -> isRefusal(failure) ? Future.failedFuture(refused(failure)) : succeedIfGone(member));
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE;
    }

    private static OperationFailure refused(Throwable failure) {
        boolean conflict = ((ReplyException) failure).failureCode() == ErrorCode.CONFLICT.status();
        return new OperationFailure(
                conflict ? ErrorCode.CONFLICT : ErrorCode.UNAVAILABLE, String.valueOf(failure.getMessage()));
    }

    /**
     * Succeeds if the member that did not respond has left the ring. It may have been at the end of
     * its shutdown, when it no longer receives requests.
     */
    private Future<Void> succeedIfGone(Member member) {
        OperationFailure noResponse = LockFailures.unavailable(
                member.name() + " did not respond; it may or may not be leaving (see GET /v1/members)");
        return freshRing()
                .compose(view ->
                        view.members().stream().anyMatch(other -> other.id().equals(member.id()))
                                ? Future.failedFuture(noResponse)
                                : Future.<Void>succeededFuture())
                .recover(unknown -> Future.failedFuture(noResponse));
    }

    private Future<Void> drainSelf() {
        // Refresh the ring here too: other members may have joined or left a moment ago.
        return freshRing()
                .otherwise(noResponse -> ring.view())
                .compose(view -> isLast(view) ? refusal("the last active member") : leave());
    }

    private boolean isLast(RingView view) {
        return view.members().stream()
                .noneMatch(other -> !other.id().equals(memberId) && other.state() == MemberState.ACTIVE);
    }

    private static <T> Future<T> refusal(String target) {
        return Future.failedFuture(new OperationFailure(
                ErrorCode.CONFLICT,
                target + " cannot be drained, because no other member could take over"
                        + " (expected: another member; to stop the whole cluster, stop its processes)"));
    }

    private Future<Void> leave() {
        LOG.log(Level.INFO, "an operator is draining this member");
        return leaving.get()
                .timeout(HANDOVER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .recover(cause -> Future.failedFuture(
                        cause instanceof TimeoutException
                                ? LockFailures.unavailable(
                                        "shards not taken over within 5 s (the member leaves anyway)")
                                : cause));
    }

    /** Stops listening for requests. */
    public Future<Void> close() {
        return consumer.unregister();
    }
}
