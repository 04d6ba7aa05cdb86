package dev.carabiner.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the simulated mesh keeps what {@code MemberBus} promises, whatever happens to it. */
final class SimMeshTest {
    private static final Duration WHILE = Duration.ofSeconds(3);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimMesh mesh;
    private final List<SimContext> members = new ArrayList<>();
    private final List<Way> ways = new ArrayList<>();

    SimMeshTest() {
        scheduler = new SimScheduler(1);
        network = new SimNetwork(scheduler);
        mesh = network.mesh();
        for (String id : List.of("a", "b")) {
            SimContext context = scheduler.context(id);
            network.add(id, context);
            members.add(context);
        }
        ways.add(new Way("a", "b"));
        ways.add(new Way("b", "a"));
    }

    /** The frames from one member to the other, by number. */
    private final class Way {
        final String from;
        final String to;
        final List<Integer> arrived = new ArrayList<>();
        final List<Integer> sentBeforeNotice = new ArrayList<>();
        int sent;

        Way(String from, String to) {
            this.from = from;
            this.to = to;
            mesh.onClosed(from, peer -> sentBeforeNotice.add(sent));
        }

        void send() {
            int number = sent++;
            mesh.send(from, to, () -> arrived.add(number));
        }

        void sendAll(int frames) {
            for (int i = 0; i < frames; i++) {
                send();
            }
        }

        /** Checks that frames came in order, and that the sender was told after each lost one. */
        void check() {
            int next = 0;
            for (int number : arrived) {
                assertThat(number).as("in order, and once").isGreaterThanOrEqualTo(next);
                for (int lost = next; lost < number; lost++) {
                    assertTold(lost);
                }
                next = number + 1;
            }
            for (int lost = next; lost < sent; lost++) {
                assertTold(lost);
            }
        }

        /** Begins anew, with the connection as it is. */
        void forget() {
            arrived.clear();
            sentBeforeNotice.clear();
            sent = 0;
        }

        private void assertTold(int lost) {
            assertThat(sentBeforeNotice)
                    .as("notices after frame " + lost + " from " + from)
                    .anyMatch(before -> before > lost);
        }
    }

    private Way way() {
        return ways.get(0);
    }

    @Test
    void anyFaults_framesComeInOrderAndEachLossIsTold() {
        for (int round = 0; round < 300; round++) {
            storm(scheduler.random());
        }
    }

    private void storm(Random random) {
        mesh.faults(random.nextDouble() * 0.05, Integer.MAX_VALUE);
        for (int i = 0; i < 200; i++) {
            members.stream()
                    .filter(member -> !member.isPaused())
                    .forEach(member -> ways.stream()
                            .filter(way -> way.from.equals(member.name()))
                            .forEach(way -> member.run(() -> way.sendAll(random.nextInt(4)))));
            strike(random.nextInt(30), members.get(random.nextInt(2)));
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(100)));
        }
        mesh.faults(0, Integer.MAX_VALUE);
        members.stream().filter(SimContext::isPaused).forEach(SimContext::resume);
        network.heal();
        scheduler.runFor(WHILE);
        ways.forEach(Way::check);
        ways.forEach(Way::send);
        scheduler.runFor(WHILE);
        ways.forEach(way -> assertThat(way.arrived).as("works again").endsWith(way.sent - 1));
        ways.forEach(Way::forget);
    }

    private void strike(int fault, SimContext member) {
        String other = member.name().equals("a") ? "b" : "a";
        switch (fault) {
            case 0 -> mesh.reset(member.name(), other);
            case 1 -> mesh.resetHalf(member.name(), other);
            case 2 -> mesh.replace(member.name(), other);
            case 3 -> network.cutOneWay(member.name(), other);
            case 4 -> network.cutOff(Set.of("a"));
            case 5, 6 -> network.heal();
            case 7 -> {
                if (!member.isPaused()) {
                    member.pause();
                    mesh.paused(member.name());
                }
            }
            case 8, 9 -> {
                if (member.isPaused()) {
                    member.resume();
                }
            }
            default -> {}
        }
    }

    @Test
    void pause_shorterThanTheDetection_getsAllFramesInOrderOnWaking() {
        SimContext b = members.get(1);
        way().send();
        scheduler.runFor(WHILE);
        b.pause();
        mesh.paused("b");
        way().sendAll(20);
        scheduler.runFor(Duration.ofMillis(450));
        assertThat(way().arrived).hasSize(1);
        b.resume();
        scheduler.runFor(Duration.ofMillis(1));
        assertThat(way().arrived).hasSize(21).isSorted();
        assertThat(way().sentBeforeNotice).isEmpty();
    }

    @Test
    void cutOneWay_bothAreToldAndTheConnectionComesBackOnlyAfterTheHealing() {
        ways.forEach(Way::send);
        scheduler.runFor(WHILE);
        network.cutOneWay("a", "b");
        way().send();
        scheduler.runFor(WHILE);
        ways.forEach(way -> assertThat(way.sentBeforeNotice).as(way.from).hasSize(1));
        ways.forEach(Way::send);
        scheduler.runFor(WHILE);
        ways.forEach(way -> assertThat(way.arrived).containsExactly(0));
        ways.forEach(way -> assertThat(way.sentBeforeNotice).as(way.from).hasSize(2));
        network.heal();
        ways.forEach(Way::send);
        scheduler.runFor(WHILE);
        ways.forEach(way -> assertThat(way.arrived).endsWith(way.sent - 1));
    }

    @Test
    void fullQueue_losesFurtherFramesWithoutNotice() {
        mesh.faults(0, 5);
        way().sendAll(8);
        scheduler.runFor(WHILE);
        assertThat(way().arrived).containsExactly(0, 1, 2, 3, 4);
        assertThat(way().sentBeforeNotice).isEmpty();
    }

    @Test
    void killedMember_isToldAtOnceAndNeverConnectedAgain() {
        way().send();
        scheduler.runFor(WHILE);
        members.get(1).kill();
        mesh.killed("b");
        scheduler.runFor(WHILE);
        assertThat(way().sentBeforeNotice).containsExactly(1);
        way().send();
        scheduler.runFor(WHILE);
        assertThat(way().sentBeforeNotice).containsExactly(1, 2);
        assertThat(way().arrived).containsExactly(0);
    }
}
