package dev.carabiner.internal.gateway.ws;

import java.time.Duration;

/**
 * The time limits of a WebSocket gateway.
 *
 * @param ping how often a silent client is pinged
 * @param silence how long a client may be silent before it is disconnected
 * @param write how long a client may leave the write queue full
 * @param auth how long a client may take to authenticate, where it has to
 * @param close how long a closed socket may take to disconnect before it is cut
 */
public record SocketTimeouts(Duration ping, Duration silence, Duration write, Duration auth, Duration close) {
    SocketTimeouts(Duration ping, Duration silence, Duration write, Duration close) {
        this(ping, silence, write, Duration.ofSeconds(10), close);
    }

    public static final SocketTimeouts DEFAULT = new SocketTimeouts(
            Duration.ofSeconds(20), Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(5));
}
