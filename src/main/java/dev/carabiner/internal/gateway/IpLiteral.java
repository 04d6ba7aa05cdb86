package dev.carabiner.internal.gateway;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Reads IP addresses. Never resolves a name: its sender controls what it resolves to. */
public final class IpLiteral {
    private IpLiteral() {}

    /** Ignores the brackets and the zone of an IPv6 address. An IPv4-mapped one gives its IPv4 address. */
    public static Optional<InetAddress> parse(String text) {
        // Netty's method that returns an InetAddress takes fe80::1%eth0 for no address.
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(text);
        try {
            return bytes == null ? Optional.empty() : Optional.of(InetAddress.getByAddress(bytes));
        } catch (UnknownHostException impossible) {
            throw new AssertionError("4 or 16 bytes are an address", impossible);
        }
    }
}
