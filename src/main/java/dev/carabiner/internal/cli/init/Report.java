package dev.carabiner.internal.cli.init;

import dev.carabiner.internal.base.text.ShellWords;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the operator which files a run has written, and what to do with them. */
record Report(Path root, Layout layout, List<Host> hosts, List<Path> written) {
    private static final String UNPROTECTED = """

            Not protected: port 5801 has no encryption or authentication, and whoever reaches it can stop members.
            Open ports 5701, 5801 and 5901 between the members only. Clients need port 8080.
            Keep ca-key.pem and admin.env secret, and back them up. No host needs them.
            """;

    /** @param ends when the new certificates expire */
    String text(List<Instant> ends) {
        if (written.isEmpty()) {
            return "Nothing to write: " + root + " is complete.\n";
        }
        StringBuilder text = new StringBuilder("Wrote in " + root + ":\n");
        written.stream().sorted().forEach(file -> text.append("  " + root.relativize(file) + "\n"));
        if (!ends.isEmpty()) {
            text.append("The certificates expire on " + LocalDate.ofInstant(Collections.min(ends), ZoneOffset.UTC)
                    + ". Renew them with: carabiner init " + word(root) + " --renew\n");
        }
        List<Host> added = hosts.stream()
                .filter(host -> wrote(host, ClusterFolder.SETTINGS))
                .toList();
        if (hosts.stream().anyMatch(host -> !added.contains(host) && hasFilesToCopy(host))) {
            text.append("\nCopy each changed file to its host. A running member reads certificates and tokens again:\n"
                    + "     install -o carabiner -m 600 -t " + word(layout.installDir("NAME")) + " NAME/FILE\n");
        }
        if (!added.isEmpty()) {
            text.append("\nNext:\n" + (added.stream().allMatch(this::runsInPlace) ? stepsHere(added) : steps(added)))
                    .append("3. When the members are ready, ask them from here:\n")
                    .append("     . " + word(root.resolve(ClusterFolder.ADMIN)) + " && carabiner cluster\n")
                    .append(UNPROTECTED);
        }
        return text.toString();
    }

    private String steps(List<Host> added) {
        Path data = layout.dataDir("NAME");
        return """
                1. Give each host Java 17 or later, the release in /opt/carabiner, and its folder NAME (%s). There, as root:
                     useradd --system carabiner
                %s     install -D -o carabiner -m 600 -t %s NAME/*
                     install -m 644 NAME/carabiner.service /etc/systemd/system
                2. Start the member on each host:
                     systemctl enable --now carabiner
                """.formatted(
                added.stream().map(Host::name).collect(Collectors.joining(", ")),
                FileTexts.isMadeBySystemd(data) ? "" : "     install -d -o carabiner -m 700 " + word(data) + "\n",
                word(layout.installDir("NAME")));
    }

    private String stepsHere(List<Host> added) {
        return added.stream()
                .map(host ->
                        "     carabiner node --config " + word(folder(host).resolve(ClusterFolder.SETTINGS)) + "\n")
                .collect(Collectors.joining(
                        "",
                        "1. Leave the files where they are.\n2. Start each member in a terminal of its own:\n",
                        ""));
    }

    private boolean wrote(Host host, String file) {
        return written.contains(folder(host).resolve(file));
    }

    private boolean hasFilesToCopy(Host host) {
        return !runsInPlace(host) && written.stream().anyMatch(file -> file.startsWith(folder(host)));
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
