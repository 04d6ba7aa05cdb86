package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.gateway.TrustedProxies;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How the HTTP gateway is protected from the network and from foreign web pages.
 *
 * @param names further names allowed in {@code Host}, besides loopback and the bound host
 * @param origins other origins whose pages may use the gateway, or {@code *}
 * @param tls the TLS settings; empty: clear text
 * @param proxies the proxies whose {@code X-Forwarded-*} headers are trusted
 * @param insecure whether clients elsewhere may do everything without authentication
 */
public record GatewaySecurity(
        List<String> names, List<String> origins, Optional<Tls> tls, TrustedProxies proxies, boolean insecure) {
    /** No further names, no other origins, and clear text. */
    public static final GatewaySecurity NONE = new GatewaySecurity(List.of(), List.of(), Optional.empty());

    /** Trusts no proxy. */
    public GatewaySecurity(List<String> names, List<String> origins, Optional<Tls> tls) {
        this(names, origins, tls, TrustedProxies.NONE, false);
    }

    /**
     * The TLS settings.
     *
     * @param identity the contents of the files at startup
     * @param checkInterval how often to check the files again
     */
    public record Tls(TlsFiles files, TlsIdentity identity, Duration checkInterval) {}

    public GatewaySecurity {
        names = List.copyOf(names);
        origins = List.copyOf(origins);
    }

    boolean allowsOrigin(String origin) {
        return origins.contains("*") || namesOrigin(origin);
    }

    boolean namesOrigin(String origin) {
        return !origin.equals("*") && origins.contains(origin.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns a copy without the origin {@code *}, for routers where the application identifies
     * callers. A browser sends cookies by itself, so any page could act as its user. A bearer token
     * has no such risk, because the page must know it.
     */
    public GatewaySecurity withNamedOriginsOnly() {
        List<String> named =
                origins.stream().filter(origin -> !origin.equals("*")).toList();
        return new GatewaySecurity(names, named, tls, proxies, insecure);
    }
}
