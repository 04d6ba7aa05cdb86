package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.settings.AuthOptions;
import java.util.OptionalInt;

/**
 * The addresses and limits of the gateways.
 *
 * @param host name or address to bind to. Requests must name it, or loopback, in {@code Host}; with
 *     a wildcard they may name any address.
 * @param port the first port to try; 0 for any free port; empty: open none
 * @param portRange how many ports to try, starting with {@code port}; 1 if the port was
 *     given explicitly
 * @param frame the longest WebSocket message, in bytes
 * @param body the longest HTTP body, in bytes
 * @param headers the size of all headers of a request, in bytes
 * @param connections how many connections may be open at once, HTTP and WebSocket together
 * @param rate how many requests a second one address may make; empty: no limit
 * @param subjectRate the same for an authenticated client; present if {@code rate} is
 * @param guard which browser pages may use the HTTP gateway, and whether it uses TLS
 * @param auth how callers over HTTP and WebSocket authenticate
 */
public record GatewaySettings(
        String host,
        OptionalInt port,
        int portRange,
        int frame,
        int body,
        int headers,
        int connections,
        OptionalInt rate,
        OptionalInt subjectRate,
        GatewaySecurity guard,
        AuthOptions auth) {
    public GatewaySettings {
        port.ifPresent(number -> requireWithin("port", number, 0, 65_535));
        requireWithin("portRange", portRange, 1, 65_536 - port.orElse(0));
        requireWithin("frame", frame, 1024, 16 << 20);
        requireWithin("body", body, 1024, 64 << 20);
        requireWithin("headers", headers, 1024, 1 << 20);
        requireWithin("connections", connections, 1, 1_000_000);
        rate.ifPresent(perSecond -> requireWithin("rate", perSecond, 1, 1_000_000));
    }

    private static void requireWithin(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + min + " to " + max + ")");
        }
    }
}
