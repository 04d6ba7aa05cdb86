package dev.carabiner.internal.gateway;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.access.Subject;
import io.netty.util.NetUtil;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The key under which a client's requests are counted: its subject if it has authenticated, and its
 * address otherwise. So clients behind one address do not take each other's share, and a client
 * gains nothing from further addresses.
 *
 * @param text {@code subject} and the subject; or an IPv4 address, or the first 64 bits of an IPv6
 *     address: a client that has one address of such a network can use all of them
 */
public record ClientKey(String text) {
    private static final int NETWORK_BYTES = 8;
    private static final String SUBJECT = "subject ";

    /** Returns the key of a caller that has authenticated; empty for one that need not. */
    static Optional<ClientKey> of(Caller caller) {
        return caller.subject().equals(Subject.ANYBODY)
                ? Optional.empty()
                : Optional.of(new ClientKey(SUBJECT + caller.subject()));
    }

    /** Returns the key of a client that has not authenticated. */
    static ClientKey of(ClientSide client) {
        return client.address().map(ClientKey::ofAddress).orElseGet(() -> new ClientKey("unknown"));
    }

    boolean isSubject() {
        return text.startsWith(SUBJECT);
    }

    private static ClientKey ofAddress(String address) {
        byte[] bytes = TrustedProxies.bytes(address);
        if (bytes == null) {
            return new ClientKey(address);
        }
        if (bytes.length <= NETWORK_BYTES) {
            return new ClientKey(NetUtil.bytesToIpAddress(bytes));
        }
        return new ClientKey(HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES)) + "/64");
    }
}
