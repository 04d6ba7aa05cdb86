package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An operator does what the manual allows, in any order: stops, drains and starts members, changes the
 * number of voters and moves addresses. One fault strikes beside that. On top of
 * {@link PowerHistory}, this checks:
 *
 * <ul>
 *   <li><b>Stuck</b>: whenever a quorum of the newest generation runs with its directories, and a listed member
 *       runs, all members serve.
 *   <li><b>SeatGivenUp</b>: a voter that stops beside a quorum, and without a spare, still votes.
 *   <li><b>Seats</b>: once all members run, the generation has as many voters as were asked for.
 *   <li><b>NoWayOut</b>: if all members run and the quorum is lost, each names a member to begin anew with.
 * </ul>
 *
 * <p>Some runs end with what the manual forbids: a majority is restored from a backup. Tokens must still rise
 * ({@link TokenTakers}), and the members must converge. <b>SilentFork</b>: those of one history report the fork, and
 * keep their journals.
 */
final class OperatorSimulation {
    /** Voters that restart without the others wait ten seconds for them. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    /** Guarantee 2 allows for this error of the clock, so no restore may take less. */
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(2);

    private final SimScheduler scheduler;
    private final Random random;
    private final PowerHosts hosts;
    private final PowerHistory history;

    /** Whether the fault has taken the state of a member. Without that, no operator has to begin anew. */
    private boolean harmed;

    OperatorSimulation(long seed) {
        this.scheduler = new SimScheduler(seed * 0x9E3779B97F4A7C15L);
        this.random = scheduler.random();
        int size = 3 + (int) (seed % 3);
        Setup setup = new Setup(size, size, new VoterPlan(size == 5 && random.nextBoolean() ? 5 : 3));
        this.hosts = new PowerHosts(setup, scheduler, new SimNetwork(scheduler), new LogLimits(80, 1 << 14, 50));
        this.history = hosts.history();
        hosts.restarts = false;
    }

    void readAlong(Consumer<String> reader) {
        scheduler.readAlong(reader);
    }

    Outcome run() {
        history.keepTheFirst();
        history.checkVacancies();
        hosts.all().forEach(hosts::start);
        serves();

        int steps = 2 + random.nextInt(6);
        int faultAt = random.nextInt(steps);
        for (int step = 0; step < steps && history.violations().isEmpty(); step++) {
            if (step == faultAt) {
                scheduler.world().runAfter(upTo(1_000), this::strike);
            }
            act(step != faultAt);
            scheduler.runFor(step == faultAt ? Duration.ofSeconds(1) : upTo(random.nextBoolean() ? 0 : 1_500));
            if (random.nextInt(3) > 0) {
                servesIfItCan();
            }
        }
        startAll();
        if (history.violations().isEmpty() && random.nextInt(3) == 0) {
            restoreAMajority();
        }
        return new Outcome(history.violations(), history.reached());
    }

    private void restoreAMajority() {
        TokenTakers takers = hosts.takeTokens();
        awaitToken(takers);
        if (random.nextInt(4) == 0) {
            stopAll();
        }
        Backup backup = Backup.of(hosts);
        List<String> voters = history.newest().voters();
        startAll();
        goOn(hosts.all(), takers);

        List<Host> restored = new ArrayList<>(shuffled());
        restored.sort(Comparator.comparing(host -> !voters.contains(voterOf(host))));
        int least = hosts.setup.plan().majority();
        List<Host> late =
                List.copyOf(restored.subList(least + random.nextInt(restored.size() - least), restored.size()));
        restored.removeAll(late);
        // Two histories that serve at once cannot keep their tokens in order.
        boolean lateRun = late.size() < least && random.nextBoolean();
        if (lateRun) {
            hosts.partition(late);
        } else {
            late.forEach(hosts::cutPower);
        }
        // The restored members find each other only through cluster.join.
        hosts.setup = new Setup(hosts.all().size(), hosts.all().size(), hosts.setup.plan());
        backup.restore(restored);
        scheduler.runFor(CLOCK_ERROR);
        restored.forEach(hosts::start);
        goOn(restored, takers);
        meet(restored, late, takers);
    }

    /** These hosts serve for a while, and go through any number of generations. */
    private void goOn(List<Host> those, TokenTakers takers) {
        awaitToken(takers);
        for (int step = random.nextInt(4); step > 0 && history.violations().isEmpty(); step--) {
            List<Host> one = List.of(those.get(random.nextInt(those.size())));
            switch (random.nextInt(4)) {
                case 0 -> stop(one, Incarnation::leave);
                case 1 -> one.forEach(hosts::kill);
                case 2 -> those.forEach(hosts::cutPower);
                default -> scheduler.runFor(upTo(10_000));
            }
            those.forEach(hosts::start);
            awaitToken(takers);
        }
        if (those.size() == hosts.all().size()) {
            startAll();
        }
        // A journal learns that an entry is committed with the next one.
        awaitToken(takers);
        awaitToken(takers);
    }

    private void meet(List<Host> restored, List<Host> late, TokenTakers takers) {
        Set<String> seated = new HashSet<>();
        hosts.all().stream().filter(host -> host.journal().hasSeat()).forEach(host -> seated.add(voterOf(host)));
        if (random.nextBoolean()) {
            // If the late hosts have a quorum of their own, theirs is the history that began last.
            restored.forEach(hosts::cutPower);
            scheduler.runFor(CLOCK_ERROR);
            late.forEach(hosts::start);
            scheduler.runFor(Duration.ofSeconds(random.nextBoolean() ? 1 : 14));
        }
        hosts.partition(List.of());
        startAll();
        awaitToken(takers);

        Set<String> reported = history.lostToForks().keySet();
        boolean lateWon = restored.stream().map(OperatorSimulation::voterOf).anyMatch(reported::contains);
        history.reach(lateWon ? "forks that the restored lost" : "forks that the restored won");
        for (Host host : lateWon ? restored : late) {
            Optional<Generation> kept = host.disk
                    .readSynced(JournalFile.SUPERSEDED_NAME)
                    .flatMap(file -> JournalContent.read(file).generation());
            if (seated.contains(voterOf(host))
                    && (kept.isEmpty()
                            || !kept.get().equals(history.lostToForks().get(voterOf(host))))) {
                history.violate("SilentFork", voterOf(host) + " keeps " + kept + " of " + history.lostToForks());
            }
        }
        // The next generation shows whether all voters have the same registers.
        history.converges();
        hosts.running().stream()
                .filter(process -> process.consensus().isLeader())
                .findFirst()
                .ifPresent(leader -> stop(List.of(leader.host), Incarnation::leave));
        startAll();
    }

    private static String voterOf(Host host) {
        return host.journal().head().orElseThrow().voter();
    }

    private void awaitToken(TokenTakers takers) {
        long before = takers.highest();
        await("Stuck", "a token", () -> takers.highest() > before);
    }

    private void act(boolean undisturbed) {
        Host one = shuffled().get(0);
        switch (random.nextInt(9)) {
            case 0, 1 -> stopOne(one, undisturbed);
            case 2 -> stop(some(), Incarnation::leave);
            case 3 -> stopAll();
            case 4 -> stop(List.of(one), Incarnation::drain);
            case 5 -> changeVoters();
            case 6 -> {
                hosts.all().stream().filter(host -> host != one).forEach(hosts::start);
                scheduler.runFor(Duration.ofSeconds(hasQuorum() ? 1 : 14)); // Until any patience has run out.
            }
            default -> some().forEach(hosts::start);
        }
    }

    private void stopOne(Host host, boolean undisturbed) {
        boolean keepsSeat =
                undisturbed && hosts.running().size() == hosts.setup.plan().seats() && isWhole();
        if (keepsSeat) {
            serves();
        }
        Optional<String> voter = host.running().map(process -> process.voter);
        stop(List.of(host), Incarnation::leave);
        if (keepsSeat
                && voter.isPresent()
                && hosts.running().size() < hosts.setup.plan().seats()) {
            history.reach("kept seats");
            if (!host.journal().hasSeat() || !history.newest().voters().contains(voter.get())) {
                history.violate(
                        "SeatGivenUp", voter.get() + " in " + history.newest().voters());
            }
        }
    }

    private void stopAll() {
        if (random.nextBoolean()) {
            stop(hosts.all(), Incarnation::leave);
        } else {
            shuffled().forEach(host -> stop(List.of(host), Incarnation::leave));
        }
    }

    private void changeVoters() {
        stopAll();
        if (hosts.all().size() == 5) {
            history.reach("changed numbers of voters");
            int seats = hosts.setup.plan().seats() == 3 ? 5 : 3;
            hosts.setup = new Setup(5, random.nextBoolean() ? seats : 5, new VoterPlan(seats));
            scheduler.note("now " + hosts.setup);
        }
        hosts.all().forEach(hosts::start);
    }

    private void stop(List<Host> those, Consumer<Incarnation> how) {
        await(
                "Stuck",
                "a start",
                () -> hosts.all().stream().allMatch(host -> host.running().equals(host.process)));
        those.forEach(host -> host.running().ifPresent(process -> {
            process.moves = random.nextBoolean();
            how.accept(process);
        }));
        await("Stuck", "a stop", () -> those.stream().allMatch(host -> host.process.isEmpty()));
    }

    private void strike() {
        Host victim = shuffled().get(0);
        switch (random.nextInt(5)) {
            case 0 -> hosts.kill(victim);
            case 1 -> some().forEach(hosts::cutPower);
            default -> {
                scheduler.note("the directory of host " + victim.number + " is lost");
                history.reach("deleted directories");
                harmed = true;
                history.keepTheState();
                hosts.kill(victim);
                victim.disk.put(JournalFile.NAME, Optional.empty());
            }
        }
    }

    private void startAll() {
        hosts.all().forEach(hosts::start);
        await("Stuck", "a start", () -> hosts.running().size() == hosts.all().size());
        servesIfItCan();
        if (harmed) {
            await("NoWayOut", "a quorum or a survivor", () -> hasQuorum() || beginsAnew());
        }
        await("Seats", hosts.setup.plan().seats() + " voters", this::isWhole);
        serves();
    }

    private boolean beginsAnew() {
        List<Optional<String>> named = hosts.running().stream()
                .map(process ->
                        process.consensus().status().survivors().stream().findFirst())
                .distinct()
                .toList();
        if (named.size() > 1 || named.get(0).isEmpty()) {
            return false;
        }
        String survivor = named.get(0).get();
        history.reach(hosts.processOf(survivor).consensus().hasSeat() ? "begun anew" : "begun anew from a copy");
        Incarnation asked = shuffled().get(0).running().orElseThrow();
        asked.context.run(() -> scheduler.note(
                "--begin-anew " + survivor + ": " + asked.consensus().beginAnew(survivor)));
        return true;
    }

    private long runningVoters() {
        List<String> voters = history.newest().voters();
        return hosts.running().stream()
                .filter(process -> voters.contains(process.voter))
                .count();
    }

    private boolean hasQuorum() {
        return runningVoters() >= history.newest().majority()
                && hosts.running().size() >= hosts.setup.plan().majority();
    }

    private boolean isWhole() {
        Generation newest = history.newest();
        return newest.voters().size() == hosts.setup.plan().seats()
                && runningVoters() == hosts.setup.plan().seats()
                && hosts.running().stream()
                        .allMatch(process -> process.consensus().generation().equals(Optional.of(newest)));
    }

    private void servesIfItCan() {
        long sinceNanos = scheduler.nowNanos();
        await("Stuck", "service by a quorum", () -> !hasQuorum() || !canMeet() || hasServed(sinceNanos));
    }

    /** After a restart, unlisted members find each other only through a listed one. */
    private boolean canMeet() {
        return hosts.running().stream().anyMatch(process -> process.host.number < hosts.setup.listed());
    }

    private void serves() {
        long sinceNanos = scheduler.nowNanos();
        await("Stuck", "service", () -> hasServed(sinceNanos));
    }

    private boolean hasServed(long sinceNanos) {
        return !hosts.running().isEmpty()
                && hosts.running().stream().allMatch(process -> process.countedNanos >= sinceNanos);
    }

    private void await(String check, String what, BooleanSupplier condition) {
        long endNanos = scheduler.nowNanos() + TIMEOUT.toNanos();
        while (history.violations().isEmpty() && !condition.getAsBoolean()) {
            if (scheduler.nowNanos() >= endNanos) {
                history.violate(check, "waited " + TIMEOUT + " for " + what + "; " + hosts.running());
            }
            scheduler.runFor(Duration.ofMillis(100));
        }
    }

    private Duration upTo(int millis) {
        return scheduler.between(Duration.ZERO, Duration.ofMillis(millis));
    }

    private List<Host> shuffled() {
        List<Host> all = new ArrayList<>(hosts.all());
        Collections.shuffle(all, random);
        return all;
    }

    private List<Host> some() {
        return hosts.all().stream().filter(host -> random.nextBoolean()).toList();
    }
}
