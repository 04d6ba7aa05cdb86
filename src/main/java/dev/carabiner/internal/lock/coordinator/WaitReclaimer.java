package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reclaims the waits of this coordinator: every 2 s, it sends the owner of each shard the waits
 * that it has there. So a lost message costs only a moment, and a wait moves to a new owner
 * together with its place in the queue.
 */
public final class WaitReclaimer {
    /** Pause between two regular rounds. */
    public static final Duration RECLAIM_INTERVAL = Duration.ofSeconds(2);

    private final LockRouter router;
    private final Ticker ticker;
    private final Timers timers;
    private final QueuedAcquires queued;
    private final int bulk;

    // Owned by the coordination context.
    private Optional<Timers.Timer> next = Optional.empty();
    private Optional<Round> latest = Optional.empty();
    private boolean closed;

    /**
     * @param bulk how many waits to reclaim in one iteration of the event loop; more would hold up
     *     all other work
     */
    WaitReclaimer(LockPorts ports, LockRouter router, QueuedAcquires queued, int bulk) {
        this.router = router;
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.queued = queued;
        this.bulk = bulk;
    }

    void start() {
        next = Optional.of(timers.after(RECLAIM_INTERVAL, () -> {
            reclaimAll();
            start();
        }));
    }

    void close() {
        closed = true;
        next.ifPresent(Timers.Timer::cancel);
    }

    /** Reclaims every queued wait from the current owner of its shard. */
    public void reclaimAll() {
        latest.ifPresent(Round::stop); // Owners may have changed, and the new round sends every wait.
        Round round = new Round();
        latest = Optional.of(round);
        waiting().forEach((shard, waits) -> round.add(shard, Optional.empty(), waits));
        round.send();
    }

    /**
     * Reclaims the queued waits from one owner. The owner then pushes its grants for them again, in
     * case the first push was lost.
     */
    public void reclaimFrom(String owner) {
        Round round = new Round();
        waiting().forEach((shard, waits) -> {
            if (router.ownerOf(shard).filter(owner::equals).isPresent()) {
                round.add(shard, Optional.of(owner), waits);
            }
        });
        round.send();
    }

    private Map<Integer, List<PendingAcquire>> waiting() {
        return queued.all()
                .filter(this::isWaiting)
                .collect(Collectors.groupingBy(entry -> entry.shard, TreeMap::new, Collectors.toList()));
    }

    /**
     * Reclaims the waits of one shard from the member that has just claimed it. Sends a message
     * even if there are none, because the new owner waits for one from each member.
     */
    public void reclaimWaitsOf(String owner, int shard) {
        Round round = new Round();
        round.add(
                shard,
                Optional.of(owner),
                queued.all()
                        .filter(entry -> entry.shard == shard && isWaiting(entry))
                        .toList());
        round.send();
    }

    /**
     * Returns whether to reclaim this acquire. A wait whose time is over is about to be withdrawn,
     * and an owner that did not know it yet would grant the lock to a caller that no longer waits.
     */
    private boolean isWaiting(PendingAcquire entry) {
        return entry.isIn(AcquirePhase.QUEUED) && !entry.isOverAt(ticker.nanoTime());
    }

    private LockCommand.Wait toWait(PendingAcquire entry) {
        return new LockCommand.Wait(
                entry.invocation, entry.request, entry.ticket.orElseThrow(), entry.waitedMillis(ticker.nanoTime()));
    }

    /** One reclaim, spread over as many iterations of the event loop as it needs. */
    private final class Round {
        /**
         * The origin that all messages of the round share. With an origin of its own, a later
         * message could close an earlier one that it overtakes on the way.
         */
        private final AttemptId origin = router.outbox().openOneWay();

        private final ArrayDeque<Message> left = new ArrayDeque<>();
        private int pieces;

        /**
         * @param owner the recipient; if empty, the member that owns the shard when the
         *     message is sent
         */
        private record Message(int shard, Optional<String> owner, MessagePart part, List<PendingAcquire> entries) {}

        void add(int shard, Optional<String> owner, List<PendingAcquire> waits) {
            int count = Math.max(1, (waits.size() + bulk - 1) / bulk);
            for (int i = 0; i < count; i++) {
                List<PendingAcquire> some = waits.subList(i * bulk, Math.min(waits.size(), (i + 1) * bulk));
                left.add(new Message(shard, owner, new MessagePart(i, count), some));
            }
        }

        void stop() {
            left.clear();
        }

        void send() {
            int sent = 0;
            while (!left.isEmpty() && sent < bulk) {
                Message message = left.remove();
                send(message);
                sent += message.entries().size();
            }
            if (!left.isEmpty() && !closed) {
                timers.after(Timers.afterPiece(++pieces), this::send);
            } else {
                router.outbox().closeOneWay(origin);
            }
        }

        private void send(Message message) {
            // Since the first part was sent, some waits may have been granted or withdrawn.
            List<LockCommand.Wait> waits = message.entries().stream()
                    .filter(WaitReclaimer.this::isWaiting)
                    .map(WaitReclaimer.this::toWait)
                    .toList();
            LockCommand reclaim = new LockCommand.Reclaim(origin, message.part(), waits);
            message.owner()
                    .or(() -> router.ownerOf(message.shard()))
                    .ifPresent(owner -> router.outbox().sendOneWay(owner, message.shard(), reclaim));
        }
    }
}
