package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A machine that runs one member.
 *
 * @param name the name of the member, and of the folder with its files
 * @param address a host name, or an IP address without brackets
 */
public record Host(String name, String address) {
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,253}$)" + LABEL + "(?:\\." + LABEL + ")*");
    /** Nearly always a mistyped IPv4 address, and never the host of a URL. */
    private static final Pattern NUMERIC_END = Pattern.compile("\\d+|.*\\.\\d[^.]*");

    /**
     * Reads {@code NAME=HOST} or {@code HOST}. Looks up no name, because only the members have to
     * know it.
     *
     * @throws IllegalArgumentException if a member or its certificate cannot have these names
     */
    public static Host parse(String text) {
        int equals = text.indexOf('=');
        String address = address(text.substring(equals + 1));
        String name = equals < 0 ? address : text.substring(0, equals);
        boolean fits = name.equals(address) || name.matches(LABEL) || isDnsName(name);
        require(fits && name.length() <= 128, "NAME", name, "a DNS name of at most 128 characters, such as node-1");
        return new Host(name, address);
    }

    private static String address(String text) {
        if (isDnsName(text)) {
            return text.toLowerCase(Locale.ROOT);
        }
        InetAddress ip = text.contains("%") ? null : NetUtil.createInetAddressFromIpAddressString(text);
        if (ip == null || ip.isAnyLocalAddress() || ip.isMulticastAddress() || !(text.contains(":") || isIpv4(text))) {
            throw new IllegalArgumentException(
                    "HOST: " + text + " (expected: the DNS name or the IP address of one host, without a port)");
        }
        return NetUtil.toAddressString(ip);
    }

    static boolean isDnsName(String text) {
        return DNS_NAME.matcher(text).matches() && !NUMERIC_END.matcher(text).matches();
    }

    /** Refuses leading zeros, which some programs read as octal. */
    static boolean isIpv4(String text) {
        return NetUtil.isValidIpV4Address(text) && !text.matches("(?:.*\\.)?0\\d.*");
    }

    /** Whether a text means this address, however it is spelled. */
    boolean isAt(String other) {
        byte[] ip = NetUtil.createByteArrayFromIpAddressString(address);
        return ip == null
                ? address.equalsIgnoreCase(other)
                : Arrays.equals(ip, NetUtil.createByteArrayFromIpAddressString(other));
    }

    /** Returns the address with a port, as a URL and {@code cluster.join} write it. */
    String at(int port) {
        return NetUtil.toSocketAddressString(address, port);
    }

    @Override
    public String toString() {
        return name + "=" + address;
    }
}
