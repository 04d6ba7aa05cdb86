package dev.carabiner.internal.gateway.limits;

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
    public static Optional<ClientKey> of(Caller caller) {
        return caller.subject().equals(Subject.ANYBODY)
                ? Optional.empty()
                : Optional.of(new ClientKey(SUBJECT + caller.subject()));
    }

    /** Returns the key of a client that has not authenticated, by its IPv4 or IPv6 address. */
    public static ClientKey ofAddress(byte[] address) {
        return new ClientKey(
                address.length <= NETWORK_BYTES
                        ? NetUtil.bytesToIpAddress(address)
                        : HexFormat.of().formatHex(Arrays.copyOf(address, NETWORK_BYTES)) + "/64");
    }

    boolean isSubject() {
        return text.startsWith(SUBJECT);
    }
}
