package dev.carabiner.ordering;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** A request in the contract of the queues, with its form at a gateway and at an owner. */
public record LeaseOp(String op, List<LeaseKey> leases, boolean hasToken) {
    public static final String ACQUIRE = "lock.acquire";
    public static final String RENEW = "lock.renew";
    public static final String RENEW_ALL = "lock.renewAll";
    public static final String RELEASE = "lock.release";
    public static final String CANCEL = "lock.cancel";
    public static final String DOWNGRADE = "lock.downgrade";

    public static final int WAIT_MILLIS = 60_000;
    private static final FencingToken TOKEN = new FencingToken(7);

    public LeaseOp(String op, LeaseKey lease, boolean hasToken) {
        this(op, List.of(lease), hasToken);
    }

    /** Returns requests that only fill a queue. The contract ignores them. */
    public static List<LeaseOp> fillers(String op, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new LeaseOp(op, key("filler/" + i, op), false))
                .toList();
    }

    public static LeaseKey key(String lock, String leaseId) {
        return new LeaseKey(new LockName(lock), new LeaseId(leaseId));
    }

    public static LeaseOp of(String op, JsonObject args) {
        if (!op.equals(RENEW_ALL)) {
            return new LeaseOp(op, key(args), args.containsKey("token"));
        }
        return new LeaseOp(
                op,
                args.getJsonArray("leases").stream()
                        .map(lease -> key((JsonObject) lease))
                        .toList(),
                true);
    }

    public static LeaseOp of(LockCommand command) {
        return switch (command) {
            case LockCommand.Acquire acquire ->
                new LeaseOp(ACQUIRE, acquire.request().key(), false);
            case LockCommand.Renew renew ->
                new LeaseOp(RENEW, renew.key(), renew.token().isPresent());
            case LockCommand.RenewAll all -> new LeaseOp(RENEW_ALL, all.leases(), true);
            case LockCommand.Release release ->
                new LeaseOp(RELEASE, release.key(), release.token().isPresent());
            case LockCommand.Cancel cancel ->
                new LeaseOp(CANCEL, cancel.key(), cancel.token().isPresent());
            case LockCommand.Downgrade downgrade ->
                new LeaseOp(DOWNGRADE, downgrade.key(), downgrade.token().isPresent());
            default -> new LeaseOp("other", List.of(), false);
        };
    }

    private static LeaseKey key(JsonObject args) {
        return key(args.getString("lock"), args.getString("leaseId"));
    }

    public LeaseKey lease() {
        return leases.get(0);
    }

    public boolean is(String expected) {
        return op.equals(expected);
    }

    public JsonObject args() {
        if (is(RENEW_ALL)) {
            return JsonObject.of(
                    "leases", new JsonArray(leases.stream().map(this::args).toList()));
        }
        return is(ACQUIRE) ? args(lease()).put("wait", WAIT_MILLIS) : args(lease());
    }

    private JsonObject args(LeaseKey lease) {
        JsonObject args = JsonObject.of(
                "lock", lease.lock().value(), "leaseId", lease.leaseId().value());
        return hasToken ? args.put("token", TOKEN.value()) : args;
    }

    public Optional<FencingToken> token() {
        return hasToken ? Optional.of(TOKEN) : Optional.empty();
    }

    public LeaseRequest request() {
        return new LeaseRequest(lease(), LockMode.EXCLUSIVE, 1, 1, 60_000, "", "{}", "");
    }

    public LockCommand command(AttemptId origin) {
        return switch (op) {
            case ACQUIRE -> new LockCommand.Acquire(origin, origin.number(), request(), true, Optional.empty(), 0);
            case RENEW -> new LockCommand.Renew(origin, lease(), token(), OptionalLong.empty(), Principal.ANYBODY);
            case RENEW_ALL ->
                new LockCommand.RenewAll(
                        origin,
                        leases.stream().map(key -> new GrantId(key, TOKEN)).toList(),
                        Principal.ANYBODY);
            case RELEASE -> new LockCommand.Release(origin, lease(), token(), Principal.ANYBODY);
            case CANCEL -> new LockCommand.Cancel(origin, lease(), token(), Principal.ANYBODY);
            default -> new LockCommand.Downgrade(origin, lease(), token(), Principal.ANYBODY);
        };
    }

    @Override
    public String toString() {
        return op
                + (hasToken ? "+token " : " ")
                + leases.stream()
                        .map(key -> key.lock() + "#" + key.leaseId().value())
                        .toList();
    }
}
