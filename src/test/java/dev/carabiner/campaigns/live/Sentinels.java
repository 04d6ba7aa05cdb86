package dev.carabiner.campaigns.live;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds leases that outlast every outage, and finds out whether one was lost. The leases of the
 * clients cannot show that, because they expire before a member has started. Owned by one thread.
 */
final class Sentinels {
    /** Each confirmation is a renewal, so this only has to outlast one strike. */
    private static final Duration TTL = Duration.ofHours(1);

    private final Service service;
    private final Map<String, Lease> leases = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int taken;
    private int confirmed;

    /** The lock service. It repeats a request for a while if the outcome is unknown. */
    @FunctionalInterface
    interface Service {
        MemberGateway.Answer ask(String lock, String operation, JsonObject args);
    }

    private record Lease(String id, long token) {}

    Sentinels(Service service) {
        this.service = service;
    }

    /**
     * Takes a new lease on each lock, in place of the one before, and expects a greater token.
     *
     * @param when names the moment in a violation
     * @return false if a lock was not granted, which is a violation
     */
    boolean take(Collection<String> locks, String when) {
        return locks.stream().allMatch(lock -> take(lock, when));
    }

    private boolean take(String lock, String when) {
        Lease before = leases.remove(lock);
        if (before != null) {
            // If this fails, so does the acquire.
            var _ = service.ask(lock, "release", new JsonObject().put("leaseId", before.id()));
        }
        String id = "sentinel-" + ++taken;
        MemberGateway.Answer answer =
                service.ask(lock, "acquire", new JsonObject().put("leaseId", id).put("ttl", TTL.toMillis()));
        if (!answer.succeeded()) {
            violations.add("SentinelRefused: " + when + ": " + lock + " is answered " + answer.code());
            return false;
        }
        Lease lease = lease(answer);
        if (before != null && lease.token() <= before.token()) {
            violations.add("SentinelToken: " + when + ": " + lock + " has " + lease + " after " + before);
        }
        leases.put(lock, lease);
        return true;
    }

    private static Lease lease(MemberGateway.Answer answer) {
        return new Lease(answer.body().getString("leaseId", ""), answer.body().getLong("token", 0L));
    }

    /**
     * Renews each lease, and expects the same lease id and token. Replaces a lease that is gone, so
     * that each loss counts once.
     *
     * @return false if the service gives no answer or grants nothing, which is a violation
     */
    boolean confirm(String when) {
        return List.copyOf(leases.entrySet()).stream().allMatch(each -> confirm(each.getKey(), each.getValue(), when));
    }

    private boolean confirm(String lock, Lease lease, String when) {
        MemberGateway.Answer answer = service.ask(lock, "renew", new JsonObject().put("leaseId", lease.id()));
        String which = when + ": " + lock + " had " + lease;
        if (answer.isUnknown()) {
            violations.add("SentinelUnconfirmed: " + which + ", and is answered " + answer.code());
            return false;
        }
        if (answer.succeeded() && lease(answer).equals(lease)) {
            confirmed++;
            return true;
        }
        violations.add(
                "SentinelLost: " + which + ", and is now " + (answer.succeeded() ? lease(answer) : answer.code()));
        return take(lock, when);
    }

    /** How often a lease was found unchanged. */
    int confirmed() {
        return confirmed;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }
}
