package dev.carabiner.internal.tools.conform;

import dev.carabiner.internal.tools.conform.RuleVerdict.Breach;
import dev.carabiner.internal.tools.conform.judge.Finding;
import dev.carabiner.internal.tools.conform.judge.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The order of the scenarios, and what was found. If a client breaks a rule for the first time, it
 * gets the scenario again, and only what it does again counts: a busy machine can make any client
 * late once. A run in which the kit itself was paused does not count at all. Pure.
 */
final class Course {
    /** How many runs of one scenario may be disturbed before the kit leaves it out. */
    private static final int DISTURBED_LIMIT = 3;

    private final int length;
    private final Deque<Scenario> left;
    private final Set<Rule> seen = EnumSet.noneOf(Rule.class);
    private final Map<Rule, List<Breach>> breaches = new EnumMap<>(Rule.class);
    private final Map<Rule, List<Breach>> warnings = new EnumMap<>(Rule.class);
    private final List<String> omitted = new ArrayList<>();
    /** The rules that the client broke in its first run of this scenario. */
    private Optional<Set<Rule>> suspected = Optional.empty();

    private int disturbed;

    Course(List<Scenario> scenarios) {
        this.length = scenarios.size();
        this.left = new ArrayDeque<>(scenarios);
    }

    /** The scenario to run now; empty at the end. */
    Optional<Scenario> current() {
        return Optional.ofNullable(left.peek());
    }

    /** Where the course is, for people. */
    String position() {
        return (length - left.size() + 1) + "/" + length;
    }

    /**
     * Takes what was found in a run of the current scenario.
     *
     * @param paused whether the kit's own process stood still in that run
     */
    void take(List<Finding> findings, boolean paused) {
        Scenario scenario = left.element();
        Map<Rule, List<Breach>> found = scenario.onlyWarns() ? warnings : breaches;
        Set<Rule> broken = findings.stream()
                .filter(Finding::isBreach)
                .map(Finding::rule)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Rule.class)));
        if (!broken.isEmpty() && paused) {
            if (++disturbed == DISTURBED_LIMIT) {
                omitted.add(scenario.name());
                moveOn();
            }
            return;
        }
        broken.removeAll(found.keySet()); // These need no further proof.
        if (!broken.isEmpty() && suspected.isEmpty()) {
            suspected = Optional.of(broken);
            return;
        }
        Set<Rule> proven = EnumSet.copyOf(broken);
        proven.retainAll(suspected.orElse(Set.of()));
        proven.addAll(found.keySet());
        for (Finding finding : findings) {
            if (!scenario.onlyWarns()) {
                seen.add(finding.rule());
            }
            finding.breach()
                    .filter(what -> proven.contains(finding.rule()))
                    .ifPresent(what -> add(found, finding.rule(), new Breach(scenario.name(), what)));
        }
        moveOn();
    }

    /** Whether the client has had all scenarios in which it can break a rule. */
    boolean hasOnlyWarningsLeft() {
        return left.stream().allMatch(Scenario::onlyWarns);
    }

    /** Ends the course with a warning, because the client has not ended the current scenario. */
    void abandon(String what) {
        Scenario scenario = left.element();
        add(warnings, scenario.about(), new Breach(scenario.name(), what));
        left.clear();
    }

    /** Adds the first breach of a rule in each scenario; the others say the same. */
    private static void add(Map<Rule, List<Breach>> found, Rule rule, Breach breach) {
        List<Breach> known = found.computeIfAbsent(rule, none -> new ArrayList<>());
        if (known.stream().noneMatch(one -> one.scenario().equals(breach.scenario()))) {
            known.add(breach);
        }
    }

    private void moveOn() {
        left.remove();
        suspected = Optional.empty();
        disturbed = 0;
    }

    /** The scenarios that were left out, because the kit's own process was paused each time. */
    List<String> omitted() {
        return List.copyOf(omitted);
    }

    List<Breach> warnings() {
        return warnings.values().stream().flatMap(List::stream).toList();
    }

    List<RuleVerdict> verdicts() {
        return Rule.withVerdict().stream()
                .map(rule -> new RuleVerdict(rule, seen.contains(rule), breaches.getOrDefault(rule, List.of())))
                .toList();
    }
}
