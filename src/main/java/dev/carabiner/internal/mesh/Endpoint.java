package dev.carabiner.internal.mesh;

import java.util.Optional;

/**
 * A host and a TCP port.
 *
 * @param host name or address; an IPv6 address without brackets
 */
public record Endpoint(String host, int port) {
    /** Parses {@code HOST:PORT}, where the host may be in brackets; empty for other text. */
    public static Optional<Endpoint> find(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return host.isEmpty() || port < 1 || port > 0xFFFF
                    ? Optional.empty()
                    : Optional.of(new Endpoint(host, port));
        } catch (NumberFormatException notDigits) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
