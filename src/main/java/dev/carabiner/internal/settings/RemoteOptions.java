package dev.carabiner.internal.settings;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.PemBlock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings {@code remote.*}: the cluster that serves {@code getLock} and {@code getCounter} for
 * an application whose processes are no members of it. The printed form has no secret.
 */
public final class RemoteOptions {
    private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
    private static final Pattern ADDRESS = Pattern.compile("(?i)(ws|http)s?://[^@?#]+");
    private static final Pattern HOST = Pattern.compile("://\\[?((?<=\\[)[^\\]]+|[^:/]+)");
    private static final int MEMBER_LIMIT = 100;
    private static final int PREFIX_LENGTH_LIMIT = 128;
    private static final int CREDENTIAL_LENGTH_LIMIT = 1 << 20;
    private static final String CLASS_PATH = "classpath:";

    private final List<String> members;
    private final Optional<String> credential;
    private final Optional<Path> credentialFile;
    private final String prefix;
    private final Pem authorities;
    private final Pem certificate;
    private final Pem key;

    /** A setting that is empty, or has PEM, or names a file or a resource with PEM. */
    private record Pem(OptionKey setting, String text) {
        /** For messages only. A key in another encoding would be taken for a path. */
        PemFile shown() {
            boolean isPath = !setting.isSecret() && !PemBlock.beginsIn(text) && text.matches("[\\w ./\\\\~-]+");
            return new PemFile(setting.path(), Path.of(isPath ? text : Settings.NOT_SHOWN));
        }

        byte[] read() {
            if (PemBlock.beginsIn(text)) {
                return text.getBytes(StandardCharsets.UTF_8);
            }
            try (InputStream in = open()) {
                return in.readNBytes(PemFile.MAX_BYTES + 1);
            } catch (IOException | InvalidPathException unreadable) {
                throw new InvalidOptionException(
                        setting.path() + ": " + (setting.isSecret() ? Settings.NOT_SHOWN : text)
                                + " (expected: PEM, or the path or classpath: location of a readable PEM file): "
                                + unreadable.getClass().getSimpleName());
            }
        }

        private InputStream open() throws IOException {
            if (!text.startsWith(CLASS_PATH)) {
                Path file = Path.of(text.replaceFirst("^file:", ""));
                if (Files.exists(file) && !Files.isRegularFile(file)) {
                    throw shown().refused("a regular file"); // A pipe would block the second read.
                }
                return Files.newInputStream(file);
            }
            ClassLoader loader = Objects.requireNonNullElse(
                    Thread.currentThread().getContextClassLoader(), Pem.class.getClassLoader());
            InputStream resource = loader.getResourceAsStream(text.replaceFirst(CLASS_PATH + "/?", ""));
            if (resource == null) {
                throw new FileNotFoundException();
            }
            return resource;
        }
    }

    static Optional<RemoteOptions> of(Settings settings) {
        return settings.text(OptionKey.REMOTE_MEMBERS).isEmpty()
                ? Optional.empty()
                : Optional.of(new RemoteOptions(settings));
    }

    private RemoteOptions(Settings settings) {
        this.members = members(settings);
        this.credential = settings.optionalWord(OptionKey.REMOTE_CREDENTIAL, CREDENTIAL_LENGTH_LIMIT);
        this.credentialFile = settings.text(OptionKey.REMOTE_CREDENTIAL_FILE).isEmpty()
                ? Optional.empty()
                : Optional.of(settings.path(OptionKey.REMOTE_CREDENTIAL_FILE));
        if (credential.isPresent() && credentialFile.isPresent()) {
            throw settings.refused(OptionKey.REMOTE_CREDENTIAL, "none with remote.credentialFile");
        }
        this.prefix = settings.optionalWord(OptionKey.REMOTE_PREFIX, PREFIX_LENGTH_LIMIT)
                .orElse("");
        this.authorities = new Pem(OptionKey.REMOTE_CACERT, settings.text(OptionKey.REMOTE_CACERT));
        this.certificate = new Pem(OptionKey.REMOTE_CERT, settings.text(OptionKey.REMOTE_CERT));
        String keyText = settings.text(OptionKey.REMOTE_KEY);
        this.key = new Pem(OptionKey.REMOTE_KEY, keyText.isEmpty() ? certificate.text() : keyText);
        if (certificate.text().isEmpty() && !keyText.isEmpty()) {
            throw settings.refused(OptionKey.REMOTE_KEY, "none without remote.cert");
        }
        if (!settings.text(OptionKey.DATA_DIR).isEmpty()) {
            throw settings.refused(OptionKey.DATA_DIR, "none with remote.members, whose cluster stores the locks");
        }
    }

    private static List<String> members(Settings settings) {
        String text = settings.text(OptionKey.REMOTE_MEMBERS);
        if (text.contains("@") || text.contains("?")) {
            throw new InvalidOptionException("remote.members: " + Settings.NOT_SHOWN
                    + " (expected: addresses without a user or a query; set remote.credential)");
        }
        List<String> members = SEPARATOR
                .splitAsStream(text)
                .filter(entry -> !entry.isEmpty())
                .distinct()
                .toList();
        if (members.isEmpty()
                || members.size() > MEMBER_LIMIT
                || !members.stream().allMatch(ADDRESS.asMatchPredicate())) {
            throw settings.refused(
                    OptionKey.REMOTE_MEMBERS,
                    "1 to " + MEMBER_LIMIT + " addresses with http, https, ws or wss, such as https://locks:8080");
        }
        return members;
    }

    /** Returns the addresses of the gateways; at least one. */
    public List<String> members() {
        return members;
    }

    /** Whether all members are on this host. Judged by the text: a name is never looked up. */
    public boolean isLoopback() {
        return members.stream().map(HOST::matcher).allMatch(url -> url.find() && WebNames.isLoopback(url.group(1)));
    }

    public Optional<String> credential() {
        return credential;
    }

    /** Returns the file that has the token, without opening it. Empty if there is a {@link #credential}. */
    public Optional<Path> credentialFile() {
        return credentialFile;
    }

    /** Returns what is put before each name of a lock or counter; may be empty. */
    public String prefix() {
        return prefix;
    }

    /**
     * Reads {@code remote.cacert}, and returns its certificates as PEM. Blocks until that is done.
     *
     * @throws InvalidOptionException if it cannot be read, or has no certificate
     */
    public Optional<String> readAuthorities() {
        return authorities.text().isEmpty()
                ? Optional.empty()
                : Optional.of(PemCertificates.text(PemCertificates.all(authorities.shown(), authorities.read())));
    }

    /**
     * Reads and checks {@code remote.cert} and {@code remote.key}. Blocks until that is done.
     *
     * @throws InvalidOptionException if they cannot be used
     */
    public Optional<TlsIdentity> readIdentity() {
        return certificate.text().isEmpty()
                ? Optional.empty()
                : Optional.of(new TlsFiles(certificate.shown(), key.shown(), Optional.empty())
                        .parse(List.of(certificate.read(), key.read())));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RemoteOptions that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "RemoteOptions[members=" + members + ", prefix=" + prefix + "]";
    }

    private List<Object> values() {
        return List.of(members, credential, credentialFile, prefix, authorities, certificate, key);
    }
}
