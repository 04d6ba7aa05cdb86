package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.internal.access.TokenFile;
import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.tools.ca.Authority;
import dev.carabiner.internal.tools.ca.Authority.Issued;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The operator's folder: the CA, the tokens, and a folder for each host. A later run reads the settings
 * in those folders, and so follows what the operator has edited.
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
    private static final List<String> OWN_FILES = List.of(LAYOUT, CA_KEY, CA, TOKENS, ADMIN, Firewall.OTHERS);

    /** Takes the folders of removed hosts. No host can have this name. */
    static final String REMOVED = ".removed";

    private final Path root;
    private final Optional<Layout> layout;
    private final Map<Host, ParsedOptions> known = new LinkedHashMap<>();

    /** The folders whose settings have another name. */
    private final Map<Path, Host> misnamed = new LinkedHashMap<>();

    /** The address of each host of the last run. Empty in a folder of 0.3.0. */
    private final JsonObject recorded;

    private final Findings findings = new Findings();

    /**
     * What a run is to do.
     *
     * @param httpNames those that this run was given
     * @param days how long new certificates are valid
     * @param renew whether hosts that have a certificate get a new one
     */
    public record Wish(
            List<Host> hosts, List<String> removed, Layout layout, List<String> httpNames, int days, boolean renew) {}

    /** The report for the operator, and whether the folder would work. */
    public record Outcome(String report, boolean works) {}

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
        this.recorded = has(LAYOUT)
                ? new JsonObject(FolderWriter.read(root.resolve(LAYOUT))).getJsonObject("hosts", JsonObject.of())
                : JsonObject.of();
        for (Path folder : entries(root)) {
            if (Files.exists(folder.resolve(SETTINGS))) {
                ParsedOptions settings = ParsedOptions.load(
                        Map.of(), Map.of("config", folder.resolve(SETTINGS).toString()));
                Host host = new Host(
                        settings.name().orElse(settings.cluster().host()),
                        settings.cluster().host());
                if (root.resolve(host.name()).equals(folder)) {
                    known.put(host, settings);
                } else {
                    misnamed.put(folder, host);
                }
            }
        }
    }

    /** Returns the flags of the first run; empty if there was none. */
    public Optional<Layout> layout() {
        return layout;
    }

    /**
     * Writes what is missing or has changed.
     *
     * @throws IllegalArgumentException if the wish does not fit the folder. Nothing is written then
     */
    public Outcome complete(Wish wish) throws IOException, GeneralSecurityException, InterruptedException {
        List<String> others = Firewall.readOthers(root.resolve(Firewall.OTHERS), findings);
        HostChange change = HostChange.of(listedHosts(wish.hosts(), others), wish.hosts(), wish.removed());
        List<Host> hosts = change.after().stream()
                .filter(host -> known.containsKey(host) || wish.hosts().contains(host))
                .toList();
        requireFitting(wish, hosts);
        requireTokens();
        Map<Host, SettingsText> texts =
                new HostSettings(root, known, layout.orElse(wish.layout()), findings).after(wish, change, hosts);
        Map<Host, ParsedOptions> settings = HostSettings.load(texts);
        Authority authority = has(CA_KEY) || has(CA) || !known.isEmpty() ? readAuthority() : Authority.create();
        Map<Host, Issued> certificates = new LinkedHashMap<>();
        for (Map.Entry<Host, ParsedOptions> each : settings.entrySet()) {
            Host host = each.getKey();
            if (wish.renew() || !known.containsKey(host) || !Files.exists(file(host, CERTIFICATE))) {
                certificates.put(
                        host, authority.issue(new HostCertificate(host, each.getValue()).names(), wish.days()));
            }
        }

        FolderWriter writer = new FolderWriter(root);
        addOwnFiles(writer, wish.layout(), authority);
        new AdminFile(root, writer, findings).write(change, settings);
        for (SettingsText text : texts.values()) {
            writer.put(text.path(), text.file().bytes());
        }
        for (Map.Entry<Host, Issued> certificate : certificates.entrySet()) {
            writer.put(
                    file(certificate.getKey(), CERTIFICATE),
                    certificate.getValue().pem().getBytes(UTF_8));
        }
        Firewall firewall = new Firewall(Stream.concat(change.after().stream().map(Host::address), others.stream())
                .distinct()
                .sorted()
                .toList());
        List<Instant> ends = new ArrayList<>();
        for (Map.Entry<Host, ParsedOptions> host : settings.entrySet()) {
            completeHost(writer, host.getKey(), host.getValue(), wish.layout(), firewall);
            new HostCertificate(host.getKey(), host.getValue())
                    .check(root.resolve(host.getKey().name()), findings)
                    .ifPresent(ends::add);
        }
        recordHosts(writer, change, wish);
        noteSkipped(change, hosts);

        List<Host> added =
                hosts.stream().filter(host -> !known.containsKey(host)).toList();
        Report report = new Report(
                root,
                wish.layout(),
                hosts,
                AdminFile.urlsOf(settings),
                added,
                change.gone(),
                writer.written(),
                firewall.isPossible());
        return new Outcome(
                report.text(certificates.isEmpty() ? List.of() : ends, authority.ends(), findings),
                findings.faults().isEmpty());
    }

    /** Returns each host that any file names. One without a folder may still run, so the firewall must admit it. */
    private List<Host> listedHosts(List<Host> given, List<String> others) {
        Map<String, Host> byName = new LinkedHashMap<>();
        known.keySet().forEach(host -> byName.put(host.name(), host));
        List<Host> elsewhere = new ArrayList<>();
        recorded.forEach(host -> elsewhere.add(new Host(host.getKey(), String.valueOf(host.getValue()))));
        if (recorded.isEmpty()) {
            elsewhere.addAll(misnamed.values());
        }
        known.values().stream()
                .flatMap(settings -> settings.cluster().join().stream())
                .filter(entry -> !others.contains(entry.host()))
                .forEach(entry -> elsewhere.add(new Host(entry.host(), entry.host())));
        for (Host host : elsewhere) {
            if (Stream.concat(byName.values().stream(), given.stream())
                    .noneMatch(other -> other.isAt(host.address()))) {
                byName.putIfAbsent(host.name(), host);
            }
        }
        return List.copyOf(byName.values());
    }

    private void completeHost(FolderWriter writer, Host host, ParsedOptions settings, Layout wanted, Firewall firewall)
            throws IOException, GeneralSecurityException {
        Path installDir = settings.auth().tokens().map(Path::getParent).orElse(wanted.installDir(host.name()));
        Path data = settings.dataDir().orElse(wanted.dataDir(host.name()));
        boolean isNew = !Files.exists(file(host, UNIT));
        String unit =
                isNew ? UnitText.plain(wanted.installDir(host.name()), data) : FolderWriter.read(file(host, UNIT));
        unit = isNew || recorded.isEmpty()
                ? UnitText.hardened(
                        unit,
                        settings.http()
                                .port()
                                .filter(port -> !port.isAny() && port.number() < 1024)
                                .isPresent())
                : unit;
        unit = UnitText.writing(unit, data);
        unit = UnitText.revealing(unit, "BindPaths", data);
        unit = installDir.equals(data) ? unit : UnitText.revealing(unit, "BindReadOnlyPaths", installDir);
        if (isNew) {
            noteEditsOfUnits(host, unit);
        }
        writer.put(file(host, UNIT), unit.getBytes(UTF_8));
        writer.put(file(host, CA), Files.readAllBytes(root.resolve(CA)));
        writer.put(file(host, TOKENS), Files.readAllBytes(root.resolve(TOKENS)));
        firewall.write(writer, root.resolve(host.name()), settings.cluster(), findings);
        boolean isAsPrinted =
                installDir.equals(wanted.installDir(host.name())) && data.equals(wanted.dataDir(host.name()));
        if (!isAsPrinted && writer.written().stream().anyMatch(file -> file.startsWith(root.resolve(host.name())))) {
            findings.notes()
                    .add("whatever the steps say, " + host.name() + " needs its files in " + installDir
                            + ", and the directory " + data + ", owned by carabiner");
        }
    }

    private void noteEditsOfUnits(Host host, String unit) throws IOException {
        List<List<String>> others = new ArrayList<>();
        for (Host other : known.keySet()) {
            if (Files.exists(file(other, UNIT))) {
                others.add(FolderWriter.read(file(other, UNIT)).lines().toList());
            }
        }
        others.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(line -> !UnitText.has(unit, line) && others.stream().allMatch(lines -> lines.contains(line)))
                .forEach(line ->
                        findings.notes().add("the unit of " + host.name() + " lacks this line of all others: " + line));
    }

    /** Comes last, so that a run that has failed can be repeated. */
    private void recordHosts(FolderWriter writer, HostChange change, Wish wish) throws IOException {
        Map<String, Object> hosts = new TreeMap<>();
        change.after().stream()
                .filter(host ->
                        !host.name().equals(host.address()) || has(host.name()) || recorded.containsKey(host.name()))
                .forEach(host -> hosts.put(host.name(), host.address()));
        for (Host gone : change.gone()) {
            if (known.containsKey(gone) && !hosts.containsKey(gone.name())) {
                Path grave =
                        Files.createTempDirectory(Files.createDirectories(root.resolve(REMOVED)), gone.name() + "-");
                if (wish.layout().installDir(gone.name()).equals(root.resolve(gone.name()))) {
                    Files.move(file(gone, SETTINGS), grave.resolve(SETTINGS)); // Its member still uses the other files.
                } else {
                    Files.move(root.resolve(gone.name()), grave, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        Layout first = layout.orElse(wish.layout());
        List<String> names = Stream.concat(
                        first.httpNames().stream(), wish.renew() ? wish.httpNames().stream() : Stream.empty())
                .distinct()
                .toList();
        writer.put(
                root.resolve(LAYOUT),
                (first.toJson().put("httpNames", names).put("hosts", hosts).encodePrettily() + "\n").getBytes(UTF_8));
    }

    private void noteSkipped(HostChange change, List<Host> served) {
        misnamed.forEach((folder, host) ->
                findings.notes().add("skipped " + folder + ", because its settings are for " + host.name()));
        for (Host host : change.after()) {
            if (!served.contains(host)) {
                (misnamed.containsValue(host) || has(host.name()) ? findings.faults() : findings.notes())
                        .add("skipped " + host + ", because " + file(host, SETTINGS)
                                + " is missing. That host keeps its old tokens, certificate and firewall rules, which admit no new host. Restore the folder, or run init with --remove "
                                + host.name());
            }
        }
    }

    private void requireFitting(Wish wish, List<Host> hosts) throws IOException {
        Layout wanted = wish.layout();
        List<Host> added = hosts.stream()
                .filter(host ->
                        known.keySet().stream().noneMatch(old -> old.name().equals(host.name())))
                .toList();
        for (Host host : added) {
            boolean free =
                    OWN_FILES.stream().noneMatch(host.name()::equalsIgnoreCase) && isUnused(root.resolve(host.name()));
            require(free, "NAME", host.name(), "a name that nothing else has in " + root);
        }
        require(!hosts.isEmpty(), "HOST", "none is left", "at least 3");
        Layout first = layout.orElse(wanted);
        require(
                wanted.cluster().equals(first.cluster()),
                "--cluster",
                wanted.cluster(),
                first.cluster() + ", as in the first run");
        require(
                !added.isEmpty()
                        || (wanted.installDir().equals(first.installDir())
                                && wanted.dataDir().equals(first.dataDir())),
                "--install-dir or --data-dir",
                "not as in " + root.resolve(LAYOUT),
                "a new host too, because init moves no files");
        require(
                !added.isEmpty() || wish.renew() || first.httpNames().containsAll(wish.httpNames()),
                "--http-name",
                wish.httpNames(),
                "--renew or a new host too, because the name must be in the certificates");
    }

    /** A broken or new file would reach all members, and lock out their clients. */
    private void requireTokens() throws IOException {
        Path file = root.resolve(TOKENS);
        if (!has(TOKENS)) {
            require(known.isEmpty() && !has(ADMIN), file, "missing", "the token file; each host has a copy");
            return;
        }
        try {
            var _ = TokenFile.subjects(file);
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

    /** The layout comes first, because it marks the folder as ours for the next run. */
    private void addOwnFiles(FolderWriter writer, Layout wanted, Authority authority)
            throws IOException, GeneralSecurityException {
        writer.add(root.resolve(LAYOUT), wanted.toJson().encode());
        writer.add(root.resolve(CA_KEY), authority.certificateAndKeyPem());
        writer.add(root.resolve(CA), authority.certificatePem());
        writer.add(root.resolve(TOKENS), "tokens:\n");
        writer.add(root.resolve(Firewall.OTHERS), Firewall.OTHERS_TEXT);
    }

    private static Layout readLayout(Path file) throws IOException {
        try {
            return Layout.fromJson(FileText.read(file).text());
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
