package dev.carabiner.internal.gateway;

import dev.carabiner.internal.gateway.limits.ClientKey;
import java.util.Optional;

/**
 * A request as its client has sent it, before any trusted proxy.
 *
 * @param address the client's address; empty if it has none, as on a domain socket
 * @param shown the client's address and the proxy's, for people
 * @param secure whether the client used TLS
 * @param host the host that the client asked for, if a proxy has replaced {@code Host}
 * @param prefix the path that a proxy has taken away, such as {@code /locks}; empty: none
 */
public record ClientSide(Optional<String> address, String shown, boolean secure, Optional<String> host, String prefix) {
    /** Returns the key under which the client's requests are counted unless it authenticates. */
    public ClientKey key() {
        String text = address.orElse("unknown");
        return IpLiteral.parse(text)
                .map(ip -> ClientKey.ofAddress(ip.getAddress()))
                .orElseGet(() -> new ClientKey(text));
    }
}
