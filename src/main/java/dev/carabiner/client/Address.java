package dev.carabiner.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a member's WebSocket gateway.
 *
 * @param host a name or an address; an IPv6 address has no brackets
 * @param path the path of the request, including that of the gateway
 */
record Address(String host, int port, boolean tls, String path) {
    private static final String GATEWAY = "/v1/ws";

    /** {@link URI} finds no host in names that containers have, such as {@code shop_locks} or {@code locks.1}. */
    private static final Pattern AUTHORITY = Pattern.compile("(?<host>\\[.+]|[\\w.-]+)(?::(?<port>\\d{1,9})?)?");

    private static final String EXPECTED =
            "ws, wss, http or https, a host, and optionally a port and a path, such as http://127.0.0.1:8080";

    /**
     * Parses the text of an address. Refuses a host and port without a scheme: they do not say
     * whether to use TLS.
     *
     * @throws IllegalArgumentException if the text is no address; the message shows it only if it
     *     cannot contain user information
     */
    static URI uri(String text) {
        try {
            return new URI(text.strip());
        } catch (URISyntaxException unreadable) {
            throw refused(text.contains("@") ? "an address with user information" : text, EXPECTED);
        }
    }

    /**
     * Parses the address of a member or proxy, and adds the gateway's path if it is missing.
     *
     * @throws IllegalArgumentException if the address is not valid. The message never shows user
     *     information, which may be a secret.
     */
    static Address parse(URI uri) {
        String rawAuthority = Objects.toString(uri.getRawAuthority(), "");
        if (rawAuthority.contains("@")) {
            throw refused("an address with user information", "credentials are set with withCredential");
        }
        Matcher authority = AUTHORITY.matcher(rawAuthority);
        if (!authority.matches() || uri.getRawQuery() != null || uri.getRawFragment() != null) {
            throw refused(uri.toString(), EXPECTED);
        }
        boolean tls = tls(uri).orElseThrow(() -> refused(uri.toString(), EXPECTED));
        int port = authority.group("port") == null ? tls ? 443 : 80 : Integer.parseInt(authority.group("port"));
        if (port < 1 || port > 65_535) {
            throw refused(uri.toString(), "a port from 1 to 65535");
        }
        String host = authority.group("host");
        boolean bracketed = host.startsWith("[");
        return new Address(
                bracketed ? host.substring(1, host.length() - 1) : host,
                port,
                tls,
                gateway(URI.create(uri.toASCIIString()).getRawPath())); // Requests take ASCII only.
    }

    static List<Address> allOf(ClientOptions options) {
        return options.addresses().stream().map(Address::parse).toList();
    }

    private static Optional<Boolean> tls(URI uri) {
        return switch (String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT)) {
            case "ws", "http" -> Optional.of(false);
            case "wss", "https" -> Optional.of(true);
            default -> Optional.empty();
        };
    }

    private static String gateway(String path) {
        String prefix = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return prefix.endsWith(GATEWAY) ? prefix : prefix + GATEWAY;
    }

    private static IllegalArgumentException refused(String value, String expected) {
        return new IllegalArgumentException("address: " + value + " (expected: " + expected + ")");
    }

    /** Whether the address is on this host, so that no other host can read what is sent there. */
    boolean isLoopback() {
        return host.equals("localhost") || host.equals("::1") || host.matches("127\\.\\d+\\.\\d+\\.\\d+");
    }

    @Override
    public String toString() {
        return (tls ? "wss://" : "ws://") + authority() + path;
    }

    String authority() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
