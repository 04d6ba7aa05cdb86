package dev.carabiner;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonObject;

/** Looks at locks and breaks them, over the event bus of a member. */
public record LockOperator(Carabiner member) {
    /** Whether the lock has no holder, is not kept, and has no waiter. */
    public boolean isFree(String lock) {
        JsonObject document = document(lock);
        return document.getJsonArray("holders").isEmpty() && document.getInteger("waiting") == 0;
    }

    public JsonObject document(String lock) {
        return call("lock.get", JsonObject.of("lock", lock));
    }

    public void awaitWaiting(String lock, int count) {
        TestCluster.awaitUntil(
                count + " waiters of " + lock, () -> document(lock).getInteger("waiting") == count);
    }

    public void breakLock(String lock) {
        var _ = call("lock.break", JsonObject.of("lock", lock, "reason", "test"));
    }

    private JsonObject call(String op, JsonObject args) {
        return HttpMember.settled(() -> TestCluster.await(member.vertx()
                .eventBus()
                .<JsonObject>request("carabiner", JsonObject.of("op", op, "args", args))
                .map(answer -> answer.body())
                .otherwise(failure -> JsonObject.of("error", JsonObject.of("code", "unavailable")))));
    }
}
