package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sees what the processes of a {@link PowerSimulation} do, and checks across all of them:
 *
 * <ul>
 *   <li><b>LostAnswer</b>: a count that was answered is in every later state of its group.
 *   <li><b>ForeignAnswer</b>: an answer belongs to a call of this process, and no count applies twice.
 *   <li><b>Fork</b>: one leader in a term, one entry at each place, one start of each generation.
 *   <li><b>Unsynced</b>: see {@link SyncCheck}.
 *   <li><b>Amnesia</b>: an id whose journal was damaged never comes back, and no other journal counts as
 *       damaged.
 *   <li><b>Dissolved</b>: no voter leaves the group that has been {@linkplain #keep kept}.
 *   <li><b>EmptyGroup</b>: no group is formed from nothing once the state {@linkplain #keepTheState must last}.
 *   <li><b>SeatVacant</b>, on demand: see {@link VacancyCheck}.
 *   <li><b>FalseFork</b>: no member reports a fork unless a majority was restored.
 *   <li><b>SlowStop</b>: the only voter waits for no other member when it stops.
 *   <li><b>NoBugs</b>: a voter fails only if the simulation makes it fail.
 * </ul>
 *
 * <p>A restore breaks the first three by its nature, so they rest from {@link #forks} to {@link #converges}.
 */
final class PowerHistory implements ConsensusListener {
    private static final String SHARED = "all";

    private final SimScheduler scheduler;
    private final PowerHosts hosts;
    private final SyncCheck syncs = new SyncCheck();
    private final Map<Object, Object> firsts = new HashMap<>();
    private final Map<Long, Generation> generations = new HashMap<>();
    private final Map<String, Counter> counters = new HashMap<>();
    private final Set<String> damagedIds = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> reached = new TreeMap<>();
    private Optional<String> kept = Optional.empty();
    private boolean keepsFirst;
    private boolean keepsState;
    private Optional<VacancyCheck> vacancies = Optional.empty();
    private boolean forked;
    private long convergedNanos;
    private int lastElectedTerm;
    private final Map<String, Generation> lostToForks = new TreeMap<>();
    private Optional<Ambush> ambush = Optional.empty();

    /** What an ambush may wait for. */
    enum Moment {
        ANSWER,
        LEADER,
        GENERATION,
        LEAVING
    }

    private record Ambush(Moment moment, Runnable strike) {}

    /** One call. The value must be above {@code floor}, which had been answered when the call began. */
    record Count(String counter, String group, long floor, long beganNanos) {}

    private static final class Counter {
        final Set<Long> answers = new HashSet<>();
        long highest;

        /** How many calls have begun since the highest answer, if one process makes them all. */
        long open;
    }

    PowerHistory(SimScheduler scheduler, PowerHosts hosts) {
        this.scheduler = scheduler;
        this.hosts = hosts;
    }

    /** Returns each violation, with the name of its check in front. */
    List<String> violations() {
        return violations;
    }

    Map<String, Integer> reached() {
        return reached;
    }

    void reach(String event) {
        reached.merge(event, 1, Integer::sum);
    }

    void violate(String check, String what) {
        scheduler.note(check + ": " + what);
        violations.add(check + ": " + what);
    }

    /** From now on, this group must last, and no other one may answer. Empty lets groups end. */
    void keep(Optional<String> group) {
        kept = group;
        keepsFirst = false;
    }

    /** From now on, a group may end, but the next one must begin with its registers. */
    void keepTheState() {
        keep(Optional.empty());
        keepsState = true;
    }

    /** Returns the newest generation that any process has begun. */
    Generation newest() {
        return Collections.max(generations.values(), Comparator.comparingLong(Generation::number));
    }

    /** Keeps the first group that answers. */
    void keepTheFirst() {
        keepsFirst = true;
    }

    /** From now on, no seat may be vacant while a voter is only absent. */
    void checkVacancies() {
        vacancies = Optional.of(new VacancyCheck(hosts));
    }

    void drains(String voter) {
        vacancies.ifPresent(check -> check.drains(voter));
    }

    /** A majority of the journals is restored, so the group has two histories. */
    void forks() {
        reach("restored majorities");
        forked = true;
        vacancies = Optional.empty();
    }

    /** All members are in one history again, for which all checks hold. */
    void converges() {
        forked = false;
        convergedNanos = scheduler.nowNanos();
        firsts.clear();
        counters.clear();
    }

    /** Returns the members that have reported a fork, with the generation that each has lost. */
    Map<String, Generation> lostToForks() {
        return lostToForks;
    }

    /** Strikes right after the next such moment, in place of any other ambush. */
    void ambush(Moment moment, Runnable strike) {
        ambush = Optional.of(new Ambush(moment, strike));
    }

    void disarm() {
        ambush = Optional.empty();
    }

    private void reaches(Moment moment) {
        ambush.filter(waiting -> waiting.moment() == moment).ifPresent(waiting -> {
            disarm();
            waiting.strike().run();
        });
    }

    /** A bit of the journal of this voter has been flipped. */
    void damages(String voter) {
        damagedIds.add(voter);
    }

    void opens(Incarnation process, JournalContent found) {
        if (damagedIds.contains(process.voter)) {
            violate("Amnesia", process.voter + " comes back with a damaged journal");
        }
        found.damage().ifPresent(damage -> {
            reach("damaged journals");
            if (damagedIds.stream().noneMatch(id -> hosts.processOf(id).host == process.host)) {
                violate("Amnesia", "nothing has damaged the journal of host " + process.host.number + ": " + damage);
            }
        });
        if (found.file().tornBytes() > 0) {
            reach("torn tails");
        }
        found.generation().ifPresent(generation -> generations.put(generation.number(), generation));
    }

    /** A process begins to count, on its own counter or on that of all. */
    Count begins(Incarnation process, boolean shared) {
        String name = shared ? SHARED : process.id;
        Counter counter = counter(process.group(), name);
        counter.open++;
        return new Count(name, process.group(), counter.highest, scheduler.nowNanos());
    }

    private Counter counter(String group, String name) {
        return counters.computeIfAbsent(group + " " + name, first -> new Counter());
    }

    void answered(Incarnation process, Count count, long value) {
        String group = process.group();
        scheduler.detail(() -> process.voter + " counts " + count.counter() + " to " + value);
        if (keepsFirst) {
            keep(Optional.of(group));
        }
        if (kept.isPresent() && !kept.get().equals(group)) {
            violate("LostAnswer", process.voter + " is answered in " + group + ", not in " + kept.get());
        }
        // A call may begin in one group, and be answered by that one or by the next.
        if (group.equals(count.group()) && !forked && count.beganNanos() >= convergedNanos) {
            check(process, count, value, counter(group, count.counter()));
        } else {
            counter(group, count.counter()).open++;
        }
        reaches(Moment.ANSWER);
    }

    private void check(Incarnation process, Count count, long value, Counter counter) {
        if (value <= count.floor() || !counter.answers.add(value)) {
            violate("LostAnswer", process.voter + " gets " + value + " of " + count);
        }
        // Before its first answer, a process may have counted without knowing its group.
        if (!count.counter().equals(SHARED) && counter.highest > 0 && value > counter.highest + counter.open) {
            violate(
                    "ForeignAnswer",
                    process.voter + " gets " + value + " after " + counter.open + " calls of " + count);
        }
        counter.highest = Math.max(counter.highest, value);
        counter.open = 0;
    }

    void checkReleased(Incarnation onlyVoter, Future<Void> released) {
        if (!released.isComplete()) {
            violate("SlowStop", onlyVoter.voter + " waits, though no member can take its seat");
        }
    }

    void sends(Incarnation process, String to, Buffer message) {
        if (VoterIds.isDurable(process.voter)) {
            syncs.violation(process, to, PacketCodec.decode(process.voter, message))
                    .ifPresent(what -> violate("Unsynced", what));
        }
    }

    private void isFirstOrSame(Object key, Object value) {
        Object first = firsts.putIfAbsent(key, value);
        if (first != null && !first.equals(value) && !forked) {
            violate("Fork", key + ": " + first + ", and " + value);
        }
    }

    @Override
    public void onGeneration(String member, Generation generation, Object registers) {
        scheduler.note(member + " begins " + generation.number() + " " + generation.voters());
        if (!generations.isEmpty() && generation.number() > newest().number()) {
            vacancies
                    .flatMap(check -> check.violation(newest(), generation))
                    .ifPresent(what -> violate("SeatVacant", what));
        }
        boolean isNew = generations.put(generation.number(), generation) == null;
        isFirstOrSame(List.of(generation.group(), generation.number()), List.of(generation, registers));
        if (keepsState && isNew && registers.equals(new Registers())) {
            violate("EmptyGroup", member + " begins " + generation);
        }
        reaches(Moment.GENERATION);
    }

    int lastElectedTerm() {
        return lastElectedTerm;
    }

    @Override
    public void onElected(String member, Generation generation, int term) {
        scheduler.note(member + " leads " + generation.number() + " in term " + term);
        isFirstOrSame(List.of(generation, term), member);
        lastElectedTerm = term;
        reaches(Moment.LEADER);
    }

    @Override
    public void onLeave(String member, Generation generation) {
        scheduler.note(member + " leaves " + generation);
        if (kept.equals(Optional.of(generation.group()))
                && VoterIds.isDurable(member)
                && !generation.isFirst()
                && generation.voters().contains(member)) {
            violate("Dissolved", member + " gives up its seat in " + generation);
        }
        reaches(Moment.LEAVING);
    }

    @Override
    public void onFork(String member, Generation lost) {
        scheduler.note(member + " loses " + lost + " to a fork");
        reach("reported forks");
        lostToForks.put(member, lost);
        if (!forked) {
            violate("FalseFork", member + " reports a fork in " + lost);
        }
    }

    @Override
    public void onApplied(String member, Version at, Operation operation, OperationResult answer) {
        Incarnation process = hosts.processOf(member);
        // A single voter applies an entry before the sync, and tells nobody until then. Its answers are checked.
        if (Objects.requireNonNull(generations.get(at.generation())).voters().size() > 1) {
            isFirstOrSame(at, operation);
        }
        if (operation instanceof Operation.Raise raise) {
            process.floor = Math.max(process.floor, raise.floor());
        }
        if (process.failing) {
            process.failing = false;
            throw new OutOfMemoryError("simulated");
        }
    }
}
