package dev.carabiner.internal.holder;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A service that gives the answers that the test chooses, when the test says so. */
public final class ScriptedLink {
    private final ManualHolder time;
    private final List<Asked> open = new ArrayList<>();
    private final List<Asked> all = new ArrayList<>();
    private Optional<Outage> outage = Optional.empty();
    private OptionalLong served = OptionalLong.empty();
    private final JsonLink json = new JsonLink(this::call, () -> 0, JsonObject::new, () -> outage, () -> served);
    private long newestToken;
    private int holdChecks;

    public ScriptedLink(ManualHolder time) {
        this.time = time;
    }

    /** A request that has reached the service. */
    public record Asked(String op, JsonObject args, Promise<JsonObject> answer) {
        public String leaseId() {
            return args.getString("leaseId");
        }
    }

    /** Creates the locks of a holder with this name over this link. */
    public HolderLocks locks(String holder) {
        return new HolderLocks(time, json, holder);
    }

    private Future<JsonObject> call(String op, JsonObject args) {
        if (op.equals("lock.renew") && !args.containsKey("token")) {
            return holdChecked(args.getLong("ttl"));
        }
        Asked asked = new Asked(op, args, Promise.promise());
        open.add(asked);
        all.add(asked);
        return asked.answer().future();
    }

    private Future<JsonObject> holdChecked(long millis) {
        holdChecks++;
        return Future.failedFuture(
                millis > 86_400_000
                        ? BadRequests.outOfRange("ttl", millis, "milliseconds, ", 100, 86_400_000)
                        : new OperationFailure(ErrorCode.LOST, "not held"));
    }

    /** How often the holder has asked whether a minimum hold is allowed. */
    public int holdChecks() {
        return holdChecks;
    }

    /** Lets the link report from now on that a request was last served at this moment. */
    public void markServed() {
        served = OptionalLong.of(time.nanoTime());
    }

    public void reconnect() {
        outage = Optional.empty();
        json.reconnected();
        time.settle();
    }

    public void disconnect() {
        outage = Optional.of(new Outage(time.nanoTime(), "no member"));
        json.disconnected();
        time.settle();
    }

    /** Takes the oldest unanswered request, which must be for this operation. */
    @CanIgnoreReturnValue
    public Asked take(String op) {
        time.settle();
        if (open.isEmpty() || !open.get(0).op().equals(op)) {
            throw new AssertionError("open: " + open + " (expected: first of all " + op + ")");
        }
        return open.remove(0);
    }

    /** Returns all requests so far, in order. */
    List<Asked> all() {
        return all;
    }

    public boolean isQuiet() {
        time.settle();
        return open.isEmpty();
    }

    /** The number of all requests so far for this operation. */
    public long count(String op) {
        time.settle();
        return all.stream().filter(asked -> asked.op().equals(op)).count();
    }

    /** The number of such requests about one lease, without letting the holder run. */
    public long sent(String op, String leaseId) {
        return all.stream()
                .filter(asked -> asked.op().equals(op) && leaseId.equals(asked.leaseId()))
                .count();
    }

    public void grant(Asked asked, long token) {
        grant(asked, token, 0);
    }

    public void grant(Asked asked, long token, long waitedMillis) {
        newestToken = token;
        answer(
                asked,
                new JsonObject()
                        .put("lock", asked.args().getString("lock"))
                        .put("leaseId", asked.leaseId())
                        .put("token", token)
                        .put("ttl", asked.args().getLong("ttl"))
                        .put("waited", waitedMillis));
    }

    public void renew(Asked asked, long token, long ttlMillis) {
        answer(
                asked,
                new JsonObject()
                        .put("leaseId", asked.leaseId())
                        .put("token", token)
                        .put("ttl", ttlMillis));
    }

    public void answer(Asked asked, JsonObject result) {
        asked.answer().complete(result);
        time.settle();
    }

    public void fail(Asked asked, ErrorCode code) {
        fail(asked, code, code.label());
    }

    public void fail(Asked asked, ErrorCode code, String message) {
        asked.answer().fail(new OperationFailure(code, message));
        time.settle();
    }

    /** Tells that the newest grant is lost. */
    public void lost(String leaseId, String reason) {
        lost(leaseId, newestToken, reason);
    }

    void lost(String leaseId, long token, String reason) {
        tell(
                "lock.lost",
                new JsonObject()
                        .put("lock", "jobs")
                        .put("leaseId", leaseId)
                        .put("token", token)
                        .put("reason", reason));
    }

    public void tell(String event, JsonObject data) {
        json.onEvent(event, data);
        time.settle();
    }
}
