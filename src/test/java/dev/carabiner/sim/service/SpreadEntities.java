package dev.carabiner.sim.service;

import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.KeyedMessage;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.entities.EntityHost;
import dev.carabiner.internal.entities.EntityMessage;
import dev.carabiner.internal.entities.EntitySender;
import dev.carabiner.internal.entities.Openings;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.service.SpreadCluster.Host;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The hosts and senders of one kind of entities, with the checks of instances and messages. */
final class SpreadEntities {
    private static final int KEYS = 8;
    /** The other keys send to this one from their handlers, and wait for its reply. */
    private static final String CALLED = "k0";

    final PartitionLocks locks;
    private final SpreadCluster cluster;
    private final SpreadLinks links;
    private final EntityOptions options;
    private final boolean nests;

    // Owned by the simulation, which has one thread.
    private final Map<String, Site> sites = new LinkedHashMap<>();
    private final List<Instance> instances = new ArrayList<>();
    private final Map<String, Integer> lastHandled = new HashMap<>();
    private final Set<Sent> open = new LinkedHashSet<>();
    boolean troubled;
    boolean mayFail;
    int sent;

    private record Site(Host host, EntityHost entities, EntitySender sender) {}

    private enum Outcome {
        ANSWERED,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    SpreadEntities(SpreadCluster cluster) {
        this.cluster = cluster;
        this.links = new SpreadLinks(cluster);
        this.nests = cluster.scheduler.seed() % 2 == 0;
        this.options = EntityOptions.defaults()
                .withPartitions(1 + cluster.scheduler.random().nextInt(6))
                .withIdleTime(Duration.ofSeconds(2))
                .withMaxInstances(nests ? KEYS : 2);
        this.locks = PartitionLocks.ofEntities("kind", options.partitions());
    }

    void join(Host host) {
        SimContext context = host.context();
        EntityHost entities = new EntityHost(
                options,
                new EntityHost.Ports((key, lease) -> load(host, key, lease), host.loop()::run, context, context));
        EntitySender sender = new EntitySender(new EntitySender.Ports(
                host.member()::view,
                to -> links.call(
                        host,
                        site(to).host(),
                        Duration.ofSeconds(5),
                        () -> Future.succeededFuture(
                                Openings.from(site(to).entities().openings().toBuffer()))),
                task -> () -> {},
                context,
                context));
        sites.put(host.member().id(), new Site(host, entities, sender));
        host.loop().run(() -> {
            var unused =
                    host.locks().groups().join(locks, LockOptions.defaults().withTtl(SpreadCluster.TTL), entities);
        });
    }

    private Site site(String id) {
        return Objects.requireNonNull(sites.get(id));
    }

    /** Lets a member send a few messages to one key, in quick succession. */
    void burst(Host host) {
        String key = "k" + cluster.scheduler.random().nextInt(KEYS);
        for (int left = cluster.scheduler.random().nextInt(4); left >= 0; left--) {
            host.loop().within(Duration.ofMillis(20), () -> {
                var unused = send(host, key);
            });
        }
    }

    boolean isSettled() {
        return open.stream().allMatch(message -> message.from.context().isKilled());
    }

    boolean hasInstances() {
        return instances.stream().anyMatch(instance -> !instance.host.context().isKilled());
    }

    private Future<Void> send(Host host, String key) {
        Sent message = new Sent(host, key);
        open.add(message);
        site(host.member().id()).sender().submit(message, options.maxWaiting());
        return message.ended.future();
    }

    private Future<Void> work(Host host) {
        return cluster.work(host, Duration.ofMillis(troubled && cluster.scheduler.chance(0.03) ? 12_000 : 40));
    }

    private Future<Entity> load(Host host, String key, Lease lease) {
        cluster.check(lease.isHeld(), "LoadsUnderALease", key, lease);
        instances.stream()
                .filter(other -> other.key.equals(key))
                .forEach(other -> cluster.check(
                        other.host.hasLost(other.lease) && other.lease.token() < lease.token(),
                        "OneInstanceAtATime",
                        key,
                        lease,
                        other.lease));
        cluster.check(
                instances.stream().filter(other -> other.host.equals(host)).count() < options.maxInstances(),
                "InstancesAreBounded",
                host);
        if (troubled && cluster.scheduler.chance(0.1)) {
            return work(host).compose(done -> Future.failedFuture("no load"));
        }
        Instance instance = new Instance(host, key, lease);
        instances.add(instance);
        return work(host).map(instance);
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

        Future<Void> handle(Sent message) {
            cluster.check(!busy, "OneMessageAtATime", message);
            cluster.check(lease.isHeld(), "HandlesUnderALease", message);
            cluster.check(!message.refused, "RefusedMeansNotDelivered", message);
            Integer last = lastHandled.put(message.from + key, message.number);
            cluster.check(last == null || last < message.number, "OnceAndInOrder", message);
            busy = true;
            message.handledUnder = Optional.of(lease);
            return work(host)
                    .compose(done -> nests && !key.equals(CALLED) && cluster.scheduler.chance(0.3)
                            ? send(host, CALLED)
                            : Future.succeededFuture())
                    .andThen(done -> busy = false);
        }

        @Override
        public Future<?> close() {
            cluster.check(!busy, "ClosesOnceAndAfterItsMessages", key);
            busy = true;
            return work(host).andThen(done -> instances.remove(this));
        }
    }

    private final class Sent implements EntitySender.Outgoing {
        private final Host from;
        private final String key;
        private final int number = ++sent;
        private final long timeoutMillis = troubled && cluster.scheduler.chance(0.3) ? 500 : 20_000;
        private final Promise<Void> ended = Promise.promise();
        private Optional<Lease> handledUnder = Optional.empty();
        private boolean refused;

        Sent(Host from, String key) {
            this.from = from;
            this.key = key;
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
        public Future<EntitySender.Fate> sendTo(String memberId, long opening, long leftMillis) {
            Site to = site(memberId);
            boolean queueIsFull = troubled && cluster.scheduler.chance(0.1);
            Promise<EntitySender.Fate> settled = Promise.promise();
            links.call(from, queueIsFull ? from : to.host(), Duration.ofMillis(leftMillis), () -> {
                        Arrived arrived = new Arrived(
                                this,
                                opening,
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
            cluster.check(mayFail || outcome == Outcome.ANSWERED, "AMoveFailsNoMessage", this, outcome, why);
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

    private record Arrived(Sent sent, long opening, long deadlineNanos, Promise<Outcome> outcome)
            implements EntityMessage {
        @Override
        public String key() {
            return sent.key;
        }

        @Override
        public Future<?> deliverTo(Entity entity) {
            return ((Instance) entity).handle(sent);
        }

        @Override
        public void answer(AsyncResult<?> result) {
            sent.answered();
            outcome.complete(Outcome.ANSWERED);
        }

        @Override
        public void fail(EntityMessage.Failure how, String why) {
            outcome.complete(Outcome.valueOf(how.name()));
        }
    }
}
