package dev.carabiner.internal.settings;

import io.netty.util.NetUtil;
import java.util.HexFormat;

/** The form of addresses and networks of addresses. */
final class Networks {
    static final String EXPECTED = "an address or a network, such as 10.0.0.7, 10.0.0.0/8 or fd00::/8";

    private Networks() {}

    /** Returns the text if it is an address or a network in CIDR notation. */
    static String network(String text) {
        int slash = text.indexOf('/');
        byte[] address = NetUtil.createByteArrayFromIpAddressString(slash < 0 ? text : text.substring(0, slash));
        boolean valid = address != null && (slash < 0 || isPrefix(text.substring(slash + 1), address));
        if (!valid) {
            throw new IllegalArgumentException("network: " + text + " (expected: " + EXPECTED + ")");
        }
        return text;
    }

    /** The prefix of an IPv4-mapped address covers at least the 96 bits that map it. */
    private static boolean isPrefix(String text, byte[] address) {
        int least = HexFormat.of().formatHex(address).startsWith("00000000000000000000ffff") ? 96 : 0;
        return text.matches("[0-9]{1,3}")
                && Integer.parseInt(text) >= least
                && Integer.parseInt(text) <= address.length * Byte.SIZE;
    }
}
