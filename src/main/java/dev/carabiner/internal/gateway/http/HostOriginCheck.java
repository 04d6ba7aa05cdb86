package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ClientSide;
import dev.carabiner.internal.gateway.IpLiteral;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.MultiMap;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps foreign web pages away from a member that a browser can reach.
 *
 * <p>A page of any site can post to loopback. Browsers then send its {@code Origin}, which must
 * match {@code Host}. A page can also point its own name at 127.0.0.1 after it has loaded (DNS
 * rebinding), so that its origin does match. {@code Host} then carries that foreign name, so
 * {@code Host} must be a name of this member. Programs other than browsers can send any headers:
 * this check does not authenticate. Ports in {@code Host} are not checked against the member's own,
 * since port forwarding changes them.
 *
 * <p>A gateway bound to a wildcard accepts any address in {@code Host}, because an attacker cannot
 * redirect an address. It accepts only the configured names.
 */
public final class HostOriginCheck {
    private static final Pattern AUTHORITY =
            Pattern.compile("(?<host>\\[[0-9a-fA-F:.]{2,45}]|[A-Za-z0-9._-]{1,253})(?::(?<port>[0-9]{1,5}))?");
    private static final Pattern ORIGIN = Pattern.compile("(?<scheme>https?)://(?<authority>.{1,300})");

    private final String configured;
    private final GatewaySecurity guard;
    private final boolean anyAddress;

    /**
     * @param configured the host that the gateway is bound to
     * @param guard further allowed values of {@code Host} and {@code Origin}
     */
    public HostOriginCheck(String configured, GatewaySecurity guard) {
        this.configured = configured.toLowerCase(Locale.ROOT);
        this.guard = guard;
        this.anyAddress = IpLiteral.parse(this.configured)
                .map(InetAddress::isAnyLocalAddress)
                .orElse(false);
    }

    /**
     * Checks the headers of a request.
     *
     * @param client how the client has sent it. This checks both {@code Host} and
     *     {@code X-Forwarded-Host}, because a page in a browser on the proxy's host could forge the
     *     latter
     * @throws OperationFailure {@code forbidden}, or {@code bad_request} for headers that
     *     cannot be read
     */
    public void check(MultiMap headers, ClientSide client) {
        List<String> hosts = headers.getAll("Host");
        if (hosts.size() != 1) {
            throw BadRequests.because("Host", hosts.size() + " headers", "one");
        }
        Authority host = ours("Host", hosts.get(0));
        if (client.host().isPresent()) {
            host = ours("X-Forwarded-Host", client.host().get());
        }
        List<String> origins = headers.getAll("Origin");
        if (origins.size() > 1) {
            throw BadRequests.because("Origin", origins.size() + " headers", "at most one");
        }
        for (String origin : origins) {
            if (!guard.allowsOrigin(origin) && !matches(origin, host, client.secure())) {
                throw forbidden(
                        "Origin",
                        origin,
                        "the same as Host, "
                                + BadRequests.printable(client.host().orElse(hosts.get(0)))
                                + ", or one of http.origins");
            }
        }
    }

    private Authority ours(String header, String value) {
        Authority host = Authority.parse(value).orElseThrow(() -> BadRequests.of(header, value, "host or host:port"));
        if (!isOurs(host.name)) {
            throw forbidden(header, value, expectedHost());
        }
        return host;
    }

    private String expectedHost() {
        return "localhost, "
                + (anyAddress ? "an address" : "a loopback address, " + configured)
                + " or one of http.names";
    }

    private boolean isOurs(String host) {
        if (host.equals(configured) || host.equals("localhost") || host.endsWith(".localhost")) {
            return true;
        }
        if (guard.names().stream().anyMatch(name -> isNamed(name, host))) {
            return true;
        }
        Optional<InetAddress> address = IpLiteral.parse(host);
        return address.isPresent()
                && (anyAddress || address.get().isLoopbackAddress() || address.equals(IpLiteral.parse(configured)));
    }

    private static boolean isNamed(String name, String host) {
        boolean below = name.startsWith("*.");
        return below ? host.length() >= name.length() && host.endsWith(name.substring(1)) : host.equals(name);
    }

    private static boolean matches(String origin, Authority host, boolean secure) {
        Matcher parts = ORIGIN.matcher(origin.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return false; // This includes the "null" of sandboxed pages, files and redirects.
        }
        boolean fromSecure = parts.group("scheme").equals("https");
        if (secure && !fromSecure) {
            return false; // Anyone on the network path can forge a clear-text page of this host.
        }
        int standard = fromSecure ? 443 : 80;
        Optional<Authority> from = Authority.parse(parts.group("authority"));
        // The default port comes from the scheme of the origin: behind a proxy that terminates TLS,
        // this member does not see the scheme.
        return from.isPresent()
                && from.get().name.equals(host.name)
                && from.get().port.orElse(standard).equals(host.port.orElse(standard));
    }

    private static OperationFailure forbidden(String header, String value, String expected) {
        return new OperationFailure(
                ErrorCode.FORBIDDEN, header + ": " + BadRequests.printable(value) + " (expected: " + expected + ")");
    }

    /** Host and port, in lower case. */
    private record Authority(String name, Optional<Integer> port) {
        static Optional<Authority> parse(String text) {
            Matcher parts = AUTHORITY.matcher(text.toLowerCase(Locale.ROOT));
            if (!parts.matches()) {
                return Optional.empty();
            }
            return Optional.of(new Authority(
                    parts.group("host"),
                    Optional.ofNullable(parts.group("port")).map(Integer::valueOf)));
        }
    }
}
