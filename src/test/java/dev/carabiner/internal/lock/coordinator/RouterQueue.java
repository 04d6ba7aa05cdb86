package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.ordering.LeaseOp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adapts the unsent calls of a router to the contract of the ordering rule. */
public final class RouterQueue {
    private RouterQueue() {}

    /** The router is congested by a full window. The owner then replies to one call at a time. */
    public static List<LeaseOp> drain(List<LeaseOp> arrivals) {
        ManualTime time = new ManualTime();
        ManualRing ring = new ManualRing();
        ring.show(ManualRing.viewOf(1, List.of("owner"), List.of()));
        List<LockCommand> sent = new ArrayList<>();
        LockRouter router = new LockRouter(
                new LockPorts(
                        "me",
                        time,
                        time,
                        new ScriptedBus(),
                        shard -> new ScriptedRegister(time),
                        () -> Distances.NONE,
                        () -> Reach.NONE,
                        LockObserver.NONE),
                ring,
                new LockSettings(
                        1, true, Duration.ZERO, Duration.ZERO, TestLimits.withWindow(LockLimits.DEFAULT, 1), 1, 1, 0),
                (to, message) -> ((MemberMessage.Commands) message).items().forEach(item -> sent.add(item.command())),
                () -> 0);
        Stream.concat(LeaseOp.fillers(LeaseOp.ACQUIRE, LockRouter.WINDOW_FACTOR).stream(), arrivals.stream())
                .forEach(request -> {
                    Call _ = router.call(target(request), Duration.ofSeconds(2), request::command, () -> true);
                });
        time.settle();
        for (int i = 0; i < sent.size(); i++) {
            router.outbox()
                    .onReplies(List.of(new MemberMessage.Replies.AttemptReply(
                            sent.get(i).origin().number(), new LockReply.Released(FencingToken.NONE))));
            time.settle();
        }
        return sent.stream().map(LeaseOp::of).toList();
    }

    private static CallTarget target(LeaseOp request) {
        return switch (request.op()) {
            case LeaseOp.ACQUIRE -> CallTarget.acquire(0, request.lease());
            case LeaseOp.RENEW, LeaseOp.RENEW_ALL -> CallTarget.renewal(0, request.leases());
            default -> CallTarget.release(0, request.lease());
        };
    }
}
