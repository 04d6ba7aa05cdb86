package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Outcome;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.consensus.PowerHistory.Moment;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Members with data directories are killed and lose power, any of them at any time, while disks are slow,
 * full or fail. Each run has one loss of power at least. Some end with a directory that is deleted, damaged
 * or an old copy, and some with an operator who begins anew.
 *
 * <p>{@link PowerHistory} checks what must never happen. This class checks <b>Stuck</b>: once all members
 * run and the faults have stopped, each counts within 15 s, without an operator.
 */
final class PowerSimulation {
    private static final VoterPlan ONE = new VoterPlan(1);
    private static final VoterPlan THREE = new VoterPlan(3);

    /** The seeds take these in turns. */
    private static final List<Setup> SETUPS = List.of(
            new Setup(3, 3, THREE),
            new Setup(1, 1, ONE),
            new Setup(3, 3, THREE),
            new Setup(2, 1, ONE),
            new Setup(4, 4, THREE),
            new Setup(3, 3, THREE),
            new Setup(3, 1, ONE),
            new Setup(5, 3, THREE),
            new Setup(3, 3, THREE),
            new Setup(5, 5, new VoterPlan(5)),
            new Setup(3, 3, THREE));

    private static final Duration HEALING_TIMEOUT = Duration.ofSeconds(15);

    /** The slowest disks on which all voters together still have to serve. */
    private static final Duration SLUGGISH = Duration.ofMillis(100);

    private final Setup setup;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final Random random;
    private final PowerHosts hosts;
    private final PowerHistory history;

    PowerSimulation(long seed) {
        this.setup = SETUPS.get((int) (seed % SETUPS.size()));
        this.scheduler = new SimScheduler(seed * 0x9E3779B97F4A7C15L);
        this.random = scheduler.random();
        this.network = new SimNetwork(scheduler);
        this.hosts =
                new PowerHosts(setup, scheduler, network, new LogLimits(random.nextBoolean() ? 16 : 80, 1 << 14, 50));
        this.history = hosts.history();
        hosts.all().stream().skip(setup.voting()).forEach(host -> host.durable = random.nextBoolean());
        network.mesh().lateHellos(0.2);
    }

    void readAlong(Consumer<String> reader) {
        scheduler.readAlong(reader);
    }

    Outcome run() {
        scheduler.note(setup.toString());
        hosts.all().forEach(host -> hosts.startWithin(host, Duration.ofMillis(300)));
        history.keepTheFirst();
        scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(2)));
        strikeOften();
        if (calmsDown() && !setup.hasOneVoter() && random.nextInt(3) == 0) {
            harmDirectories();
        }
        return new Outcome(history.violations(), history.reached());
    }

    private void strikeOften() {
        Duration gap = Duration.ofMillis(random.nextBoolean() ? 400 : 2_000);
        int faults = 1 + random.nextInt(8);
        int lossOfPower = random.nextInt(faults);
        for (int fault = 0; fault < faults; fault++) {
            if (fault == lossOfPower) {
                crash(someOrAll(), true);
            } else {
                strike();
            }
            scheduler.runFor(scheduler.between(Duration.ZERO, gap));
        }
    }

    private void strike() {
        Optional<Incarnation> one = any(hosts.running());
        switch (random.nextInt(18)) {
            case 0, 1 -> crash(someOrAll(), random.nextBoolean());
            case 2, 3, 4, 5 -> ambush(any(List.of(Moment.values())).orElseThrow(), someOrAll());
            case 6 -> killThenCutPower(someOrAll());
            case 7 -> hosts.partition(some());
            case 8 -> hosts.partition(List.of());
            case 9 ->
                one.ifPresent(process -> hosts.pause(process, scheduler.between(Duration.ZERO, Duration.ofSeconds(3))));
            case 10 ->
                some().forEach(host -> host.disk.slow(random.nextInt(4) == 0 ? Duration.ofSeconds(2) : SLUGGISH));
            case 11 ->
                one.ifPresent(from -> any(hosts.running())
                        .filter(to -> to != from)
                        .ifPresent(to -> network.cutOneWay(from.id, to.id)));
            case 12 -> stayAway(some());
            case 13 -> some().forEach(host -> host.disk.full(true));
            case 14 -> some().forEach(host -> host.disk.failNextSync());
            case 15 -> one.ifPresent(process -> process.failing = true);
            case 16 ->
                someOrAll()
                        .forEach(host -> host.running()
                                .filter(process -> !process.leaving)
                                .ifPresent(Incarnation::leave));
            default -> hosts.all().forEach(host -> host.disk.heal());
        }
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private List<Host> some() {
        return hosts.all().stream().filter(host -> random.nextBoolean()).toList();
    }

    private List<Host> someOrAll() {
        List<Host> some = some();
        return some.isEmpty() || random.nextInt(3) == 0 ? hosts.all() : some;
    }

    private void crash(List<Host> struck, boolean losesPower) {
        Duration downtime = Duration.ofMillis(random.nextInt(6) == 0 ? 4_000 : random.nextBoolean() ? 30 : 600);
        for (Host host : struck) {
            if (losesPower) {
                hosts.cutPower(host);
            } else {
                hosts.kill(host);
            }
            // A member without a directory may come back with one.
            host.durable |= random.nextInt(8) == 0;
            hosts.startWithin(host, downtime);
        }
    }

    private void ambush(Moment moment, List<Host> struck) {
        Duration delay = scheduler.between(Duration.ZERO, SimDisk.QUICK.multipliedBy(random.nextBoolean() ? 0 : 4));
        history.ambush(moment, () -> scheduler.world().runAfter(delay, () -> crash(struck, true)));
    }

    /** The next process reads what is only in the cache, and the power fails before the cache is written. */
    private void killThenCutPower(List<Host> struck) {
        crash(struck, false);
        ambush(random.nextBoolean() ? Moment.LEADER : Moment.ANSWER, struck);
    }

    /** Longer than any time-out after which a member gives up its group. */
    private void stayAway(List<Host> away) {
        if (random.nextInt(4) == 0) {
            away.forEach(hosts::kill);
            scheduler.runFor(Duration.ofSeconds(12));
            away.forEach(hosts::start);
        }
    }

    private boolean calmsDown() {
        scheduler.note("calm");
        history.disarm();
        hosts.partition(List.of());
        boolean sluggish = random.nextInt(10) == 0;
        for (Host host : hosts.all()) {
            host.disk.heal();
            host.disk.slow(sluggish ? SLUGGISH : SimDisk.QUICK);
            host.process.ifPresent(hosts::resume);
            host.process.ifPresent(process -> process.failing = false);
        }
        // An ambush may have struck just now.
        scheduler.runFor(SimDisk.QUICK.multipliedBy(4));
        return await("all members to run", this::allRun) && serves();
    }

    private boolean allRun() {
        return hosts.running().stream().filter(process -> !process.leaving).count() == setup.hosts();
    }

    private boolean serves() {
        long sinceNanos = scheduler.nowNanos();
        return await(
                "service",
                () -> allRun()
                        && hosts.running().stream()
                                        .map(Incarnation::group)
                                        .distinct()
                                        .count()
                                == 1
                        && hosts.running().stream().allMatch(process -> process.countedNanos >= sinceNanos));
    }

    /** Whether all members are in one generation, in which each seat is taken. */
    private boolean isWhole() {
        return allRun()
                && hosts.running().stream().allMatch(Incarnation::isSound)
                && hosts.running().stream()
                                .map(process -> process.consensus().generation())
                                .distinct()
                                .count()
                        == 1
                && voters().size() == setup.plan().seats();
    }

    private List<Incarnation> voters() {
        return hosts.running().stream()
                .filter(process -> process.consensus().hasSeat())
                .toList();
    }

    private void harmDirectories() {
        hosts.all().forEach(host -> host.disk.heal());
        if (!await("all seats to be taken", this::isWhole) || !serves() || !await("no change", this::isWhole)) {
            return;
        }
        Incarnation victim = any(voters()).orElseThrow();
        switch (random.nextInt(5)) {
            case 0 -> delete(victim.host);
            case 1 -> damage(victim);
            case 2, 3 -> restoreOldCopy(victim.host);
            default -> loseTheMajorityBeside(victim);
        }
        var _ = calmsDown();
    }

    private void delete(Host host) {
        history.reach("deleted directories");
        hosts.kill(host);
        host.disk.put(JournalFile.NAME, Optional.empty());
        hosts.start(host);
        crash(someOrAll(), true);
    }

    private void damage(Incarnation victim) {
        hosts.kill(victim.host);
        victim.host.disk.losePower();
        Buffer file = victim.host.disk.read(JournalFile.NAME).orElseThrow();
        JournalFile read = JournalFile.read(file);
        int beforeLastFrame = 24
                + read.frames().stream()
                        .limit(read.frames().size() - 1L)
                        .mapToInt(frame -> 16 + frame.length())
                        .sum();
        int at = random.nextInt(beforeLastFrame);
        victim.host.disk.put(JournalFile.NAME, Optional.of(file.setByte(at, (byte)
                (file.getByte(at) ^ (1 << random.nextInt(8))))));
        history.damages(victim.voter);
        hosts.start(victim.host);
        crash(someOrAll(), true);
    }

    /** Another voter misses the last commits, so that the old copy could help it to lead. */
    private void restoreOldCopy(Host host) {
        history.reach("old copies");
        Optional<Buffer> copy = host.disk.readSynced(JournalFile.NAME).map(Buffer::copy);
        boolean allStop = random.nextBoolean();
        if (allStop) {
            hosts.partition(any(voters()).map(voter -> voter.host).filter(other -> other != host).stream()
                    .toList());
        }
        scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(2_500)));
        crash(allStop ? hosts.all() : List.of(host), true);
        host.disk.put(JournalFile.NAME, copy);
        hosts.partition(List.of());
        // The third voter may be needed for long.
        if (calmsDown() && !allStop) {
            scheduler.runFor(Duration.ofSeconds(1));
            any(voters())
                    .map(voter -> voter.host)
                    .filter(other -> other != host)
                    .ifPresent(this::servesWithout);
        }
    }

    private void servesWithout(Host away) {
        hosts.kill(away);
        long sinceNanos = scheduler.nowNanos();
        boolean _ = await(
                "service without host " + away.number,
                () -> hosts.running().stream().allMatch(process -> process.countedNanos >= sinceNanos));
        hosts.start(away);
    }

    /** The operator goes on with the last voter, which may lose power in that very moment. */
    private void loseTheMajorityBeside(Incarnation survivor) {
        history.keepTheState();
        String lost = survivor.group();
        List<Host> others = voters().stream()
                .filter(voter -> voter != survivor)
                .map(voter -> voter.host)
                .toList();
        others.forEach(hosts::kill);
        others.forEach(host -> host.disk.put(JournalFile.NAME, Optional.empty()));
        others.forEach(hosts::start);
        ambush(random.nextBoolean() ? Moment.LEAVING : Moment.LEADER, List.of(survivor.host));
        boolean _ = await("a new group with the registers of " + survivor.voter, () -> {
            survivor.host
                    .running()
                    .ifPresent(process -> process.context.enter(() -> {
                        Optional<String> unusedRefusal = process.consensus().beginAnew(process.voter);
                    }));
            return hosts.running().stream()
                    .anyMatch(process -> process.group().endsWith(survivor.voter)
                            && !process.group().equals(lost)
                            && process.consensus().generation().orElseThrow().age() > 0);
        });
        history.reach("begun anew");
    }

    private boolean await(String what, BooleanSupplier condition) {
        long endNanos = scheduler.nowNanos() + HEALING_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (scheduler.nowNanos() >= endNanos) {
                history.violate("Stuck", "waited " + HEALING_TIMEOUT + " for " + what + "; " + hosts.running());
                return false;
            }
            scheduler.runFor(Duration.ofMillis(100));
        }
        return true;
    }
}
