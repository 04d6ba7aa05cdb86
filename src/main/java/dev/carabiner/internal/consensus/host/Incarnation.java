package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Endpoint;
import java.util.Optional;

/**
 * One run of a member, from its start to its end. Its text {@code ID@HOST:PORT} is the id in the
 * consensus of a member without a data directory.
 *
 * @param id of this run of the member
 * @param address at which the others reach its mesh
 */
record Incarnation(String id, String address) {
    /** Parses the result of {@link #toString}. */
    static Incarnation of(String text) {
        int at = text.indexOf('@');
        return at < 0 ? new Incarnation(text, "") : new Incarnation(text.substring(0, at), text.substring(at + 1));
    }

    String host() {
        return endpoint().map(Endpoint::host).orElse("");
    }

    Optional<Endpoint> endpoint() {
        return Endpoint.find(address);
    }

    @Override
    public String toString() {
        return id + "@" + address;
    }
}
