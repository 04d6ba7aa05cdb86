package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.settings.ParsedOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists what an attacker on the network could do at the gateways with these settings. A member logs
 * the list when it starts.
 */
public final class InsecureSettingWarnings {
    private InsecureSettingWarnings() {}

    /** One line for each risk; none on loopback. */
    public static List<String> of(ParsedOptions options) {
        List<String> lines = new ArrayList<>();
        ParsedOptions.Http http = options.http();
        if (http.port().isEmpty()) {
            return lines; // The member listens nowhere. The routers of applications check for themselves.
        }
        boolean everybody = options.auth().isOpen();
        boolean named = http.tls().flatMap(tls -> tls.authorities()).isPresent();
        if (!http.isLoopback() && everybody && !named) {
            lines.add("http.host is " + http.host()
                    + ", auth.mode is none: anyone who can reach the gateway has full access");
        }
        if (!http.isLoopback() && !everybody && http.tls().isEmpty()) {
            lines.add("http.host is " + http.host()
                    + " without http.tls: tokens travel in clear text, and anyone who reads one may use it;"
                    + " set http.tls, or terminate TLS at a proxy on this host");
        }
        return lines;
    }
}
