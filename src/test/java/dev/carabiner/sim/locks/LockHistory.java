package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Records all that happened in a run, as seen from outside. Times are true times, in nanoseconds
 * since the beginning.
 */
public final class LockHistory implements SimBus.Tap, SimGroup.Events {
    private final SimScheduler scheduler;
    private final ToIntFunction<LeaseKey> shardOf;
    private final double drift;

    // Owned by the simulation, which has one thread.
    private final List<Call> calls = new ArrayList<>();
    private final List<Hold> holds = new ArrayList<>();
    private final List<Demand> demands = new ArrayList<>();
    private final Map<AttemptId, Asked> asked = new LinkedHashMap<>();
    private final List<Said> said = new ArrayList<>();
    private final Map<Hearing, NavigableMap<Long, Long>> closedBelow = new HashMap<>();
    private final Map<String, Integer> reached = new TreeMap<>();
    private BiConsumer<String, Push.GrantedFromQueue> grantListener = (owner, grant) -> {};
    private final List<Heard> heard = new ArrayList<>();
    private final SentPushes pushes = new SentPushes();
    private final Map<LeaseKey, Ticket> handedTickets = new HashMap<>();
    private final List<Handed> handed = new ArrayList<>();
    private final Map<Handed, Set<Integer>> handedParts = new HashMap<>();
    private final Map<String, Long> gone = new HashMap<>();
    private final Map<String, Long> expelled = new HashMap<>();
    private final Set<Told> told = new HashSet<>();
    private final List<Long> losses = new ArrayList<>();
    private final NavigableMap<Long, Boolean> parkedSince = new TreeMap<>();
    private final NavigableMap<Long, Long> floors = new TreeMap<>();
    private final List<Long> begunAnew = new ArrayList<>();
    private final List<List<Stand>> stands = new ArrayList<>();
    private @Nullable Breaks breaks;
    private @Nullable GrantAnswers answers;
    private @Nullable Map<LeaseKey, List<Asked>> commandsByKey;

    /** An answer as an owner sent it. */
    public record Said(String owner, AttemptId to, LockReply reply, long atNanos) {}

    /** A push that has reached its coordinator. */
    public record Heard(Push push, long atNanos) {}

    /** An owner, and a coordinator whose messages reach it. */
    private record Hearing(String owner, String coordinator) {}

    /**
     * A handover that a member received for a state: all waits and, if it is {@code whole}, all
     * tombstones too.
     */
    public record Handed(String to, String commitId, long atNanos, boolean whole) {}

    /** A claim that a member was told of. */
    private record Told(int shard, long epoch, String member) {}

    /** @param drift the largest difference in rate between any two clocks; 0.01 is 1 % */
    public LockHistory(SimScheduler scheduler, ToIntFunction<LeaseKey> shardOf, double drift) {
        this.scheduler = scheduler;
        this.shardOf = shardOf;
        this.drift = drift;
    }

    static String seconds(long nanos) {
        return String.format("%.6f", nanos / 1e9);
    }

    public long now() {
        return scheduler.nowNanos();
    }

    public double drift() {
        return drift;
    }

    public Call call(String client, Call.Kind kind, LeaseKey key, String member) {
        Call call = new Call(calls.size() + 1, client, kind, key, member, scheduler.nowNanos());
        calls.add(call);
        return call;
    }

    public Hold hold(String client, LeaseRequest request, long token, long untilNanos) {
        Hold hold = new Hold(client, request, token, scheduler.nowNanos(), untilNanos);
        holds.add(hold);
        return hold;
    }

    public Demand demand(String name, Demand.Kind kind, Demand.Origin origin) {
        Demand demand = new Demand(name, kind, origin, now());
        demands.add(demand);
        return demand;
    }

    List<Demand> demands() {
        return demands;
    }

    List<Work> works() {
        return demands.stream().flatMap(demand -> demand.works.stream()).toList();
    }

    @Override
    public void reached(String what) {
        reached.merge(what, 1, Integer::sum);
    }

    /** How often each such event happened. */
    public Map<String, Integer> reached() {
        return reached;
    }

    /**
     * How many batches broke leases for more than one request. An owner sends all answers of a
     * batch at one moment.
     */
    public int batchesOfBreaks() {
        record Batch(String owner, int shard, long atNanos) {}
        Set<Batch> first = new HashSet<>();
        Set<Batch> more = new HashSet<>();
        for (Said answer : said) {
            if (answer.reply() instanceof LockReply.Broken) {
                int shard = Objects.requireNonNull(asked.get(answer.to())).shard;
                Batch batch = new Batch(answer.owner(), shard, answer.atNanos());
                if (!first.add(batch)) {
                    more.add(batch);
                }
            }
        }
        return more.size();
    }

    /**
     * Sets the listener that is told of each owner that has just granted a lock to a wait, and of
     * the grant, before the coordinator hears of it.
     */
    public void onGrantFromQueue(BiConsumer<String, Push.GrantedFromQueue> listener) {
        grantListener = listener;
    }

    /** Notes that a member has ended, or was seen to have left the ring. */
    public void gone(String member) {
        gone.putIfAbsent(member, scheduler.nowNanos());
    }

    /** Notes that a member was seen to vanish from the ring without a drain. Owners drop its waits then. */
    public void expelled(String member) {
        expelled.putIfAbsent(member, scheduler.nowNanos());
    }

    boolean isExpelled(String member, long nanos) {
        return expelled.getOrDefault(member, Long.MAX_VALUE) <= nanos;
    }

    /** Whether the owner that made the claim counted this member as part of the ring. */
    boolean isTold(Stand claim, String member) {
        return told.contains(new Told(claim.shard(), claim.epoch(), member));
    }

    boolean isGone(String member, long nanos) {
        return gone.getOrDefault(member, Long.MAX_VALUE) <= nanos;
    }

    /** Notes that all registers were lost. */
    public void lost() {
        losses.add(scheduler.nowNanos());
    }

    @Override
    public void led(boolean parked) {
        parkedSince.put(scheduler.nowNanos(), parked);
    }

    @Override
    public void raised(long floor) {
        reached("a token floor");
        floors.merge(scheduler.nowNanos(), Math.max(floor, floorBefore(Long.MAX_VALUE)), Math::max);
    }

    /** The highest token floor that was applied before then. */
    long floorBefore(long nanos) {
        Map.Entry<Long, Long> last = floors.lowerEntry(nanos);
        return last == null ? 0 : last.getValue();
    }

    @Override
    public void goneOnAlone(boolean told) {
        reached(told ? "a group begun anew" : "a member gone on alone");
        if (told) {
            begunAnew.add(scheduler.nowNanos());
        }
    }

    /** When an operator had a voter begin anew. */
    List<Long> begunAnew() {
        return begunAnew;
    }

    @Override
    public void commitsLost() {
        reached("a group begun anew without the last commits");
        lost();
    }

    /** The length of this span, without the times at which the registers had too few voters. */
    long servedNanos(long fromNanos, long untilNanos) {
        long served = 0;
        for (long at = fromNanos; at < untilNanos; ) {
            Map.Entry<Long, Boolean> state = parkedSince.floorEntry(at);
            long next = Math.min(untilNanos, Objects.requireNonNullElse(parkedSince.higherKey(at), untilNanos));
            served += state != null && state.getValue() ? 0 : next - at;
            at = next;
        }
        return served;
    }

    /** The first time from then on at which all registers were lost. */
    Optional<Long> lossAfter(long nanos) {
        return losses.stream().filter(loss -> loss >= nanos).findFirst();
    }

    @Override
    public Runnable sent(String from, String to, Buffer bytes) {
        MemberMessage message = MemberMessageCodec.decode(bytes);
        scheduler.detail(() -> from + " -> " + to + " " + message);
        if (message instanceof MemberMessage.Commands ask) {
            return sent(to, ask);
        }
        if (message instanceof MemberMessage.Pushed pushed) {
            for (Push push : pushed.pushes()) {
                pushes.add(new SentPushes.Sent(from, push, now()));
                if (push instanceof Push.GrantedFromQueue grant) {
                    grantListener.accept(from, grant);
                }
            }
        }
        if (message instanceof MemberMessage.HandedOver over) {
            over.handed()
                    .ifPresent(part -> part.transfer()
                            .waits()
                            .forEach(moved -> handedTickets.putIfAbsent(
                                    moved.waiting().request().key(),
                                    moved.waiting().ticket())));
        }
        if (message instanceof MemberMessage.Claimed claimed) {
            told.add(new Told(claimed.shard(), claimed.epoch(), to));
        }
        if (message instanceof MemberMessage.Replies answer) {
            answer.items().forEach(item -> noteSaid(from, new AttemptId(to, item.number()), item.reply()));
        }
        return () -> {
            scheduler.detail(() -> to + " <- " + from + " " + message);
            if (message instanceof MemberMessage.HandedOver over) {
                over.handed().ifPresent(what -> heardHandover(to, what));
            } else if (message instanceof MemberMessage.Pushed pushed) {
                pushed.pushes().forEach(push -> heard.add(new Heard(push, scheduler.nowNanos())));
            }
        };
    }

    private void noteSaid(String owner, AttemptId to, LockReply reply) {
        if (!asked.containsKey(partOf(to, 0))) {
            add(new Said(owner, to, reply, now()));
        }
        for (int i = 0; asked.containsKey(partOf(to, i)); i++) {
            add(new Said(
                    owner,
                    partOf(to, i),
                    reply instanceof LockReply.Each each ? each.replies().get(i) : reply,
                    now()));
        }
    }

    private void add(Said answer) {
        said.add(answer);
        Asked command = asked.get(answer.to());
        if (command != null) {
            command.answers.add(answer);
        }
    }

    /** The checks see a command for several leases as the renewals that it stands for. */
    private static AttemptId partOf(AttemptId bulk, int index) {
        return new AttemptId(bulk.coordinator() + " " + index, bulk.number());
    }

    /**
     * Notes a part of a handover. The handover counts as orderly once all waits have arrived; the
     * tombstones sent after them may be lost.
     */
    private void heardHandover(String to, MemberMessage.HandedOver.HandoverState part) {
        Set<Integer> parts =
                handedParts.computeIfAbsent(new Handed(to, part.commitId(), 0, false), first -> new HashSet<>());
        parts.add(part.part().index());
        if (IntStream.range(0, part.waitParts()).allMatch(parts::contains)) {
            boolean whole = parts.size() == part.part().count();
            handed.add(new Handed(to, part.commitId(), scheduler.nowNanos(), whole));
        }
    }

    /**
     * The key by which an answer finds its command. Reclaims get no answer and may share one
     * attempt id, so their keys also name the shard and the part.
     */
    private static AttemptId name(MemberMessage.Commands.ShardCommand item) {
        AttemptId origin = item.command().origin();
        return item.command() instanceof LockCommand.Reclaim reclaim
                ? new AttemptId(origin.coordinator() + " " + item.shard() + " " + reclaim.part(), origin.number())
                : origin;
    }

    private Runnable sent(String to, MemberMessage.Commands ask) {
        List<Asked> items = new ArrayList<>();
        for (MemberMessage.Commands.ShardCommand item : ask.items()) {
            if (item.command() instanceof LockCommand.RenewAll all) {
                reached("a renewal in bulk");
                int index = 0;
                for (LockCommand.Renew one : all.each()) {
                    items.add(asked.computeIfAbsent(
                            partOf(all.origin(), index++), name -> new Asked(item.shard(), one, now())));
                }
                continue;
            }
            items.add(asked.computeIfAbsent(
                    name(item), name -> new Asked(item.shard(), item.command(), scheduler.nowNanos())));
        }
        return () -> {
            scheduler.detail(() -> to + " <- " + ask.coordinator() + " " + ask);
            long now = scheduler.nowNanos();
            heardOpen(new Hearing(to, ask.coordinator()), ask.closedBelow(), now);
            items.forEach(item -> item.arrivals.add(new Asked.Arrival(to, now)));
        };
    }

    /** Reads all values that the registers have held. */
    public void read(List<SimRegister> registers) {
        for (int shard = 0; shard < registers.size(); shard++) {
            List<Stand> values = new ArrayList<>();
            values.add(nothing(shard, 0, 0));
            for (int loss = 0; loss < losses.size(); loss++) {
                values.add(nothing(shard, loss + 1, losses.get(loss)));
            }
            for (SimRegister.Write write : registers.get(shard).writes()) {
                values.add(new Stand(
                        shard,
                        write.life(),
                        write.at().toNanos(),
                        write.asked().toNanos(),
                        write.writer(),
                        Optional.of(ShardStateCodec.decode(write.value()))));
            }
            values.sort(Comparator.comparingLong(Stand::atNanos).thenComparingInt(Stand::life));
            stands.add(values);
        }
    }

    private static Stand nothing(int shard, int life, long atNanos) {
        return new Stand(shard, life, atNanos, atNanos, "nobody", Optional.empty());
    }

    public List<Call> calls() {
        return calls;
    }

    public List<Hold> holds() {
        return holds;
    }

    public Map<AttemptId, Asked> asked() {
        return asked;
    }

    public List<Said> said() {
        return said;
    }

    /** The answers that told of grants. Call this only when the run is over. */
    GrantAnswers answers() {
        if (answers == null) {
            answers = GrantAnswers.of(this);
        }
        return answers;
    }

    /** The place that each wait had in its first handover. */
    Map<LeaseKey, Ticket> handedTickets() {
        return handedTickets;
    }

    SentPushes pushes() {
        return pushes;
    }

    /** The pushes that have reached their coordinators, in the order of their arrival. */
    List<Heard> heard() {
        return heard;
    }

    /**
     * Notes that a coordinator has closed all attempts below {@code ackedBelow}. If messages arrive
     * out of order, the highest number counts.
     */
    private void heardOpen(Hearing hearing, long ackedBelow, long nowNanos) {
        NavigableMap<Long, Long> heard = closedBelow.computeIfAbsent(hearing, first -> new TreeMap<>());
        long before = heard.isEmpty() ? Long.MIN_VALUE : heard.lastEntry().getValue();
        heard.put(nowNanos, Math.max(before, ackedBelow));
    }

    /**
     * Whether an owner had learned by then that a coordinator has closed the attempt with
     * that number.
     */
    boolean isClosed(String owner, String coordinator, long number, long atNanos) {
        Map.Entry<Long, Long> heard = closedBelow
                .getOrDefault(new Hearing(owner, coordinator), Collections.emptyNavigableMap())
                .floorEntry(atNanos);
        return heard != null && heard.getValue() > number;
    }

    /**
     * All values of all registers, by shard, oldest first; each list begins with an empty value.
     */
    public List<List<Stand>> stands() {
        return stands;
    }

    /** The values that the register of that lock held at any moment of this span. */
    List<Stand> stands(LeaseKey key, long fromNanos, long untilNanos) {
        List<Stand> all = stands.get(shardOf.applyAsInt(key));
        // A single voter commits in no time, so a value may be replaced at the very start of the span.
        int first = lastAtOrBefore(all, fromNanos - 1);
        int last = lastAtOrBefore(all, untilNanos);
        return all.subList(first, last + 1);
    }

    private static int lastAtOrBefore(List<Stand> all, long nanos) {
        int low = 0;
        int high = all.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (all.get(middle).atNanos() <= nanos) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Whether the epoch of {@code next} began with all waits that the former owner knew. */
    boolean isOrderly(Stand before, Stand next) {
        return isHandedOver(before, next, what -> true);
    }

    /** Whether the epoch of {@code next} also began with all tombstones of the former owner. */
    boolean remembersAll(Stand before, Stand next) {
        return isHandedOver(before, next, Handed::whole);
    }

    private boolean isHandedOver(Stand before, Stand next, Predicate<Handed> which) {
        return before.state().isPresent()
                && before.state().get().owner().isEmpty()
                && handed.stream()
                        .filter(which)
                        .anyMatch(what -> what.to().equals(next.writer())
                                && what.atNanos() <= next.formedNanos()
                                && what.commitId().equals(before.state().get().commitId()));
    }

    /** Whether the step that wrote {@code stand} may have applied such a command. */
    boolean wasAsked(Stand stand, Predicate<LockCommand> which) {
        return asked.values().stream().anyMatch(one -> which.test(one.command) && one.isUnansweredAt(stand));
    }

    /** The leases that were broken. Call this only when the run is over. */
    Breaks breaks() {
        if (breaks == null) {
            breaks = Breaks.of(this);
        }
        return breaks;
    }

    /** Commands by the lease that they are about. Call this only when the run is over. */
    Map<LeaseKey, List<Asked>> commandsByKey() {
        if (commandsByKey == null) {
            commandsByKey = asked.values().stream()
                    .filter(command -> command.key().isPresent())
                    .collect(Collectors.groupingBy(command -> command.key().orElseThrow()));
        }
        return commandsByKey;
    }
}
