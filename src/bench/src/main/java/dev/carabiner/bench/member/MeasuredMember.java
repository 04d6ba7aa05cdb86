package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.bench.driver.ClosedLoop;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Locker;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Polls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A member of Carabiner with callers in it, as in an application that is a member itself. */
final class MeasuredMember implements Driver {

    private final Carabiner member;
    private final ClusterMember cluster;
    private final Context context;
    private final KeptLeases leases;
    private final LongQueue queue;
    private final MessageLoad messages;
    private final EntityLoad entities;

    private MeasuredMember(Carabiner member) {
        this.member = member;
        this.cluster = ClusterMember.of(member.vertx());
        this.context = Contexts.create(member.vertx());
        this.leases = new KeptLeases(member);
        this.queue = new LongQueue(member);
        this.messages = new MessageLoad(member, context, Contexts.create(member.vertx()));
        this.entities = new EntityLoad(member, context, messages.serving());
    }

    /** Completes when so many members are in the ring, for the owners depend on them. */
    static Future<MeasuredMember> join(Carabiner member, int members) {
        return member.join()
                .compose(joined -> Polls.until(
                        member.vertx(), () -> member.ring().snapshot().members().size() >= members))
                .map(whole -> new MeasuredMember(member));
    }

    @Override
    public Future<JsonObject> perform(JsonObject order) {
        int count = order.getInteger("count", 0);
        return switch (Order.of(order)) {
            case CYCLE -> LockCallers.run(context, order, caller -> locker(Api.of(order)));
            case CONSUME -> done(messages::consume);
            case REQUEST -> messages.request(order);
            case HOST -> done(entities::host);
            case ECHO -> entities.echo(order);
            case LOAD_ENTITIES -> done(() -> entities.load(count));
            case DESCRIBE ->
                Future.succeededFuture(new JsonObject()
                        .put("leads", cluster.registers().leads())
                        .put("name", member.name())
                        .put("url", member.http()));
            case NAME_LOCKS ->
                Future.succeededFuture(JsonObject.of("names", new JsonArray(inOneShard("bench-own-", count))));
            case FILL_SHARD -> {
                List<String> names = inOneShard("bench-" + count + "-kept-", count);
                yield done(() -> leases.keep(names));
            }
            case KEEP_RENEWING -> done(() -> leases.keepRenewing(count, Duration.ofMillis(order.getLong("millis"))));
            case RELEASE -> done(leases::release);
            case USE_ONCE ->
                done(() -> InFlight.forEach(
                        count,
                        i -> member.locks()
                                .acquire("bench-once-" + i, Lockers.WAITING)
                                .compose(Lease::release)));
            case QUEUE -> done(() -> queue.form(order.getString("name"), count));
            case GRANT_ALL ->
                ClosedLoop.on(context, queue::grantAll).map(took -> JsonObject.of("nanos", took.toNanos()));
            default -> throw new IllegalArgumentException("order: " + order + " (expected: one for a member)");
        };
    }

    private Locker locker(Api api) {
        return api == Api.LOCKS ? Lockers.of(member.locks()) : Lockers.ofSharedData(member.vertx());
    }

    private Future<JsonObject> done(Supplier<Future<Void>> work) {
        return ClosedLoop.on(context, work).map(new JsonObject());
    }

    /** Returns names of locks in one shard. */
    private List<String> inOneShard(String prefix, int count) {
        Shards shards = new Shards(cluster.options().locks().shards());
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> prefix + i)
                .filter(name -> shards.of(new LockName(name)) == 0)
                .limit(count)
                .toList();
    }
}
