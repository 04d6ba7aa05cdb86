package dev.carabiner.sim.service;

import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.KeyedMessage;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.internal.entities.EntityHost;
import dev.carabiner.internal.entities.EntityMessage;
import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.entities.EntitySender;
import dev.carabiner.internal.entities.Openings;
import dev.carabiner.internal.entities.Step;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.sim.service.SpreadCluster.Host;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The hosts and senders of one kind of entities, with the checks of instances and messages. */
final class SpreadEntities {
    final PartitionLocks locks;
    private final SpreadCluster cluster;
    private final SpreadLinks links;
    private final EntityOptions options;
    private final EntityHabits habits;

    // Owned by the simulation, which has one thread.
    private final Map<String, Site> sites = new LinkedHashMap<>();
    private final Map<Host, Partitions> joined = new HashMap<>();
    private final Set<Lease> stopping = new HashSet<>();
    private final List<Instance> instances = new ArrayList<>();
    private final Map<String, Integer> lastHandled = new HashMap<>();
    private final Set<Sent> open = new LinkedHashSet<>();
    private Optional<Step> current = Optional.empty();
    private boolean hangsNext;
    private String hungKey = "";
    boolean troubled;
    boolean mayFail;
    int sent;

    /** @param elsewhere sends from another context of the member */
    private record Site(Host host, EntityHost entities, EntitySender sender, EntitySender elsewhere) {}

    private enum Outcome {
        ANSWERED,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    SpreadEntities(SpreadCluster cluster, EntityHabits habits, int partitions) {
        this.cluster = cluster;
        this.links = new SpreadLinks(cluster);
        this.habits = habits;
        this.options = EntityOptions.defaults()
                .withPartitions(partitions)
                .withIdleTime(Duration.ofSeconds(2))
                .withMaxInstances(habits.maxInstances());
        this.locks = PartitionLocks.ofEntities("kind", partitions);
    }

    /** Lets a member send, without hosting. */
    void connect(Host host) {
        EntityHost entities = new EntityHost(
                options,
                new EntityHost.Ports(
                        scope -> load(host, scope.key(), scope.lease()),
                        host.loop()::run,
                        this::runStep,
                        elsewhere -> {},
                        EntityObserver.Host.NONE,
                        host.context(),
                        host.context()));
        sites.put(host.member().id(), new Site(host, entities, sender(host), sender(host)));
    }

    void join(Host host) {
        connect(host);
        PartitionHandler handler = new Watched(site(host.member().id()).entities(), new HashMap<>(), stopping);
        LockOptions leases = LockOptions.defaults().withTtl(SpreadCluster.TTL);
        host.loop().run(() -> joined.put(host, host.locks().groups().join(locks, leases, handler)));
    }

    void close(Host host) {
        host.loop().run(() -> {
            var _ = Objects.requireNonNull(joined.get(host)).close();
        });
    }

    int partitionsAt(Host host) {
        Partitions here = joined.get(host);
        return here == null ? 0 : here.running().size();
    }

    /** Records the leases of the partitions that have begun to stop. */
    private record Watched(EntityHost host, Map<Integer, Lease> leases, Set<Lease> stopping)
            implements PartitionHandler {
        @Override
        public Future<Void> start(int partition, Lease lease) {
            leases.put(partition, lease);
            return host.start(partition, lease);
        }

        @Override
        public Future<Void> stop(int partition) {
            Optional.ofNullable(leases.get(partition)).ifPresent(stopping::add);
            return host.stop(partition);
        }
    }

    private EntitySender sender(Host host) {
        return new EntitySender(new EntitySender.Ports(
                host.member()::view,
                to -> links.call(
                        host,
                        site(to).host(),
                        Duration.ofSeconds(5),
                        () -> Future.succeededFuture(Openings.from(site(to).entities()
                                .openings(to.equals(host.member().id()))
                                .toBuffer()))),
                task -> () -> {},
                host.context(),
                host.context()));
    }

    private <T> Future<T> runStep(Step step, Supplier<Future<T>> code) {
        current = Optional.of(step);
        Future<T> outcome = code.get();
        current = Optional.empty();
        return outcome;
    }

    private Site site(String id) {
        return Objects.requireNonNull(sites.get(id));
    }

    /** Lets a member send a few messages to one key, in quick succession. */
    void burst(Host host) {
        sendFromOutside(host, 1 + cluster.scheduler.random().nextInt(4));
    }

    void sendOne(Host host) {
        sendFromOutside(host, 1);
    }

    private void sendFromOutside(Host host, int messages) {
        int key = cluster.scheduler.random().nextInt(habits.keys());
        for (int left = messages; left > 0; left--) {
            host.loop().within(Duration.ofMillis(20), () -> {
                var _ = send(new Sent(host, false, key, Optional.empty(), habits.levels() - 1));
            });
        }
    }

    /** The next load, handler or close never ends. Only the messages of its key may fail. */
    void hangNextStep() {
        hangsNext = true;
    }

    boolean isSettled() {
        return open.stream().allMatch(message -> message.from.context().isKilled());
    }

    boolean hasInstances() {
        return instances.stream().anyMatch(instance -> !instance.host.context().isKilled());
    }

    private Future<Void> send(Sent message) {
        open.add(message);
        Site from = site(message.from.member().id());
        (message.fromElsewhere ? from.elsewhere() : from.sender()).submit(message, options.maxWaiting());
        return message.ended.future();
    }

    private Future<Void> work(Host host, String key) {
        if (hangsNext) {
            hangsNext = false;
            hungKey = key;
            return Promise.<Void>promise().future();
        }
        return cluster.work(
                host, troubled && cluster.scheduler.chance(0.03) ? Duration.ofSeconds(12) : habits.stepTime());
    }

    /** Does the work of the current step, which then may call a key and wait for the reply. */
    private Future<Void> workAndCall(Host host, String key, int callsLeft, double chance) {
        Optional<Step> step = current.filter(known -> !habits.callsFromElsewhere());
        int above = habits.keys() - 1 - Integer.parseInt(key);
        return work(host, key)
                .compose(done -> callsLeft > 0 && above > 0 && cluster.scheduler.chance(chance)
                        ? send(new Sent(
                                host,
                                step.isEmpty(),
                                habits.keys() - 1 - cluster.scheduler.random().nextInt(above),
                                step,
                                callsLeft - 1))
                        : Future.succeededFuture());
    }

    private Future<Entity> load(Host host, String key, Lease lease) {
        cluster.check(lease.isHeld(), "LoadsUnderALease", key, lease);
        cluster.check(
                !stopping.contains(lease) || habits.nests() || mayFail || !hungKey.isEmpty(),
                "AMoveGoesOneWay",
                key,
                lease);
        instances.stream()
                .filter(other -> other.key.equals(key))
                .forEach(other -> cluster.check(
                        other.host.hasLost(other.lease) && other.lease.token() < lease.token(),
                        "OneInstanceAtATime",
                        key,
                        lease,
                        other.lease));
        cluster.check(
                instances.stream().filter(other -> other.host.equals(host)).count() < habits.instanceLimit(),
                "InstancesAreBounded",
                host);
        if (troubled && cluster.scheduler.chance(0.1)) {
            return work(host, key).compose(done -> Future.failedFuture("no load"));
        }
        Instance instance = new Instance(host, key, lease);
        instances.add(instance);
        return work(host, key).map(instance);
    }

    private final class Instance implements Entity {
        private final Host host;
        private final String key;
        private final Lease lease;
        private boolean busy;

        Instance(Host host, String key, Lease lease) {
            this.host = host;
            this.key = key;
            this.lease = lease;
        }

        @Override
        public Future<?> handle(KeyedMessage<Object> message) {
            throw new UnsupportedOperationException("simulated messages have no content");
        }

        Future<Object> handle(Sent message) {
            cluster.check(!busy, "OneMessageAtATime", message);
            cluster.check(lease.isHeld(), "HandlesUnderALease", message);
            cluster.check(!message.refused, "RefusedMeansNotDelivered", message);
            Integer last = lastHandled.put(message.from + " " + message.fromElsewhere + key, message.number);
            cluster.check(last == null || last < message.number, "OnceAndInOrder", message);
            busy = true;
            message.handledUnder = Optional.of(lease);
            return workAndCall(host, key, message.callsLeft, 0.6)
                    .andThen(done -> busy = false)
                    .compose(done -> troubled && cluster.scheduler.chance(0.1)
                            ? Future.failedFuture("no reply")
                            : Future.succeededFuture());
        }

        @Override
        public Future<?> close() {
            cluster.check(!busy, "ClosesOnceAndAfterItsMessages", key);
            busy = true;
            return workAndCall(host, key, habits.nests() ? 1 : 0, 0.1).andThen(done -> instances.remove(this));
        }
    }

    private final class Sent implements EntitySender.Outgoing {
        private final Host from;
        private final boolean fromElsewhere;
        private final String key;
        private final Optional<Step> step;
        private final int callsLeft;
        private final int number = ++sent;
        private final long timeoutMillis = troubled && cluster.scheduler.chance(0.3) ? 500 : 30_000;
        private final Promise<Void> ended = Promise.promise();
        private Optional<Lease> handledUnder = Optional.empty();
        private boolean refused;

        Sent(Host from, boolean fromElsewhere, int key, Optional<Step> step, int callsLeft) {
            this.from = from;
            this.fromElsewhere = fromElsewhere;
            this.key = Integer.toString(key);
            this.step = step;
            this.callsLeft = callsLeft;
        }

        @Override
        public Optional<Step> step() {
            return step;
        }

        @Override
        public String key() {
            return key;
        }

        @Override
        public long timeoutMillis() {
            return timeoutMillis;
        }

        @Override
        public Future<EntitySender.Fate> sendTo(String memberId, long opening, int depth, long leftMillis) {
            Site to = site(memberId);
            boolean queueIsFull = troubled && cluster.scheduler.chance(0.1);
            Promise<EntitySender.Fate> settled = Promise.promise();
            links.call(from, queueIsFull ? from : to.host(), Duration.ofMillis(leftMillis), () -> {
                        Arrived arrived = new Arrived(
                                this,
                                opening,
                                depth,
                                to.host().context().nanoTime() + leftMillis * 1_000_000,
                                Promise.promise());
                        if (queueIsFull) {
                            return Future.succeededFuture(Outcome.MOVED);
                        }
                        to.entities().offer(arrived);
                        return arrived.outcome().future();
                    })
                    .otherwise(Outcome.UNKNOWN)
                    .onSuccess(outcome -> {
                        settled.complete(
                                switch (outcome) {
                                    case MOVED -> EntitySender.Fate.RETURNED;
                                    case REFUSED -> EntitySender.Fate.REFUSED;
                                    case UNKNOWN -> EntitySender.Fate.UNKNOWN;
                                    case ANSWERED -> EntitySender.Fate.DELIVERED;
                                });
                        if (outcome != Outcome.MOVED) {
                            end(outcome, "at " + memberId);
                        }
                    });
            return settled.future();
        }

        @Override
        public void refuse(String why) {
            end(Outcome.REFUSED, why);
        }

        private void end(Outcome outcome, String why) {
            refused = outcome == Outcome.REFUSED;
            cluster.check(!refused || handledUnder.isEmpty(), "RefusedMeansNotDelivered", this);
            cluster.check(
                    mayFail || key.equals(hungKey) || outcome == Outcome.ANSWERED,
                    "AMoveFailsNoMessage",
                    this,
                    outcome,
                    why);
            cluster.check(open.remove(this), "OneOutcome", this);
            ended.tryComplete();
        }

        private void answered() {
            cluster.check(handledUnder.filter(Lease::isHeld).isPresent(), "RepliesUnderALease", this);
        }

        @Override
        public String toString() {
            return "message " + number + " of " + from + " to " + key;
        }
    }

    private record Arrived(Sent sent, long opening, int depth, long deadlineNanos, Promise<Outcome> outcome)
            implements EntityMessage {
        @Override
        public String key() {
            return sent.key;
        }

        @Override
        public Future<Object> deliverTo(Entity entity) {
            return ((Instance) entity).handle(sent);
        }

        @Override
        public void respond(AsyncResult<?> result) {
            sent.answered();
            outcome.complete(Outcome.ANSWERED);
        }

        @Override
        public void fail(EntityMessage.Failure how, String why) {
            outcome.complete(Outcome.valueOf(how.name()));
        }
    }
}
