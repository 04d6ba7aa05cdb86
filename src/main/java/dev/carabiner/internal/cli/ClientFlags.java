package dev.carabiner.internal.cli;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for connecting to the cluster, with environment variables as defaults. */
final class ClientFlags {
    private static final String URL_VARIABLE = "CARABINER_URL";
    static final String CREDENTIAL_VARIABLE = "CARABINER_CREDENTIAL";
    /**
     * How long to try to connect: longer than a member needs to restart, shorter than a person
     * would wait.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private static final String DEFAULT_URL = "http://127.0.0.1:8080";

    @Option(
            names = "--url",
            paramLabel = "URL",
            split = ",",
            description = "URL of a member (http, https, ws or wss), or several URLs to choose from. Default:"
                    + " $CARABINER_URL, else " + DEFAULT_URL + ".")
    private List<String> urls = List.of();

    @Option(
            names = "--credential",
            paramLabel = "TOKEN",
            description = "Access token or JWT. Prefer $CARABINER_CREDENTIAL: other users of this host can read flags.")
    private Optional<String> credential = Optional.empty();

    @Mixin
    private TlsFlags tls = new TlsFlags();

    TlsFlags tls() {
        return tls;
    }

    /**
     * @throws IllegalArgumentException if an address, a file or the credential cannot be used; the
     *     message names it
     */
    ClientOptions options(Terminal terminal) {
        String fallback = terminal.environment().getOrDefault(URL_VARIABLE, "");
        List<String> addresses =
                urls.isEmpty() ? List.of((fallback.isBlank() ? DEFAULT_URL : fallback).split(",", -1)) : urls;
        if (PlatformText.hasRawBytes(fallback)) {
            throw new IllegalArgumentException(
                    URL_VARIABLE + ": " + TextTable.printable(fallback) + " (expected: UTF-8)");
        }
        ClientOptions options =
                tls.addTo(of(addresses, urls.isEmpty() ? URL_VARIABLE : "--url"), terminal.environment());
        return credential
                .or(() -> Optional.ofNullable(terminal.environment().get(CREDENTIAL_VARIABLE))
                        .filter(token -> !token.isBlank()))
                .map(options::withCredential)
                .orElse(options);
    }

    private static ClientOptions of(List<String> addresses, String origin) {
        try {
            return ClientOptions.of(addresses.toArray(String[]::new)).connectingFor(CONNECT_TIMEOUT);
        } catch (IllegalArgumentException mistake) {
            throw new IllegalArgumentException(
                    String.valueOf(mistake.getMessage()).replaceFirst("^address", origin), mistake);
        }
    }
}
