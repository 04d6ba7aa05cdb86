package dev.carabiner.internal.cli.init;

import dev.carabiner.internal.base.text.ShellWords;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the operator which files a run has written, and what to do with them.
 *
 * @param urls those of the hosts' gateways
 * @param added the new hosts, and those with a new address
 * @param gone the removed hosts, and the old addresses
 */
record Report(
        Path root,
        Layout layout,
        List<Host> hosts,
        List<String> urls,
        List<Host> added,
        List<Host> gone,
        List<Path> written,
        boolean hasFirewall) {
    private static final String PORTS_AND_SECRETS = """

            Port 5801 has no encryption or authentication, and any host with access can stop members.
            Open ports 5701, 5801 and 5901 between the members only. Clients need port 8080.
            If "ip route get" shows that a host reaches the others from another address, put that into other-members.txt.
            Keep ca-key.pem and admin.env secret, and back them up. No host needs them.
            """;
    private static final String LOAD_FIREWALL = """
            install -m 644 NAME/carabiner.nft /etc
            install -m 644 NAME/carabiner-firewall.service /etc/systemd/system
            install -D -m 644 -t /etc/systemd/system/nftables.service.d NAME/carabiner-firewall.conf
            systemctl enable carabiner-firewall && systemctl restart carabiner-firewall
            """;
    private static final String INSTALL_UNIT = "install -m 644 NAME/carabiner.service /etc/systemd/system\n";

    /** @param ends when the certificates of all hosts expire; empty if none is new */
    String text(List<Instant> ends, Instant caEnds, Findings findings) {
        if (written.isEmpty() && findings.lines().isEmpty()) {
            return "Nothing to write: " + root + " is complete.\n";
        }
        StringBuilder text =
                new StringBuilder((written.isEmpty() ? "Nothing to write in " : "Wrote in ") + root + ":\n");
        written.stream().distinct().sorted().forEach(file -> text.append("  " + root.relativize(file) + "\n"));
        if (!ends.isEmpty()) {
            Instant end = Collections.min(ends);
            text.append("The certificates begin to expire on " + LocalDate.ofInstant(end, ZoneOffset.UTC))
                    .append(
                            end.plus(Duration.ofDays(2)).isAfter(caEnds)
                                    ? ", with their CA. Replace the CA before then, as the page Security says.\n"
                                    : ". Renew them with: carabiner init " + word(root) + " --renew\n");
        }
        findings.lines().forEach(line -> text.append(line + ".\n"));
        List<String> steps = steps();
        for (int i = 0; i < steps.size(); i++) {
            text.append(i == 0 ? "\nNext, in this order:\n" : "").append((i + 1) + ". " + steps.get(i));
        }
        text.append(added.isEmpty() ? "" : PORTS_AND_SECRETS);

        return text.toString();
    }

    /**
     * The rules admit an address before its member starts, and drop one only after its drain. A new host
     * starts before an old one is drained, so that the cluster always tolerates a failure.
     */
    private List<String> steps() {
        List<String> steps = new ArrayList<>();
        List<Host> displaced = gone.stream().filter(this::isDisplaced).toList();
        List<Host> retired = gone.stream().filter(host -> !isDisplaced(host)).toList();
        boolean startsOnHosts = !added.stream().allMatch(this::runsInPlace);
        boolean rulesMustWait = hasFirewall && !retired.isEmpty();
        if (!oldHostsWith("carabiner-firewall.service").isEmpty()) {
            steps.add(step(
                    "The firewall will drop members that have no folder here. Put their addresses into "
                            + Firewall.OTHERS + ", and run init again",
                    asAdmin("members")));
        }
        // On the same machine, the new files would replace those of the member that still runs.
        boolean reusesMachine =
                gone.stream().anyMatch(old -> added.stream().anyMatch(host -> host.isAt(old.address())));
        List<String> install = startsOnHosts ? List.of(install()) : List.of();
        steps.addAll(reusesMachine ? drain(displaced) : install);
        steps.addAll(reusesMachine ? install : drain(displaced));
        if (!rulesMustWait) {
            loadRules(oldHostsWith(Firewall.RULES)).ifPresent(steps::add);
        } else if (startsOnHosts) {
            steps.add(step(
                    "Let old and new hosts reach each other for now. On each of them that has the firewall, as root",
                    Firewall.admitting(
                            Stream.concat(added.stream(), retired.stream()).toList())));
        }
        names(oldHostsWith(ClusterFolder.CA, ClusterFolder.CERTIFICATE, ClusterFolder.TOKENS, ClusterFolder.SETTINGS))
                .ifPresent(names -> steps.add(step(
                        "Copy each changed .pem and .yaml file to " + names
                                + ". A running member reads certificates and tokens again",
                        "install -o carabiner -m 600 -t " + word(layout.installDir("NAME")) + " NAME/FILE")));
        if (!added.isEmpty()) {
            steps.add(
                    startsOnHosts
                            ? step("Start the member on each host", "systemctl enable --now carabiner")
                            : startHere());
            steps.add(step("When the members are ready, ask them from here", asAdmin("cluster")));
        }
        if (gone.isEmpty() && !added.isEmpty() && added.size() < hosts.size()) {
            steps.add(updateClients());
        }
        steps.addAll(drain(retired));
        if (rulesMustWait) {
            loadRules(hostsWith(Firewall.RULES)).ifPresent(steps::add);
        }
        names(oldHostsWith(ClusterFolder.SETTINGS, ClusterFolder.UNIT))
                .ifPresent(names -> steps.add(step(
                        "Restart " + names + ", each when the cluster is whole",
                        INSTALL_UNIT + "systemctl daemon-reload && systemctl restart carabiner")));
        return steps;
    }

    /** Whether a new host takes this one's name or address, so that the two cannot run at once. */
    private boolean isDisplaced(Host old) {
        return added.stream().anyMatch(host -> host.name().equals(old.name()) || host.isAt(old.address()));
    }

    private List<String> drain(List<Host> old) {
        List<String> steps = new ArrayList<>(old.isEmpty() ? List.of() : List.of(updateClients()));
        for (Host host : old) {
            String caution = isDisplaced(host)
                    ? " Without a spare, the cluster tolerates one failure fewer until its successor has started."
                    : "";
            steps.add(step(
                    "Drain " + host + " if it still runs." + caution
                            + " Then disable its unit, and destroy its member.pem: that certificate stays valid",
                    asAdmin("drain " + ShellWords.quote(host.name()))));
        }
        return steps;
    }

    private String updateClients() {
        return step(
                "Give these addresses to every client, load balancer and Prometheus. A client that discovers members needs them at its next start",
                String.join(",", urls));
    }

    private static Optional<String> loadRules(List<Host> where) {
        return names(where).map(names -> step("Load the new rules on " + names + ". There, as root", LOAD_FIREWALL));
    }

    private String asAdmin(String command) {
        return ". " + word(root.resolve(ClusterFolder.ADMIN)) + " && carabiner " + command;
    }

    private String install() {
        Path data = layout.dataDir("NAME");
        return step(
                "Give each host Java 25 or later, " + (hasFirewall ? "nftables, " : "")
                        + "carabiner.jar in /opt/carabiner, and its folder NAME ("
                        + names(added).orElseThrow() + "). There, as root",
                "useradd --system carabiner\n"
                        + (UnitText.isMadeBySystemd(data) ? "" : "install -d -o carabiner -m 700 " + word(data) + "\n")
                        + "install -D -o carabiner -m 600 -t " + word(layout.installDir("NAME"))
                        + " NAME/*.pem NAME/*.yaml\n" + INSTALL_UNIT + (hasFirewall ? LOAD_FIREWALL : ""));
    }

    private String startHere() {
        return step(
                "Leave the files where they are, and start each member in a terminal of its own",
                added.stream()
                        .map(host ->
                                "carabiner node --config " + word(folder(host).resolve(ClusterFolder.SETTINGS)))
                        .collect(Collectors.joining("\n")));
    }

    private static String step(String what, String commands) {
        return what + ":\n" + commands.indent(5);
    }

    /** Returns the running hosts that need one of these files. */
    private List<Host> oldHostsWith(String... files) {
        return hostsWith(files).stream().filter(host -> !added.contains(host)).toList();
    }

    private List<Host> hostsWith(String... files) {
        return hosts.stream()
                .filter(host -> !runsInPlace(host) && Stream.of(files).anyMatch(file -> wrote(host, file)))
                .toList();
    }

    private static Optional<String> names(List<Host> some) {
        return some.stream().map(Host::name).reduce((first, next) -> first + ", " + next);
    }

    private boolean wrote(Host host, String file) {
        return written.contains(folder(host).resolve(file));
    }

    private boolean runsInPlace(Host host) {
        return layout.installDir(host.name()).equals(folder(host));
    }

    private Path folder(Host host) {
        return root.resolve(host.name());
    }

    private static String word(Path path) {
        return ShellWords.quote(path.toString());
    }
}
