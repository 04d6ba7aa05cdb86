package dev.carabiner.examples.store;

import dev.carabiner.Carabiner;
import dev.carabiner.LockOptions;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.examples.store.Replica.Entry;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Keeps texts in memory, each on several members. Reads and writes go to all replicas of their key. */
record ReplicatedStore(Carabiner member, Replica replica) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * Completes when a handover has given this member its keys. Only then may the next member restart.
     *
     * @param replicas how many members keep each key; the same in all processes
     */
    static Future<ReplicatedStore> join(CarabinerOptions options, int replicas) {
        CarabinerOptions keyless = options.with("ring.keys", "false").with("ring.minMembers", "" + replicas);
        return Carabiner.join(new VertxOptions(), keyless).compose(member -> {
            Replica replica =
                    new Replica(member.name(), Placement.none(member.ring().snapshot(), replicas));
            return member.vertx()
                    .deployVerticle(replica)
                    .compose(serving -> member.vertx().deployVerticle(new Handover(member, replica)))
                    .compose(watching -> member.ring().takeKeys())
                    .compose(inRing -> replica.filled.future())
                    .map(new ReplicatedStore(member, replica));
        });
    }

    /** Returns the value of a key, or null. It may be that of an update that is not confirmed. */
    Future<String> get(String key) {
        return askAll(JsonObject.of("op", "get", "key", key));
    }

    /** Replaces the value of a key, which is null at first. After a failure, it may or may not have changed. */
    Future<String> update(String key, UnaryOperator<String> change) {
        // The first put has no value. It shuts out earlier holders, and returns what they have written.
        return member.locks()
                .withLock(
                        "store/key/" + key,
                        LockOptions.defaults().waitingFor(TIMEOUT),
                        lease -> put(key, new Entry(null, 0, lease.token()))
                                .compose(old -> put(key, new Entry(change.apply(old), lease.token(), lease.token()))));
    }

    private Future<String> put(String key, Entry entry) {
        return askAll(entry.toJson().put("op", "put").put("key", key));
    }

    private Future<String> askAll(JsonObject request) {
        return askAll(request, System.nanoTime() + TIMEOUT.toNanos()).map(Entry::value);
    }

    /** Repeats the request until all replicas of one placement have answered it. */
    private Future<Entry> askAll(JsonObject request, long deadlineNanos) {
        Placement placement = replica.placement;
        JsonObject tied = request.copy().put("handover", placement.handover());
        return Replica.ask(member.vertx(), placement.replicasOf(request.getString("key")), tied, Duration.ofSeconds(2))
                .map(all -> all.stream().map(Entry::of).reduce(Entry.NONE, Entry::merge))
                .recover(failure -> isFenced(failure) || System.nanoTime() - deadlineNanos > 0
                        ? Future.failedFuture(failure)
                        : member.vertx().timer(200).compose(later -> askAll(request, deadlineNanos)));
    }

    private static boolean isFenced(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureCode() == Replica.FENCED;
    }
}
