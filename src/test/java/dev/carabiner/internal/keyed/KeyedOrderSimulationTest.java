package dev.carabiner.internal.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.sim.SeedRange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates the order of messages of a key. Each member sees changes of the ring at its own time,
 * and connections keep the order between two members but delay messages at random. Decisions and
 * lanes are the production classes.
 */
@Tag("seeded")
final class KeyedOrderSimulationTest {
    private static final SeedRange SEEDS = SeedRange.of(200, 2_000);
    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final List<String> KEYS = List.of("k1", "k2", "k3");

    /** Outcomes over all seeds, to show that the important cases occurred. */
    private int delivered;

    private int passedOn;
    private int refused;
    private int gone;

    @Test
    void messages_ofOneKeyThroughChangesOfTheRing_arriveInTheOrderOfSending() {
        SEEDS.stream().forEach(seed -> new World(seed).run());
        if (!SEEDS.isReplay()) {
            assertThat(delivered).isGreaterThan(20 * SEEDS.count());
            assertThat(passedOn).isGreaterThan(SEEDS.count());
            assertThat(refused).isGreaterThan(SEEDS.count() / 4);
            assertThat(gone).isGreaterThan(SEEDS.count() / 50);
        }
    }

    private record Said(String key, int number) {}

    private final class World {
        private final long seed;
        private final Random random;
        private final ManualTime time = new ManualTime();
        private final Map<String, Node> nodes = new HashMap<>();
        private final Map<String, Long> arrivals = new HashMap<>(); // The time of the last arrival on each connection.
        private final Map<String, Integer> last = new HashMap<>();
        private final Set<Said> received = new HashSet<>();
        private final Set<String> dead = new HashSet<>();
        private List<String> owners = MEMBERS;
        private long version = 1;

        World(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            MEMBERS.forEach(id -> nodes.put(id, new Node(this, id)));
            nodes.put("sender", new Node(this, "sender"));
        }

        void run() {
            List<Future<String>> answers = new ArrayList<>();
            for (int number = 0; number < 60; number++) {
                if (random.nextInt(8) == 0) {
                    changeRing();
                }
                String key = KEYS.get(random.nextInt(KEYS.size()));
                Said said = new Said(key, number);
                Future<String> answer = node("sender").lane.submit(post(said, false));
                answer.onFailure(failure -> {
                    if (String.valueOf(failure.getMessage()).startsWith("refused")) {
                        refused++;
                        assertThat(received).as("seed %s", seed).doesNotContain(said);
                    }
                });
                answers.add(answer);
                time.passMillis(random.nextInt(3));
            }
            time.pass(Duration.ofSeconds(60));
            assertThat(answers).as("seed %s", seed).allMatch(Future::isComplete);
            nodes.values().forEach(node -> assertThat(node.lane.inFlight()).isZero());
        }

        private KeyedRequest post(Said said, boolean forwarded) {
            DeliveryOptions options = new DeliveryOptions().setSendTimeout(20_000);
            return new KeyedRequest("address", said.key(), said, options, false, forwarded);
        }

        /**
         * Changes the set of owners, or sometimes kills a member; each member sees the change a
         * while later.
         */
        private void changeRing() {
            version++;
            List<String> alive =
                    MEMBERS.stream().filter(id -> !dead.contains(id)).toList();
            if (random.nextInt(12) == 0 && alive.size() > 1) {
                dead.add(alive.get(random.nextInt(alive.size())));
                gone++;
            }
            List<String> living =
                    MEMBERS.stream().filter(id -> !dead.contains(id)).toList();
            List<String> next =
                    living.stream().filter(id -> random.nextBoolean()).toList();
            owners = next.isEmpty() ? List.of(living.get(0)) : next;
            List<String> others =
                    living.stream().filter(id -> !owners.contains(id)).toList();
            var view = ManualRing.viewOf(version, owners, others);
            nodes.values().forEach(node -> later(random.nextInt(30), () -> node.see(view)));
        }

        Node node(String id) {
            return Objects.requireNonNull(nodes.get(id));
        }

        void later(long millis, Runnable task) {
            var _ = time.after(Duration.ofMillis(millis), task);
        }

        /**
         * Sends over a connection that keeps the order; messages to and from dead members are lost.
         */
        void over(String from, String to, Runnable arrival) {
            long now = time.nanoTime();
            long at = Math.max(
                    now + Duration.ofMillis(random.nextInt(10)).toNanos(),
                    arrivals.getOrDefault(from + ">" + to, now) + 1);
            arrivals.put(from + ">" + to, at);
            var _ = time.after(Duration.ofNanos(at - now), () -> {
                if (!dead.contains(to) && !dead.contains(from)) {
                    arrival.run();
                }
            });
        }

        void handled(Said said) {
            delivered++;
            assertThat(received.add(said)).as("seed %s: %s twice", seed, said).isTrue();
            int before = last.getOrDefault(said.key(), -1);
            assertThat(said.number()).as("seed %s: after %s", seed, before).isGreaterThan(before);
            last.put(said.key(), said.number());
        }
    }

    /** A member and its sender, which works like the subscription of a handler. */
    private final class Node {
        private final World world;
        private final String id;
        private final ManualRing ring = new ManualRing();
        private final OrderedSender<String> lane;

        Node(World world, String id) {
            this.world = world;
            this.id = id;
            ring.show(ManualRing.viewOf(1, MEMBERS, List.of()));
            lane = new OrderedSender<>(
                    new OrderedSender.Ports<>(
                            () -> KeyedRoutes.of(ring.view()), this::send, world.time, world.time, busy -> {}),
                    OrderedSender.Limits.DEFAULT);
        }

        void see(RingView view) {
            if (view.version() > ring.view().version()) {
                ring.show(view);
                lane.ringChanged();
            }
        }

        private Future<String> send(String to, KeyedRequest request, long version, long timeoutMillis) {
            Promise<String> answer = Promise.promise();
            Node target = world.node(to);
            world.later(timeoutMillis, () -> answer.tryFail(new IllegalStateException("timeout")));
            Said said = (Said) Objects.requireNonNull(request.body());
            world.over(id, to, () -> target.take(said, request.forwarded(), id, answer));
            return answer.future();
        }

        private void take(Said said, boolean forwarded, String from, Promise<String> answer) {
            KeyedRoutes routes = KeyedRoutes.of(ring.view());
            var decision =
                    KeyedDecision.of(id, routes.owner(said.key()), forwarded, lane.isFollowing("address", said.key()));
            switch (decision) {
                case DELIVER -> {
                    world.handled(said);
                    // Handlers answer after a random delay; the order that counts is that
                    // of arrival.
                    world.later(world.random.nextInt(40), () -> world.over(id, from, () -> answer.tryComplete("done")));
                }
                case FORWARD -> {
                    passedOn++;
                    lane.submit(world.post(said, true))
                            .onComplete(outcome -> world.over(id, from, () -> {
                                if (outcome.succeeded()) {
                                    answer.tryComplete(outcome.result());
                                } else {
                                    answer.tryFail(outcome.cause());
                                }
                            }));
                }
                case REFUSE_TWICE_MOVED, REFUSE_NO_OWNER ->
                    world.over(id, from, () -> answer.tryFail(new IllegalStateException("refused " + said)));
            }
        }
    }
}
