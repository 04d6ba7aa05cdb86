package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.ports.SharedRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Decides when each {@link Call} of this member may start, and when it must end. Only a
 * {@link Window} of calls is in flight; the others wait in the {@link UnsentCalls} of their shard.
 */
public final class LockRouter {
    /** The window is larger than that of new acquires, to leave room for renewals and releases. */
    static final int WINDOW_FACTOR = 2;

    /** The number of pending calls, or of acquires in the backlog, that counts as a flood. */
    private static final int FLOOD_THRESHOLD = 500;

    private static final Duration FLOOD_TIMEOUT = Duration.ofSeconds(10);

    private final LockPorts ports;
    private final IntSupplier backlogSize;
    private final CommandOutbox outbox;
    private final CurrentRequest current = new CurrentRequest();
    private final List<ShardRoute> routes = new ArrayList<>();

    // Owned by the coordination context.
    private final Window window;
    /** Takes renewals while the window is full, so that releases cannot keep them waiting. */
    private final Window reserve;
    /** The same for renewals of a few leases. Those of thousands fill a reserve until a slow owner replies. */
    private final Window smallReserve;

    private final Map<Call, Admission> inFlight = new LinkedHashMap<>();

    private final List<UnsentCalls> unsent = new ArrayList<>();
    /** The shards that may have a call to start or to retry at the next flush. */
    private final Set<Integer> ready = new LinkedHashSet<>();

    private int pendingRenewals;
    private int pendingOthers;

    /** Where a call takes room, and since when. */
    private record Admission(Window room, long nanos) {}

    /** @param backlogSize returns how many acquires wait in the {@link AcquireBacklog} */
    public LockRouter(
            LockPorts ports, SharedRing ring, LockSettings settings, MemberSender sender, IntSupplier backlogSize) {
        this.ports = ports;
        this.backlogSize = backlogSize;
        this.outbox = new CommandOutbox(ports, ring, sender, this::startReadyCalls);
        this.window = new Window(WINDOW_FACTOR * settings.limits().window(), settings.shards());
        this.reserve = new Window(settings.limits().window(), settings.shards());
        this.smallReserve = new Window(settings.limits().window(), settings.shards());
        for (int shard = 0; shard < settings.shards(); shard++) {
            int index = shard;
            routes.add(new ShardRoute(shard, ports, ring, outbox, () -> redirectCallsOf(index)));
            unsent.add(new UnsentCalls());
        }
    }

    /**
     * Starts a call that fails after {@code limit}, or once {@code isWanted} is false. In a flood,
     * a release gets more time, because giving it up would leave its lock taken for a time to live.
     */
    public Call call(
            CallTarget target, Duration limit, Function<AttemptId, LockCommand> command, BooleanSupplier isWanted) {
        long start = ports.ticker().nanoTime();
        if (target.priority() != CallPriority.RELEASE) {
            return call(new Call.Plan(target, command, () -> start + limit.toNanos(), isWanted));
        }
        ReleaseTimeout timeout = new ReleaseTimeout(target.shard(), start, limit);
        return call(new Call.Plan(
                target, command, timeout::deadlineNanos, () -> isWanted.getAsBoolean() && timeout.isWorthWaiting()));
    }

    Call call(Call.Plan plan) {
        assert ports.timers().isCurrent() : "not on the coordination context";
        int shard = plan.target().shard();
        Call call = new Call(routes.get(shard), plan, current.id(), this::onEnd);
        count(plan.target(), 1);
        if (routes.get(shard).closed || (unsent.get(shard).isEmpty() && window.hasRoom(shard))) {
            start(call, window);
        } else {
            unsent.get(shard).add(call);
            call.awaitAdmission();
            if (mayStartNext(shard)) {
                startSoon(shard);
            }
        }
        return call;
    }

    /**
     * Returns how many renewals are pending, sent or not; or, for another target, other requests.
     */
    public int pendingLike(CallTarget target) {
        return target.isRenewal() ? pendingRenewals : pendingOthers;
    }

    /** Returns the tracker of the request being served. A call is logged under its request's id. */
    public CurrentRequest current() {
        return current;
    }

    public CommandOutbox outbox() {
        return outbox;
    }

    /** Redirects the calls whose shard has a new owner. */
    public void ringChanged() {
        routes.forEach(ShardRoute::followRing);
        window.reset();
        new ArrayList<>(inFlight.keySet()).forEach(this::redirect);
    }

    /** The same before the ring has arrived, which would have to come from a leader that is busy with its claims. */
    public void onClaimed(MemberMessage.Claimed claim) {
        routes.get(claim.shard()).claimedBy(claim.owner(), claim.ringVersion());
    }

    private void redirectCallsOf(int shard) {
        inFlight.keySet().stream()
                .filter(call -> call.target().shard() == shard)
                .toList()
                .forEach(this::redirect);
    }

    private void redirect(Call call) {
        ownerOf(call.target().shard()).ifPresent(call::onOwner);
    }

    /** Retries the calls whose attempt or reply may have been lost with the connection. */
    public void connectionClosed(String member) {
        routes.forEach(route -> route.notServedBy(member));
        new ArrayList<>(inFlight.keySet()).forEach(call -> call.onConnectionClosed(member));
    }

    /** Fails all calls, and every later one too, because the timers of this member are stopping. */
    public void close() {
        routes.forEach(route -> route.closed = true);
        for (UnsentCalls calls : unsent) {
            while (!calls.isEmpty()) {
                calls.take().fail();
            }
        }
        new ArrayList<>(inFlight.keySet()).forEach(Call::fail);
    }

    /** Whether the oldest call in flight waits for an owner that has not replied for a second, as in a failover. */
    public boolean awaitsOwner() {
        return !inFlight.isEmpty()
                && isSilent(inFlight.keySet().iterator().next().target().shard(), Call.ATTEMPT_TIMEOUT);
    }

    Optional<String> ownerOf(int shard) {
        return routes.get(shard).owner();
    }

    /** Returns the round trips of a command for this shard. */
    Duration pathOf(int shard) {
        return ports.distances().get().pathTo(ownerOf(shard).orElse(""));
    }

    boolean isSilent(int shard, Duration time) {
        return routes.get(shard).isSilentFor(time);
    }

    private void start(Call call, Window room) {
        inFlight.put(call, new Admission(room, ports.ticker().nanoTime()));
        room.enter(call.target().shard(), call.target().weight());
        call.attempt();
    }

    private void onEnd(Call call) {
        int shard = call.target().shard();
        count(call.target(), -1);
        Admission admission = inFlight.remove(call);
        if (admission == null) {
            unsent.get(shard).remove(call);
            return;
        }
        admission.room().leave(shard, call.target().weight());
        window.adapt(pathOf(shard).toNanos(), ports.ticker().nanoTime() - admission.nanos());
        if (!unsent.get(shard).isEmpty() || routes.get(shard).hasOverdueAttempts()) {
            startSoon(shard);
        }
    }

    /** The next call starts at the flush, because the caller may be in the middle of a change. */
    private void startSoon(int shard) {
        ready.add(shard);
        outbox.flushSoon();
    }

    private void startReadyCalls() {
        while (!ready.isEmpty()) {
            int shard = ready.iterator().next();
            ready.remove(shard);
            routes.get(shard).retryLostAttempts();
            while (mayStartNext(shard)) {
                Window room = roomOfNext(shard);
                start(unsent.get(shard).take(), room);
            }
        }
    }

    private boolean mayStartNext(int shard) {
        return !unsent.get(shard).isEmpty() && roomOfNext(shard).hasRoom(shard);
    }

    private Window roomOfNext(int shard) {
        UnsentCalls calls = unsent.get(shard);
        if (window.hasRoom(shard) || !calls.hasRenewals()) {
            return window;
        }
        return calls.hasSmallRenewals() ? smallReserve : reserve;
    }

    private void count(CallTarget target, int sign) {
        if (target.isRenewal()) {
            pendingRenewals += sign * target.requests();
        } else {
            pendingOthers += sign * target.requests();
        }
    }

    /** How long a release may take. A flood counts even if it begins after the release, or ends before it. */
    private final class ReleaseTimeout {
        private final int shard;
        private final long startNanos;
        private final Duration limit;
        private boolean metFloodOfAcquires;
        private boolean metFloodOfCalls;

        ReleaseTimeout(int shard, long startNanos, Duration limit) {
            this.shard = shard;
            this.startNanos = startNanos;
            this.limit = limit;
        }

        long deadlineNanos() {
            metFloodOfAcquires |= backlogSize.getAsInt() >= FLOOD_THRESHOLD;
            metFloodOfCalls |= pendingOthers >= FLOOD_THRESHOLD;
            return startNanos + (metFloodOfAcquires || metFloodOfCalls ? FLOOD_TIMEOUT : limit).toNanos();
        }

        /**
         * While the owner replies to other calls, the release keeps its place in the queue. If it
         * failed, the holder would only retry it at the end of the queue.
         */
        boolean isWorthWaiting() {
            // A flood of acquires can stall an owner for seconds.
            Duration silence = metFloodOfAcquires ? limit.multipliedBy(2) : limit;
            return ports.ticker().nanoTime() - startNanos < silence.toNanos() || !isSilent(shard, silence);
        }
    }
}
