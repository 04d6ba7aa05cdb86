package dev.carabiner.internal.gateway;

import dev.carabiner.internal.protocol.BadRequests;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who has sent a request, and how. The headers {@code X-Forwarded-*} count only if a
 * trusted proxy has sent them: anybody else could write anything there.
 *
 * <p>The router of Vert.x can read these headers too, but not safely: it trusts all senders or
 * none, and takes the first address, which is the one that the client itself may have written.
 */
public final class TrustedProxies {
    /** Trusts no proxy. */
    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    /** Paths that need no escapes. Two slashes at the beginning would be another host. */
    private static final Pattern PREFIX = Pattern.compile("(?:/(?!\\.{1,2}(?:/|$))[A-Za-z0-9._~-]{1,100}){1,10}");

    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    /** A request with one of these headers has passed a proxy. */
    private static final List<String> TRACES = List.of(
            "Forwarded",
            "Via",
            "X-Real-IP",
            "X-Forwarded-For",
            "X-Forwarded-Host",
            "X-Forwarded-Proto",
            "X-Forwarded-Port",
            "X-Forwarded-Prefix");

    private final List<IpSubnetFilterRule> networks;

    /** @param networks addresses and networks in CIDR notation, already checked */
    public TrustedProxies(List<String> networks) {
        this.networks = networks.stream().map(TrustedProxies::network).toList();
    }

    /** Describes the client of this request. */
    public ClientSide clientOf(HttpServerRequest request) {
        // Not the address of the request: the router of an application may take that from a header.
        HttpConnection connection = request.connection();
        return clientOf(connection.remoteAddress(), connection.isSsl(), request.headers());
    }

    ClientSide clientOf(@Nullable SocketAddress peer, boolean secure, MultiMap headers) {
        String address = peer == null ? null : peer.hostAddress();
        if (address == null || !isTrusted(address)) {
            return new ClientSide(Optional.ofNullable(address), String.valueOf(peer), secure, Optional.empty(), "");
        }
        String client = client(address, headers);
        return new ClientSide(
                Optional.of(client),
                client.equals(address) ? String.valueOf(peer) : client + " through " + peer,
                last(headers, "X-Forwarded-Proto")
                        .map("https"::equalsIgnoreCase)
                        .orElse(secure),
                host(headers),
                last(headers, "X-Forwarded-Prefix").map(TrustedProxies::prefix).orElse(""));
    }

    /**
     * Returns whether a proxy has forwarded this request for a client on another host, or does not
     * say for which client. It does not matter whether the proxy is trusted: a proxy on this host
     * looks like a local client, and a client gains nothing by writing these headers itself.
     */
    public static boolean isForwardedFromElsewhere(MultiMap headers) {
        if (TRACES.stream().noneMatch(headers::contains)) {
            return false;
        }
        List<String> hops = values(headers, "X-Forwarded-For");
        return hops.isEmpty()
                || !hops.stream()
                        .allMatch(hop -> address(hop)
                                .flatMap(IpLiteral::parse)
                                .filter(InetAddress::isLoopbackAddress)
                                .isPresent());
    }

    /**
     * Follows the addresses from the nearest proxy outwards. The first one that is no trusted proxy
     * is the client; what stands before it was written by the client.
     */
    private String client(String peer, MultiMap headers) {
        String client = peer;
        for (String hop : values(headers, "X-Forwarded-For").reversed()) {
            Optional<String> address = address(hop);
            if (address.isEmpty()) {
                return client;
            }
            client = address.get();
            if (!isTrusted(client)) {
                return client;
            }
        }
        return client;
    }

    /** Reads an address that may have a port. */
    private static Optional<String> address(String hop) {
        int bracket = hop.indexOf(']');
        int colon = hop.indexOf(':');
        String bare = hop;
        if (hop.startsWith("[") && bracket > 0) {
            bare = hop.substring(1, bracket);
        } else if (colon > 0 && colon == hop.lastIndexOf(':')) {
            bare = hop.substring(0, colon);
        }
        return Optional.of(bare).filter(text -> IpLiteral.parse(text).isPresent());
    }

    private static Optional<String> host(MultiMap headers) {
        return last(headers, "X-Forwarded-Host").map(host -> {
            boolean hasPort = host.indexOf(':', host.indexOf(']') + 1) >= 0;
            return last(headers, "X-Forwarded-Port")
                    .filter(port -> !hasPort && PORT.matcher(port).matches())
                    .map(port -> host + ":" + port)
                    .orElse(host);
        });
    }

    private static String prefix(String text) {
        String prefix = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        if (!prefix.isEmpty() && !PREFIX.matcher(prefix).matches()) {
            throw BadRequests.of("X-Forwarded-Prefix", text, "a path that needs no escapes, such as /locks");
        }
        return prefix;
    }

    /** The value of the nearest proxy; those before it come from farther away. */
    private static Optional<String> last(MultiMap headers, String header) {
        List<String> values = values(headers, header);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
    }

    private static List<String> values(MultiMap headers, String header) {
        return headers.getAll(header).stream()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(String::trim)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    boolean isTrusted(String address) {
        return IpLiteral.parse(address)
                .map(ip -> new InetSocketAddress(ip, 0))
                .filter(socket -> networks.stream().anyMatch(network -> network.matches(socket)))
                .isPresent();
    }

    private static IpSubnetFilterRule network(String text) {
        String[] parts = text.split("/", -1);
        InetAddress address = IpLiteral.parse(parts[0]).orElseThrow();
        // The prefix of an IPv4-mapped network counts in 128 bits, but its address has 32.
        int hostBits = parts.length == 1 ? 0 : (text.contains(":") ? 128 : 32) - Integer.parseInt(parts[1]);
        return new IpSubnetFilterRule(
                address, address.getAddress().length * Byte.SIZE - hostBits, IpFilterRuleType.ACCEPT);
    }
}
