package dev.carabiner.sim;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.storage.JournalContent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks what members with data directories commit, over all their processes. Each place of the
 * log has one entry. The group that has served is the only one, until an operator begins anew. No
 * count is lost or applied twice. A journal is damaged only if the simulation has damaged it.
 *
 * <p>It notes violations and throws none, for a member would take that for a failed apply.
 */
final class SimLedger {
    private final SimScheduler scheduler;
    private final SimGroup.Events events;
    private final Map<Long, Generation> generations = new HashMap<>();
    private final Map<Version, Entry> entries = new HashMap<>();
    private final Set<String> damaged = new HashSet<>();
    private final Map<String, String> violations = new LinkedHashMap<>();

    /** The value of the counter after each count, by the amount that it has added. */
    private final Map<Long, Long> counted = new HashMap<>();

    /** The first group that has served, and each that an operator has begun since. */
    private final Set<String> served = new HashSet<>();

    private long sum;

    private record Entry(Operation operation, OperationResult answer) {}

    SimLedger(SimScheduler scheduler, SimGroup.Events events) {
        this.scheduler = scheduler;
        this.events = events;
    }

    /** Returns the first violation of each invariant. */
    Map<String, String> violations() {
        return violations;
    }

    void beginsAnew(Generation generation) {
        served.add(generation.group());
    }

    void begins(Generation generation) {
        Generation before = generations.putIfAbsent(generation.number(), generation);
        if (before != null && !before.equals(generation)) {
            violated("OneLog", generation + " has the voters " + before.voters() + " and " + generation.voters());
        }
        if (!served.isEmpty() && !served.contains(generation.group())) {
            violated("OneGroup", generation + " begins, although " + served + " has served");
        }
    }

    boolean hasSingleVoter(Version at) {
        return generation(at).voters().size() == 1;
    }

    private Generation generation(Version at) {
        return Objects.requireNonNull(generations.get(at.generation()));
    }

    void committed(Version at, Operation operation, OperationResult answer) {
        Entry entry = new Entry(operation, answer);
        Entry before = entries.putIfAbsent(at, entry);
        if (before != null) {
            if (!before.equals(entry)) {
                // Values are binary.
                violated("OneLog", (at + " was " + before + ", and is now " + entry).replaceAll("[^ -~]", "."));
            }
        } else if (answer instanceof OperationResult.Applied applied) {
            if (operation instanceof Operation.Write && served.isEmpty()) {
                served.add(generation(at).group());
            } else if (operation instanceof Operation.Count count) {
                applied.value().ifPresent(value -> counted(count.value(), value.getLong(0)));
            }
        }
    }

    /** A copy of a count must find the result of the first one. */
    private void counted(long amount, long value) {
        long expected = counted.computeIfAbsent(amount, first -> sum += amount);
        if (value != expected) {
            violated("SharedCounter", "adding " + amount + " has led to " + value + ", not to " + expected);
        }
    }

    /** A member has got the answer to the only count that adds this amount. */
    void answered(long amount, long value) {
        events.reached("an answered count");
        if (!Objects.equals(counted.get(amount), value)) {
            violated(
                    "SharedCounter",
                    "adding " + amount + " was answered with " + value + ", but committed with " + counted.get(amount));
        }
    }

    /** The simulation has flipped a bit in the journal of this host. */
    void flipped(String name) {
        damaged.add(name);
    }

    /** A process has read the journal of its host. */
    void found(String name, JournalContent content) {
        scheduler.note(name + " finds " + content.generation() + ", term " + content.term() + ", " + content.entries()
                + " entries, damage " + content.damage());
        if (content.file().tornBytes() > 0) {
            events.reached("a torn journal");
        }
        if (content.damage().isPresent()) {
            events.reached("a damaged journal");
            if (!damaged.contains(name)) {
                violated(
                        "SoundJournal",
                        name + " finds damage: " + content.damage().get());
            }
        }
    }

    /** A process has written the journal of its host anew. */
    void opened(String name) {
        damaged.remove(name);
    }

    /** @param simulated whether the simulation has caused this failure */
    void failed(String name, Throwable cause, boolean simulated) {
        scheduler.note(name + " cannot keep its state: " + cause);
        if (!simulated) {
            violated("NoBugs", name + " has failed: " + cause);
        }
    }

    void recovered(String name) {
        scheduler.note(name + " keeps its state again");
        events.reached("a journal written again after a failure");
    }

    private void violated(String invariant, String what) {
        scheduler.note(invariant + ": " + what);
        violations.putIfAbsent(invariant, what + ", at " + scheduler.elapsed());
    }
}
