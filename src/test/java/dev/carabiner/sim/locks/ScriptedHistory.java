package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes a history by hand, so that a test can show a check what no correct member does. It has one
 * lock, one owner and one coordinator. Each event takes a millisecond.
 */
final class ScriptedHistory {
    static final LockName LOCK = new LockName("jobs");
    static final String COORDINATOR = "coordinator";
    private static final String OWNER = "owner";

    private final SimScheduler scheduler = new SimScheduler(1);
    private final LockHistory history = new LockHistory(scheduler, key -> 0, 0);
    private final List<Stand> stands = new ArrayList<>();
    private FencingToken lastToken = new FencingToken(1);
    private long attempts;
    private long epoch = 1;
    private int life;

    ScriptedHistory() {
        history.stands().add(stands);
        stands.add(new Stand(0, life, 0, 0, "nobody", Optional.empty()));
        commit();
    }

    /** An exclusive lease of 10 s. */
    static HeldLease lease(String id, long token) {
        return lease(new LeaseRequest(key(id), LockMode.EXCLUSIVE, 1, 1, 10_000, id, "{}", ""), token);
    }

    static HeldLease lease(LeaseRequest request, long token) {
        return new HeldLease(request, new FencingToken(token), request.ttlMillis(), 0, List.of());
    }

    static LeaseKey key(String id) {
        return new LeaseKey(LOCK, new LeaseId(id));
    }

    LockHistory history() {
        return history;
    }

    void pass(Duration time) {
        scheduler.runFor(time);
    }

    /** Writes a value with exactly these leases. */
    void commit(HeldLease... leases) {
        pass(Duration.ofMillis(1));
        for (HeldLease lease : leases) {
            lastToken = lastToken.atLeast(lease.token());
        }
        ShardState state = new ShardState(
                epoch,
                Optional.of(OWNER),
                "",
                lastToken,
                leases.length == 0 ? Map.of() : Map.of(LOCK, List.of(leases)),
                Map.of());
        stands.add(new Stand(0, life, history.now(), history.now(), OWNER, Optional.of(state)));
    }

    /** Uses up a token, as a lease does that is granted and ended in one batch. */
    void useUpToken() {
        lastToken = lastToken.next();
        commit();
    }

    /** Loses the last commits. The owner claims an older copy that has these leases. */
    void restore(HeldLease... leases) {
        pass(Duration.ofMillis(1));
        history.lost();
        stands.add(new Stand(0, ++life, history.now(), history.now(), "nobody", Optional.empty()));
        epoch++;
        commit(leases);
    }

    /** Delivers a command to the owner. */
    AttemptId send(Function<AttemptId, LockCommand> command) {
        AttemptId attempt = new AttemptId(COORDINATOR, ++attempts);
        MemberMessage.Commands.ShardCommand item =
                new MemberMessage.Commands.ShardCommand(0, command.apply(attempt), Optional.empty());
        deliver(COORDINATOR, OWNER, new MemberMessage.Commands(1, COORDINATOR, 0, List.of(item)));
        return attempt;
    }

    void reply(AttemptId to, LockReply reply) {
        reply(OWNER, to, reply);
    }

    void reply(String owner, AttemptId to, LockReply reply) {
        MemberMessage.Replies.AttemptReply item = new MemberMessage.Replies.AttemptReply(to.number(), reply);
        deliver(owner, COORDINATOR, new MemberMessage.Replies(1, List.of(item)));
    }

    void push(Push... pushes) {
        deliver(OWNER, COORDINATOR, new MemberMessage.Pushed(1, List.of(pushes)));
    }

    private void deliver(String from, String to, MemberMessage message) {
        pass(Duration.ofMillis(1));
        history.sent(from, to, MemberMessageCodec.encode(message)).run();
    }
}
