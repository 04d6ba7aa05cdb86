package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognises renewals, releases, cancels and downgrades, which may pass acquires under the ordering
 * rule (see the page Architecture).
 */
public final class RenewalsAndReleases {
    private static final Set<String> OPS = Set.of(
            Op.LOCK_RENEW.label(),
            Op.LOCK_RENEW_ALL.label(),
            Op.LOCK_RELEASE.label(),
            Op.LOCK_CANCEL.label(),
            Op.LOCK_DOWNGRADE.label());
    private static final Set<String> LAST_SEGMENTS = Set.of("renew", "release", "cancel", "downgrade");
    private static final List<String> BULK_PATH = List.of("v1", "leases", "renew");

    private RenewalsAndReleases() {}

    public static boolean includes(String op) {
        return OPS.contains(op);
    }

    public static boolean renews(String op) {
        return op.equals(Op.LOCK_RENEW.label()) || op.equals(Op.LOCK_RENEW_ALL.label());
    }

    /** Returns a key for each lease that a request of any kind names. The arguments may be invalid. */
    public static List<String> leases(String op, JsonObject args) {
        if (!op.equals(Op.LOCK_RENEW_ALL.label())) {
            return lease(args).map(List::of).orElse(List.of());
        }
        List<String> leases = new ArrayList<>();
        if (args.getValue("leases") instanceof JsonArray entries) {
            for (Object entry : entries) {
                if (entry instanceof JsonObject named) {
                    lease(named).ifPresent(leases::add);
                }
            }
        }
        return List.copyOf(leases);
    }

    /** Returns the key of the lease that a request or a result names. */
    public static Optional<String> lease(JsonObject named) {
        return named.getValue("lock") instanceof String lock && named.getValue("leaseId") instanceof String id
                ? Optional.of(lock + '\n' + id)
                : Optional.empty();
    }

    /** Whether an HTTP request will reach one of these operations. */
    public static boolean isRoute(String method, List<String> path) {
        boolean ofOneLock = path.size() == 4
                && path.get(0).equals("v1")
                && path.get(1).equals("locks")
                && !path.get(2).isEmpty()
                && LAST_SEGMENTS.contains(path.get(3));
        return method.equals("POST") && (ofOneLock || path.equals(BULK_PATH));
    }
}
