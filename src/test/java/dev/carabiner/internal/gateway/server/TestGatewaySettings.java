package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.gateway.http.GatewaySecurity;
import dev.carabiner.internal.settings.AuthOptions;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.OptionalInt;

/** Builds the settings of a gateway: without a rate limit, and with the defaults for headers and security. */
public final class TestGatewaySettings {
    private TestGatewaySettings() {}

    public static GatewaySettings of(String host, int port, int portRange, int frame, int body, int connections) {
        return new GatewaySettings(
                host,
                OptionalInt.of(port),
                portRange,
                frame,
                body,
                ParsedOptions.defaults().limits().headers(),
                connections,
                OptionalInt.empty(),
                OptionalInt.empty(),
                GatewaySecurity.NONE,
                AuthOptions.OPEN);
    }

    public static GatewaySettings withRate(GatewaySettings settings, OptionalInt rate) {
        return copy(settings, settings.port(), rate, settings.guard(), settings.auth());
    }

    public static GatewaySettings withGuard(GatewaySettings settings, GatewaySecurity guard) {
        return copy(settings, settings.port(), settings.rate(), guard, settings.auth());
    }

    static GatewaySettings withoutPort(GatewaySettings settings) {
        return copy(settings, OptionalInt.empty(), settings.rate(), settings.guard(), settings.auth());
    }

    public static GatewaySettings withAuth(GatewaySettings settings, AuthOptions auth) {
        return copy(settings, settings.port(), settings.rate(), settings.guard(), auth);
    }

    private static GatewaySettings copy(
            GatewaySettings settings, OptionalInt port, OptionalInt rate, GatewaySecurity guard, AuthOptions auth) {
        return new GatewaySettings(
                settings.host(),
                port,
                settings.portRange(),
                settings.frame(),
                settings.body(),
                settings.headers(),
                settings.connections(),
                rate,
                rate,
                guard,
                auth);
    }
}
