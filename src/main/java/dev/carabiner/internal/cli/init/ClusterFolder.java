package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.config.JoinAddress;
import dev.carabiner.config.PemFile;
import dev.carabiner.config.TlsFiles;
import dev.carabiner.config.TlsIdentity;
import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.access.TokenFile;
import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.cli.init.Authority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operator's folder: the CA, the tokens, and a folder for each host. The settings in those
 * folders are the only list of the hosts, so a later run follows what the operator has edited.
 */
public final class ClusterFolder {
    static final String LAYOUT = "init.json";
    static final String CA_KEY = "ca-key.pem";
    static final String CA = "ca.pem";
    static final String TOKENS = "tokens.yaml";
    static final String ADMIN = "admin.env";
    static final String SETTINGS = "carabiner.yaml";
    static final String UNIT = "carabiner.service";
    static final String CERTIFICATE = "member.pem";
    private static final List<String> OWN_FILES = List.of(LAYOUT, CA_KEY, CA, TOKENS, ADMIN);

    private final Path root;
    private final Optional<Layout> layout;
    private final Map<Host, CarabinerOptions> known = new LinkedHashMap<>();

    /**
     * What a run is to do.
     *
     * @param days how long new certificates are valid
     * @param renew whether hosts that have a certificate get a new one
     */
    public record Wish(List<Host> hosts, Layout layout, int days, boolean renew) {}

    /**
     * Reads the folder, which need not exist.
     *
     * @throws IllegalArgumentException if it has other contents, or a file that cannot be used
     */
    public ClusterFolder(Path root) throws IOException {
        this.root = root;
        boolean posix = root.getFileSystem().supportedFileAttributeViews().contains("posix");
        require(posix, "DIR", root, "a file system with POSIX permissions, which protect the keys");
        this.layout = has(LAYOUT) ? Optional.of(readLayout(root.resolve(LAYOUT))) : Optional.empty();
        require(
                layout.isPresent() || isUnused(root),
                "DIR",
                root,
                "a new or empty folder, or one that init has written");
        for (Path folder : entries(root)) {
            if (Files.exists(folder.resolve(SETTINGS))) {
                CarabinerOptions settings = CarabinerOptions.load(
                        Map.of(), Map.of("config", folder.resolve(SETTINGS).toString()));
                settings.name()
                        .filter(root.relativize(folder).toString()::equals) // Otherwise it is a backup.
                        .ifPresent(name ->
                                known.put(new Host(name, settings.cluster().host()), settings));
            }
        }
    }

    /** Returns the flags of the first run; empty if there was none. */
    public Optional<Layout> layout() {
        return layout;
    }

    /**
     * Writes what is missing, and returns the report for the operator.
     *
     * @throws IllegalArgumentException if the wish does not fit the folder. Nothing is written then
     */
    public String complete(Wish wish) throws IOException, GeneralSecurityException, InterruptedException {
        List<Host> hosts = withNew(wish.hosts());
        requireFitting(wish.layout(), hosts);
        requireTokens();
        List<String> join = known.values().stream()
                .findFirst()
                .map(first -> first.cluster().join().stream().map(JoinAddress::toString))
                .orElseGet(() -> hosts.stream().map(host -> host.at(FileTexts.MESH_PORT)))
                .toList();
        Map<Path, String> texts = new LinkedHashMap<>();
        for (Host host : hosts) {
            texts.put(file(host, SETTINGS), FileTexts.settings(host, join, wish.layout()));
            texts.put(file(host, UNIT), FileTexts.unit(host, wish.layout()));
        }
        Authority authority = has(CA_KEY) || has(CA) || !known.isEmpty() ? readAuthority() : Authority.create();
        Map<Path, Issued> certificates = new LinkedHashMap<>();
        for (Host host : hosts) {
            if (wish.renew() || !Files.exists(file(host, CERTIFICATE))) {
                certificates.put(file(host, CERTIFICATE), authority.issue(names(host, wish.layout()), wish.days()));
            }
        }

        FolderWriter writer = new FolderWriter(root);
        addOwnFiles(writer, wish.layout(), authority, hosts);
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            writer.add(text.getKey(), text.getValue());
        }
        for (Map.Entry<Path, Issued> certificate : certificates.entrySet()) {
            writer.put(certificate.getKey(), certificate.getValue().pem().getBytes(UTF_8));
        }
        for (Host host : hosts) {
            writer.put(file(host, CA), Files.readAllBytes(root.resolve(CA)));
            writer.put(file(host, TOKENS), Files.readAllBytes(root.resolve(TOKENS)));
        }
        return new Report(root, wish.layout(), hosts, writer.written())
                .text(certificates.values().stream().map(Issued::ends).toList());
    }

    /** Returns the known hosts, and then the given ones that are new. */
    private List<Host> withNew(List<Host> given) throws IOException {
        List<Host> hosts = new ArrayList<>(known.keySet());
        for (Host host : given) {
            if (known.containsKey(host)) {
                continue;
            }
            for (Host other : hosts) {
                // Certificates, and some file systems, ignore the case of a name.
                boolean differs = !other.name().equalsIgnoreCase(host.name())
                        && !other.address().equals(host.address());
                require(differs, "HOST", host, "another name and another address than " + other);
            }
            boolean free =
                    OWN_FILES.stream().noneMatch(host.name()::equalsIgnoreCase) && isUnused(root.resolve(host.name()));
            require(free, "NAME", host.name(), "a name that nothing else has in " + root);
            hosts.add(host);
        }
        require(
                !known.isEmpty() || (hosts.size() >= 3 && hosts.size() <= Layout.LIST_LIMIT),
                "HOST",
                hosts.size() + " given",
                "3 to " + Layout.LIST_LIMIT + " for a new cluster; with fewer, a lock can be granted twice");
        return hosts;
    }

    private void requireFitting(Layout wanted, List<Host> hosts) {
        Layout first = layout.orElse(wanted);
        require(
                wanted.cluster().equals(first.cluster()),
                "--cluster",
                wanted.cluster(),
                first.cluster() + ", as in the first run");
        require(
                wanted.equals(first) || hosts.size() > known.size(),
                "--http-name, --install-dir or --data-dir",
                "not as in " + root.resolve(LAYOUT),
                "a new host too, because init replaces no settings");
    }

    /** A broken or new file would reach all members, and lock out their clients. */
    private void requireTokens() throws IOException {
        Path file = root.resolve(TOKENS);
        if (!has(TOKENS)) {
            require(known.isEmpty() && !has(ADMIN), file, "missing", "the token file; each host has a copy");
            return;
        }
        try {
            TokenFile.check(Files.readAllBytes(file));
        } catch (IllegalArgumentException unusable) {
            throw new IllegalArgumentException(file + ": " + unusable.getMessage(), unusable);
        }
    }

    private Authority readAuthority() throws GeneralSecurityException {
        require(has(CA_KEY), root.resolve(CA_KEY), "missing", "the key of this cluster's CA; restore it from a backup");
        PemFile file = new PemFile("DIR", root.resolve(CA_KEY));
        TlsIdentity stored = new TlsFiles(file, file, Optional.empty()).read();
        require(
                !has(CA)
                        || new PemFile("DIR", root.resolve(CA))
                                .readCertificates()
                                .contains(stored.certificatePem()),
                file.path(),
                "another CA",
                "one in " + CA);
        return Authority.of(stored);
    }

    /** Returns the names for the certificate of a host. */
    private List<String> names(Host host, Layout wanted) {
        CarabinerOptions settings = known.get(host);
        Stream<String> forClients = settings == null
                ? wanted.httpNames().stream()
                : Stream.concat(Stream.of(settings.httpAddress()), settings.http().names().stream());
        return Stream.concat(Stream.of(host.name(), host.address()), forClients).toList();
    }

    /** The layout comes first, because it marks the folder as ours for the next run. */
    private void addOwnFiles(FolderWriter writer, Layout wanted, Authority authority, List<Host> hosts)
            throws IOException, GeneralSecurityException {
        writer.add(root.resolve(LAYOUT), wanted.toJson());
        writer.add(root.resolve(CA_KEY), authority.certificateAndKeyPem());
        writer.add(root.resolve(CA), authority.certificatePem());
        writer.add(root.resolve(TOKENS), "tokens:\n");
        if (!has(ADMIN)) {
            NewToken admin = NewToken.of("admin", List.of("admin"), Optional.empty());
            admin.addTo(root.resolve(TOKENS));
            writer.add(root.resolve(ADMIN), FileTexts.adminVariables(hosts, root.resolve(CA), admin.token()));
        }
    }

    private static Layout readLayout(Path file) throws IOException {
        try {
            return Layout.fromJson(FileText.of(Files.readAllBytes(file)).text());
        } catch (RuntimeException garbled) {
            throw new IllegalArgumentException("DIR: " + file + " (expected: the JSON that init has written)", garbled);
        }
    }

    private boolean has(String name) {
        return Files.exists(root.resolve(name));
    }

    private Path file(Host host, String name) {
        return root.resolve(host.name()).resolve(name);
    }

    private static boolean isUnused(Path folder) throws IOException {
        return !Files.exists(folder)
                || (Files.isDirectory(folder) && entries(folder).isEmpty());
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            return entries.sorted().toList();
        }
    }
}
