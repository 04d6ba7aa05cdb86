package dev.carabiner.spring;

import static org.springframework.util.StringUtils.hasText;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.CredentialFile;
import dev.carabiner.internal.vertx.ReloadingTlsOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/** The properties that {@code spring-configuration-metadata.json} describes. An empty one counts as not set. */
@ConfigurationProperties(ClientProperties.PREFIX)
record ClientProperties(
        List<String> members,
        String credential,
        String credentialFile,
        String cacert,
        String cert,
        String key,
        @Nullable Boolean discover,
        @Nullable String holder,
        @Nullable Duration silence,
        @Nullable Integer inFlight,
        @Nullable DataSize frame) {
    static final String PREFIX = "carabiner.client";
    static final List<String> NAMES = List.of(
            "members",
            "credential",
            "credential-file",
            "cacert",
            "cert",
            "key",
            "discover",
            "holder",
            "silence",
            "in-flight",
            "frame");

    private static final System.Logger LOG = System.getLogger(CarabinerAutoConfiguration.class.getName());
    private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");

    /** Spring could refuse them, but would print their values, and one may be a credential under a mistyped name. */
    static void warnOfUnknown(Environment environment) {
        Map<String, String> given = Binder.get(environment)
                .bind(PREFIX, Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        for (String name : given.keySet()) {
            if (NAMES.stream().map(ClientProperties::relaxed).noneMatch(relaxed(name)::equals)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}.{1}: unknown, and ignored (expected: one of {2})",
                        PREFIX,
                        name,
                        NAMES);
            }
        }
    }

    /** Drops the case, the separators, and the index in a list. */
    private static String relaxed(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("\\.\\d+$|[-_.]", "");
    }

    ClientOptions toOptions() {
        ClientOptions options = addresses();
        if (hasText(credential)) {
            if (credential.matches("\\$\\{[\\w.-]+}")) {
                throw new IllegalArgumentException(
                        PREFIX + ".credential: " + credential + " (expected: a placeholder that is set)");
            }
            options = with(options, "credential", credential, ClientOptions::withCredential);
        }
        options = with(options, "holder", holder, ClientOptions::heldBy);
        options = with(options, "silence", silence, ClientOptions::withSilence);
        options = with(options, "in-flight", inFlight, ClientOptions::withInFlight);
        options = with(
                options,
                "frame",
                frame,
                (others, size) -> others.withFrame((int) Math.min(size.toBytes(), Integer.MAX_VALUE)));
        return withTls(Boolean.TRUE.equals(discover) ? options.discoveringMembers() : options);
    }

    /** Reads {@code credential-file}, if it is set. */
    Optional<CredentialFile> readCredentialFile() {
        if (!hasText(credentialFile)) {
            return Optional.empty();
        }
        if (hasText(credential)) {
            throw new IllegalArgumentException(
                    PREFIX + ".credential: (not shown) (expected: none with " + PREFIX + ".credential-file)");
        }
        String path = credentialFile.strip().replaceFirst("^file:", "");
        return Optional.of(new CredentialFile(PREFIX + ".credential-file", path));
    }

    private ClientOptions addresses() {
        String[] entries = SEPARATOR
                .splitAsStream(String.join(",", members))
                .filter(entry -> !entry.isEmpty())
                .toArray(String[]::new);
        return naming("members", () -> ClientOptions.of(entries));
    }

    private static <T> ClientOptions with(
            ClientOptions options, String name, @Nullable T value, BiFunction<ClientOptions, T, ClientOptions> set) {
        return value == null ? options : naming(name, () -> set.apply(options, value));
    }

    /** Lets a refusal begin with the name of the property, in place of that of the option. */
    private static ClientOptions naming(String name, Supplier<ClientOptions> options) {
        try {
            return options.get();
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException(
                    String.valueOf(refused.getMessage()).replaceFirst("^\\w+", PREFIX + "." + name), refused);
        }
    }

    private ClientOptions withTls(ClientOptions plain) {
        ClientOptions options = plain;
        if (hasText(cacert)) {
            PemProperty authorities = new PemProperty("cacert", cacert);
            options = options.trusting(ReloadingTlsOptions.trust(
                    () -> new PemTrustOptions().addCertValue(authorities.readCertificates())));
        }
        if (hasText(cert)) {
            PemProperty own = new PemProperty("cert", cert);
            PemProperty ownKey = new PemProperty("key", hasText(key) ? key : cert);
            options = options.withCertificate(ReloadingTlsOptions.identity(() ->
                    new PemKeyCertOptions().addCertValue(own.readCertificates()).addKeyValue(ownKey.readKey())));
        } else if (hasText(key)) {
            throw new IllegalArgumentException(
                    PREFIX + ".cert: missing (expected: the certificate of " + PREFIX + ".key)");
        }
        return options;
    }

    @Override
    public String toString() {
        return "ClientProperties[members=" + members + "]";
    }
}
