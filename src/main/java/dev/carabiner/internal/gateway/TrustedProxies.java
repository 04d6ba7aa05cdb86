package dev.carabiner.internal.gateway;

import dev.carabiner.internal.protocol.BadRequests;
import io.netty.util.NetUtil;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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

    private final List<Network> networks;

    private static final class Network {
        private final byte[] address;
        private final int bits;

        private Network(byte[] address, int bits) {
            this.address = address;
            this.bits = bits;
        }

        static Network parse(String text) {
            int slash = text.indexOf('/');
            byte[] address = Optional.ofNullable(
                            NetUtil.createByteArrayFromIpAddressString(slash < 0 ? text : text.substring(0, slash)))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "network: " + text + " (expected: an address or a network, such as 10.0.0.0/8)"));
            return new Network(
                    address, slash < 0 ? address.length * Byte.SIZE : Integer.parseInt(text.substring(slash + 1)));
        }

        boolean contains(byte[] other) {
            if (other.length != address.length) {
                return false;
            }
            int whole = bits / Byte.SIZE;
            int rest = Byte.SIZE - bits % Byte.SIZE;
            return Arrays.equals(address, 0, whole, other, 0, whole)
                    && (bits % Byte.SIZE == 0 || (address[whole] & 0xff) >> rest == (other[whole] & 0xff) >> rest);
        }
    }

    /** @param networks addresses and networks in CIDR notation, already checked */
    public TrustedProxies(List<String> networks) {
        this.networks = networks.stream().map(Network::parse).toList();
    }

    /** Describes the client of this request. */
    public ClientSide clientOf(HttpServerRequest request) {
        // Not the address of the request: the router of an application may take that from a header.
        SocketAddress peer = request.connection().remoteAddress();
        String address = peer == null ? null : peer.hostAddress();
        boolean secure = request.connection().isSsl();
        if (address == null || !isTrusted(address)) {
            return new ClientSide(Optional.ofNullable(address), String.valueOf(peer), secure, Optional.empty(), "");
        }
        String client = client(address, request);
        return new ClientSide(
                Optional.of(client),
                client.equals(address) ? peer.toString() : client + " through " + peer,
                last(request, "X-Forwarded-Proto")
                        .map("https"::equalsIgnoreCase)
                        .orElse(secure),
                host(request),
                last(request, "X-Forwarded-Prefix").map(TrustedProxies::prefix).orElse(""));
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
                                .map(NetUtil::createInetAddressFromIpAddressString)
                                .filter(InetAddress::isLoopbackAddress)
                                .isPresent());
    }

    /**
     * Follows the addresses from the nearest proxy outwards. The first one that is no trusted proxy
     * is the client; what stands before it was written by the client.
     */
    private String client(String peer, HttpServerRequest request) {
        List<String> hops = values(request.headers(), "X-Forwarded-For");
        Collections.reverse(hops);
        String client = peer;
        for (String hop : hops) {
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
        return bytes(bare) == null ? Optional.empty() : Optional.of(bare);
    }

    private static Optional<String> host(HttpServerRequest request) {
        return last(request, "X-Forwarded-Host").map(host -> {
            boolean hasPort = host.indexOf(':', host.indexOf(']') + 1) >= 0;
            return last(request, "X-Forwarded-Port")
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
    private static Optional<String> last(HttpServerRequest request, String header) {
        List<String> values = values(request.headers(), header);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(values.size() - 1));
    }

    private static List<String> values(MultiMap headers, String header) {
        return new ArrayList<>(headers.getAll(header).stream()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(String::trim)
                .filter(value -> !value.isEmpty())
                .toList());
    }

    boolean isTrusted(String address) {
        if (networks.isEmpty()) {
            return false;
        }
        byte[] bytes = bytes(address);
        return bytes != null && networks.stream().anyMatch(network -> network.contains(bytes));
    }

    /** Parses an IP address; null if it is none. An IPv4-mapped address gives its four bytes. */
    static byte @Nullable [] bytes(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        boolean mapped = bytes != null
                && bytes.length == 16
                && Arrays.equals(bytes, 0, 12, new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1}, 0, 12);
        return mapped ? Arrays.copyOfRange(bytes, 12, 16) : bytes;
    }
}
