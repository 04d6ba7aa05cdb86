package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Ask;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the owners of their shards, and repeats each one until an answer comes or the
 * caller's deadline has passed. Members do not forward commands. A member that does not own the
 * shard answers {@code moved}; the router then reads the ring again and sends the command to the
 * owner that it names. Each repeat has a new number. The reply tells which attempt it answers, and
 * so from when a lease counts.
 *
 * <p>Only a {@link Window} of calls is in flight. The rest waits here, where renewals pass it.
 */
public final class LockRouter {
    /**
     * How long a call waits for an answer before its next attempt. A lost message costs this much,
     * unless it was lost with its connection.
     */
    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
    /**
     * Pause before the next attempt while the ring names no newer owner, or while the connection to
     * the owner closes again and again.
     */
    private static final Duration RETRY_DELAY = Duration.ofMillis(25);
    /**
     * How many attempts of one call stay open. With fewer, a slow owner would never answer
     * one in time.
     */
    private static final int OPEN_ATTEMPTS = 4;

    /** After so many answers {@code moved}, the ring is slow to arrive, and the pause is so many times as long. */
    private static final int QUICK_MOVES = 10;

    /** The window of all calls is so many times that of new acquires, which leaves room for renewals and releases. */
    static final int WINDOW_FACTOR = 2;

    private final String memberId;
    private final Ticker ticker;
    private final Timers timers;
    private final SharedRing ring;
    private final BiConsumer<String, MemberMessage> send;

    // Owned by the coordination context.
    /** By their numbers, which rise: the first is the lowest. */
    private final Map<Long, Attempt> open = new LinkedHashMap<>();

    /** The numbers under which commands without an answer are still to come, the lowest first. */
    private final Set<Long> telling = new LinkedHashSet<>();

    private final Set<Call> calls = new LinkedHashSet<>();
    private final Window window;
    private final List<Line> lines;

    /** The lines that may have something to send. */
    private final Set<Line> stirred = new LinkedHashSet<>();

    private int urgentRequests;
    private int otherRequests;
    private final Map<String, List<Ask.Asked>> outbox = new LinkedHashMap<>();
    private final CurrentRequest current = new CurrentRequest();
    private final Map<Integer, Optional<String>> owners = new HashMap<>();
    private @Nullable RingView ownersView;
    private boolean flushing;
    private boolean closed;
    private long lastNumber;

    public LockRouter(LockPorts ports, SharedRing ring, LockSettings settings, BiConsumer<String, MemberMessage> send) {
        this.window = new Window(WINDOW_FACTOR * settings.limits().window(), settings.shards());
        this.lines = IntStream.range(0, settings.shards()).mapToObj(Line::new).toList();
        this.memberId = ports.memberId();
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.ring = ring;
        this.send = send;
    }

    /**
     * The outcome of a call: the reply, and when the attempt that it answers was sent.
     *
     * @param repeated whether another attempt was sent too, and may have been carried out
     */
    public record Answered(LockReply reply, long sentNanos, boolean repeated) {}

    /**
     * Reports that no answer came before the deadline. Whether the command took effect is
     * not known.
     */
    static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unanswered() {
            super("the owner did not respond in time", null, false, false);
        }
    }

    private record Attempt(Call call, long sentNanos) {}

    /** The way to the owner of one shard. */
    private static final class Line {
        final int shard;
        final UnsentCalls unsent = new UnsentCalls();
        final LossProbe upkeep = new LossProbe();
        final LossProbe others = new LossProbe();

        /** When the first call began that was made after the last answer. */
        OptionalLong silentNanos = OptionalLong.empty();

        Line(int shard) {
            this.shard = shard;
        }
    }

    /** One command on its way to its owner, with all its attempts. */
    public final class Call {
        final Errand errand;
        long newestAttempt;
        private final int shard;
        private final Line line;
        private LossProbe probe;
        private int moves;
        private int sends;
        private boolean ended;
        private final Function<AttemptId, LockCommand> command;
        private final long deadlineNanos;
        private final BooleanSupplier isWanted;
        private final Optional<RequestId> request = current.id();
        private final Promise<Answered> promise = Promise.promise();
        private final List<Long> attempts = new ArrayList<>(1);
        private Optional<String> owner = Optional.empty();
        private long lastSentNanos;
        private Optional<Timers.Timer> timer = Optional.empty();

        private Call(
                Errand errand, Function<AttemptId, LockCommand> command, long deadlineNanos, BooleanSupplier isWanted) {
            this.errand = errand;
            this.shard = errand.shard();
            this.line = lines.get(shard);
            this.probe = line.others;
            this.command = command;
            this.deadlineNanos = deadlineNanos;
            this.isWanted = isWanted;
        }

        /**
         * Returns the answer, or fails with {@link Unanswered}. Never completes after
         * {@link #abandon}.
         */
        public Future<Answered> future() {
            return promise.future();
        }

        /**
         * Stops repeating the command, and ignores its answers from now on. What was already sent
         * may still take effect.
         */
        void abandon() {
            if (ended) {
                return;
            }
            ended = true;
            count(errand, -1);
            timer.ifPresent(Timers.Timer::cancel);
            timer = Optional.empty();
            attempts.forEach(open::remove);
            attempts.clear();
            probe.forget(this);
            if (calls.remove(this)) {
                window.leave(shard, errand.places());
                stir(line);
            } else {
                line.unsent.remove(this);
            }
        }

        private void begin() {
            calls.add(this);
            window.enter(shard, errand.places());
            attempt();
        }

        private void fail() {
            abandon();
            promise.tryFail(new Unanswered());
        }

        private void timedOut() {
            long now = ticker.nanoTime();
            if (now - deadlineNanos >= 0 || !isWanted.getAsBoolean() || probe.repeats(this, now)) {
                attempt();
            } else {
                after(ATTEMPT_TIMEOUT, this::timedOut);
            }
        }

        private void attempt() {
            timer.ifPresent(Timers.Timer::cancel);
            long now = ticker.nanoTime();
            if (closed || now - deadlineNanos >= 0 || !isWanted.getAsBoolean()) {
                fail();
                return;
            }
            probe.forget(this);
            if (line.silentNanos.isEmpty()) {
                line.silentNanos = OptionalLong.of(now);
            }
            owner = ownerOf(shard);
            if (owner.isPresent()) {
                sendTo(owner.get(), now);
                after(ATTEMPT_TIMEOUT, this::timedOut);
            } else {
                again(RETRY_DELAY);
            }
        }

        private void sendTo(String to, long now) {
            long number = ++lastNumber;
            while (attempts.size() >= OPEN_ATTEMPTS) {
                open.remove(attempts.remove(0));
            }
            attempts.add(number);
            lastSentNanos = now;
            open.put(number, new Attempt(this, now));
            newestAttempt = number;
            sends++;
            LockCommand made = command.apply(new AttemptId(memberId, number));
            probe = made instanceof LockCommand.Upkeep ? line.upkeep : line.others;
            post(to, new Ask.Asked(shard, made, request));
        }

        private void again(Duration pause) {
            probe.forget(this);
            after(pause, this::attempt);
        }

        private void after(Duration pause, Runnable step) {
            timer.ifPresent(Timers.Timer::cancel);
            long leftNanos = Math.max(0, deadlineNanos - ticker.nanoTime());
            Duration left = Duration.ofMillis(leftNanos / 1_000_000 + 1);
            timer = Optional.of(timers.after(pause.compareTo(left) < 0 ? pause : left, step));
        }

        private void answered(Long number, long sent, LockReply reply) {
            attempts.remove(number);
            if (reply instanceof LockReply.Moved moved) {
                moved(moved.ringVersion());
            } else {
                probe.answered(number);
                line.silentNanos = OptionalLong.empty();
                abandon();
                promise.complete(new Answered(reply, sent, sends > 1));
            }
        }

        private void connectionClosed() {
            Duration sinceLast = Duration.ofNanos(ticker.nanoTime() - lastSentNanos);
            if (sinceLast.compareTo(RETRY_DELAY) >= 0) {
                attempt();
            } else {
                again(RETRY_DELAY.minus(sinceLast));
            }
        }

        private void moved(long version) {
            // A newer ring redirects every call that it concerns, at once. Until it arrives, or if
            // the owner knows an older ring than this member, the call can only ask again.
            ring.hint(version);
            again(RETRY_DELAY.multipliedBy(++moves > QUICK_MOVES ? QUICK_MOVES : 1));
        }
    }

    /**
     * Starts a call. {@code command} makes the command of each attempt from the attempt's origin.
     */
    public Call call(int shard, Function<AttemptId, LockCommand> command, long deadlineNanos) {
        return call(Errand.of(shard), command, deadlineNanos, () -> true);
    }

    /**
     * Starts a call that ends as unanswered, instead of being repeated, once
     * {@code isWanted} says no.
     */
    public Call call(
            Errand errand, Function<AttemptId, LockCommand> command, long deadlineNanos, BooleanSupplier isWanted) {
        assert timers.isCurrent() : "not on the coordination context";
        Call call = new Call(errand, command, deadlineNanos, isWanted);
        count(errand, 1);
        if (closed || (call.line.unsent.isEmpty() && window.hasRoom(call.shard))) {
            call.begin();
        } else {
            call.line.unsent.add(call);
            call.timer = Optional.of(timers.after(Duration.ofNanos(deadlineNanos - ticker.nanoTime()), call::fail));
        }
        return call;
    }

    private void count(Errand errand, int sign) {
        if (errand.urgent()) {
            urgentRequests += sign * errand.size();
        } else {
            otherRequests += sign * errand.size();
        }
    }

    /** Sends in a later task: the caller may be in the middle of a change. */
    private void stir(Line line) {
        if (!line.unsent.isEmpty() || line.upkeep.hasOverdue() || line.others.hasOverdue()) {
            stirred.add(line);
            flushSoon();
        }
    }

    private void sendWaiting(Line line) {
        List<Call> lost = new ArrayList<>(line.upkeep.lost());
        lost.addAll(line.others.lost());
        lost.sort(Comparator.comparingLong(call -> call.newestAttempt));
        for (Call call : lost) {
            if (!call.ended) {
                call.attempt();
            }
        }
        while (!line.unsent.isEmpty() && window.hasRoom(line.shard)) {
            line.unsent.take().begin();
        }
    }

    /** Whether the shard has no owner, or that has answered nothing for so long although it was asked. */
    public boolean isSilent(int shard, Duration time) {
        OptionalLong since = lines.get(shard).silentNanos;
        return ownerOf(shard).isEmpty()
                || (since.isPresent() && ticker.nanoTime() - since.getAsLong() >= time.toNanos());
    }

    /**
     * Ends all calls as unanswered, and every later one too: what would repeat or end them stops
     * with this member.
     */
    public void close() {
        closed = true;
        for (Line line : lines) {
            while (!line.unsent.isEmpty()) {
                line.unsent.take().fail();
            }
        }
        new ArrayList<>(calls).forEach(Call::fail);
    }

    /**
     * Returns the tracker of the request that is being carried out. Each call belongs to the
     * request that it was started for.
     */
    public CurrentRequest current() {
        return current;
    }

    /** Returns how many requests are under way that are as urgent as this one, sent or not. */
    public int underWay(Errand like) {
        return like.urgent() ? urgentRequests : otherRequests;
    }

    public long lastAttempt() {
        return lastNumber;
    }

    /** Returns the origin of the next attempt, for commands that have no answer. It is open until {@link #told}. */
    AttemptId nextOrigin() {
        telling.add(++lastNumber);
        return new AttemptId(memberId, lastNumber);
    }

    /** Notes that no further command of this origin follows. */
    void told(AttemptId origin) {
        telling.remove(origin.number());
    }

    /** Sends a command that has no answer, once. */
    void tell(String to, int shard, LockCommand command) {
        post(to, new Ask.Asked(shard, command));
    }

    /** Takes replies to attempts. Replies to closed attempts come too late, and are ignored. */
    public void answered(List<MemberMessage.Answer.Answered> replies) {
        for (MemberMessage.Answer.Answered reply : replies) {
            Attempt attempt = open.remove(reply.number());
            if (attempt != null) {
                attempt.call().answered(reply.number(), attempt.sentNanos(), reply.reply());
            }
        }
    }

    /**
     * Repeats at once every call whose last attempt went to a member that is no longer the owner.
     */
    public void ringChanged(RingView view) {
        for (Call call : new ArrayList<>(calls)) {
            Optional<String> now = Shards.owner(view, call.shard).map(member -> member.id());
            if (now.isPresent() && !now.equals(call.owner) && calls.contains(call)) {
                call.attempt();
            }
        }
    }

    /**
     * Repeats every call whose last attempt went to that member: the attempt or its answer may be
     * lost with the connection. The attempt stays open, because the member may have carried it out.
     */
    public void connectionClosed(String member) {
        for (Call call : new ArrayList<>(calls)) {
            if (call.owner.filter(member::equals).isPresent() && calls.contains(call)) {
                call.connectionClosed();
            }
        }
    }

    /** Returns the member that owns the shard according to the ring. */
    @SuppressWarnings("ReferenceEquality") // A view is immutable, and comparing two costs more than a lookup.
    Optional<String> ownerOf(int shard) {
        RingView view = ring.view();
        if (view != ownersView) {
            ownersView = view;
            owners.clear();
        }
        return owners.computeIfAbsent(shard, absent -> Shards.owner(view, shard).map(member -> member.id()));
    }

    /**
     * Queues a command. All commands to one member in one turn of the event loop travel in
     * one message.
     */
    private void post(String to, Ask.Asked asked) {
        outbox.computeIfAbsent(to, member -> new ArrayList<>()).add(asked);
        flushSoon();
    }

    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            Timers.Timer unused = timers.after(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        while (!stirred.isEmpty()) {
            Line line = stirred.iterator().next();
            stirred.remove(line);
            sendWaiting(line);
        }
        flushing = false;
        Map<String, List<Ask.Asked>> ready = new LinkedHashMap<>(outbox);
        outbox.clear();
        long ackedBelow =
                open.isEmpty() ? lastNumber + 1 : open.keySet().iterator().next();
        if (!telling.isEmpty()) {
            ackedBelow = Math.min(ackedBelow, telling.iterator().next());
        }
        for (List<Ask.Asked> asked : ready.values()) {
            // A command that expects no reply counts as open, like any other, until it is sent.
            for (Ask.Asked item : asked) {
                ackedBelow = Math.min(ackedBelow, item.command().origin().number());
            }
        }
        long lowest = ackedBelow;
        ready.forEach((to, asked) -> send.accept(to, new Ask(ring.view().version(), memberId, lowest, asked)));
    }
}
