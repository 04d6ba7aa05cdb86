package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Tells one cluster from another, whose locks exclude nobody in the first.
 *
 * @param id lasts as long as the registers do; empty before the member's first quorum
 */
public record ClusterIdentity(String name, Optional<String> id) {
    /** The field with the id, in {@code welcome} and {@code cluster.get}. */
    public static final String ID = "clusterId";

    /** The field of {@code welcome} with the id that the member served before, if it has changed meanwhile. */
    public static final String FORMER_ID = "formerClusterId";

    private static final int TEXT_LIMIT = 300;

    /** Reads a {@code welcome}, or the result of {@code cluster.get}. */
    public static ClusterIdentity of(JsonObject document) {
        return new ClusterIdentity(
                String.valueOf(document.getValue("cluster")),
                document.getValue(ID) instanceof String id ? Optional.of(id) : Optional.empty());
    }

    /** Whether both may be the same cluster. Without both ids, the names decide. */
    public boolean matches(ClusterIdentity other) {
        return name.equals(other.name) && (id.isEmpty() || other.id.isEmpty() || id.equals(other.id));
    }

    public ClusterIdentity withoutId() {
        return new ClusterIdentity(name, Optional.empty());
    }

    /** Is fit for a log, although an unknown peer may have chosen the text. */
    @Override
    public String toString() {
        return BadRequests.printable(
                name + id.map(known -> " (id " + known + ")").orElse(""), TEXT_LIMIT);
    }
}
