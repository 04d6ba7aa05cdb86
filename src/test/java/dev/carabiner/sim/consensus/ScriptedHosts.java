package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Simulated hosts with directories that a test starts and stops by their numbers. */
final class ScriptedHosts {
    final SimScheduler scheduler = new SimScheduler(1);
    final PowerHosts hosts;

    /** Starts all hosts, and waits until they have taken the seats. */
    ScriptedHosts(int members, VoterPlan plan) {
        hosts = new PowerHosts(
                new Setup(members, plan.seats() == 1 ? 1 : members, plan),
                scheduler,
                new SimNetwork(scheduler),
                LogLimits.DEFAULT);
        hosts.restarts = false;
        hosts.all().forEach(hosts::start);
        runFor(5);
        serve();
        hosts.history().keep(Optional.of(hosts.running().get(0).group()));
    }

    List<Host> at(int... numbers) {
        return IntStream.of(numbers).mapToObj(hosts.all()::get).toList();
    }

    String voter(int number) {
        return hosts.all().get(number).journal().head().orElseThrow().voter();
    }

    void start(int... numbers) {
        at(numbers).forEach(hosts::start);
    }

    void kill(int... numbers) {
        at(numbers).forEach(hosts::kill);
    }

    void stop(int number) {
        end(number, Incarnation::leave);
    }

    void drain(int number) {
        end(number, Incarnation::drain);
    }

    private void end(int number, Consumer<Incarnation> how) {
        Host host = hosts.all().get(number);
        how.accept(host.running().orElseThrow());
        scheduler.runUntil("a stop", Duration.ofSeconds(6), () -> host.process.isEmpty());
    }

    Incarnation leader() {
        return hosts.running().stream()
                .filter(process -> process.consensus().isLeader())
                .findFirst()
                .orElseThrow();
    }

    void runFor(int seconds) {
        scheduler.runFor(Duration.ofSeconds(seconds));
    }

    /** Asserts that all members that run serve, and that no check of the history has failed. */
    void serve() {
        scheduler.runFor(Duration.ofMillis(100));
        long sinceNanos = scheduler.nowNanos();
        scheduler.runUntil(
                "service",
                Duration.ofSeconds(15),
                () -> hosts.running().stream().allMatch(process -> process.countedNanos >= sinceNanos));
        runFor(2);
        assertThat(hosts.history().violations()).isEmpty();
    }
}
