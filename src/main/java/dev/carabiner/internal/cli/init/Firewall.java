package dev.carabiner.internal.cli.init;

import static dev.carabiner.internal.cli.init.Layout.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.Port;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The nftables rules that keep all but the members from the members' ports.
 *
 * @param members their addresses or networks
 */
record Firewall(List<String> members) {
    static final String RULES = "carabiner.nft";
    static final String OTHERS = "other-members.txt";
    static final String OTHERS_TEXT = """
            # The firewall also admits these: members that have no folder here, such as applications, and other
            # addresses from which a host connects. One IP address or network (10.1.0.0/24) per line. Then run init.
            """;

    private static final String UNIT = """
            [Unit]
            Description=Firewall of the Carabiner member
            After=nftables.service
            Before=carabiner.service

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/usr/sbin/nft -f /etc/carabiner.nft
            ExecReload=/usr/sbin/nft -f /etc/carabiner.nft

            [Install]
            WantedBy=multi-user.target carabiner.service
            """;

    /** No dependency between units covers all three: a start does not restart a unit that is active. */
    private static final String DROP_IN = """
            # For nftables.service.d. That service flushes all tables when it starts, reloads or stops.
            [Service]
            ExecStartPost=-/usr/sbin/nft -f /etc/carabiner.nft
            ExecReload=-/usr/sbin/nft -f /etc/carabiner.nft
            ExecStopPost=-/usr/sbin/nft -f /etc/carabiner.nft
            """;

    /** The file is one transaction, so the old table holds until the new one does. */
    private static final String WITHOUT_TABLE = "add table inet carabiner\ndelete table inet carabiner\n";

    private static final Pattern NETWORK = Pattern.compile("([0-9A-Fa-f:.]+)(?:/([1-9]\\d{0,2}))?");

    static List<String> readOthers(Path file, Findings findings) throws IOException {
        List<String> others = Files.exists(file)
                ? FileText.of(Files.readAllBytes(file))
                        .text()
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .toList()
                : List.of();
        others.forEach(other -> require(isNetwork(other), file, other, "one IP address or network per line"));
        others.stream()
                .filter(Firewall::hasHostBits)
                .forEach(other -> findings.notes()
                        .add(other + " in " + OTHERS + " admits its whole network. For that host alone, leave out "
                                + other.substring(other.indexOf('/'))));
        return others;
    }

    /** The command {@code ip address} prints the address of a host in this form. */
    private static boolean hasHostBits(String network) {
        String[] parts = network.split("/", -1);
        byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        return parts.length == 2
                && new BigInteger(1, address).getLowestSetBit()
                        < address.length * Byte.SIZE - Integer.parseInt(parts[1]);
    }

    private static boolean isNetwork(String text) {
        Matcher parts = NETWORK.matcher(text);
        if (!parts.matches() || parts.group(1).matches("[0.:]+")) {
            return false;
        }
        int bits = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        return Host.isIpv4(parts.group(1)) ? bits <= 32 : NetUtil.isValidIpV6Address(parts.group(1)) && bits <= 128;
    }

    boolean isPossible() {
        return members.stream().allMatch(Firewall::isNetwork);
    }

    /** Writes the files of one host. Rules that would now lock a member out become rules that remove the table. */
    void write(FolderWriter writer, Path folder, ParsedOptions.Cluster settings, Findings findings) throws IOException {
        List<Port> all = List.of(settings.busPort(), settings.port(), settings.meshPort());
        String ports = all.stream()
                .filter(port -> !port.isAny())
                .map(port -> Integer.toString(port.number()))
                .collect(Collectors.joining(", "));
        Path file = folder.resolve(RULES);
        if (isPossible()) {
            writer.add(folder.resolve("carabiner-firewall.service"), UNIT);
            writer.add(folder.resolve("carabiner-firewall.conf"), DROP_IN);
        } else {
            findings.notes()
                    .add("no firewall rules, because these members have no fixed IP address: "
                            + members.stream()
                                    .filter(member -> !isNetwork(member))
                                    .toList());
        }
        if (all.stream().anyMatch(Port::isAny)) {
            findings.notes()
                    .add(folder
                            + " has a random port, which no rule can cover. Set cluster.port, meshPort and busPort");
        }
        if (Files.exists(file) && isEdited(file)) {
            boolean admitsAll =
                    List.of(FolderWriter.read(file).split("[\\s,{}]+")).containsAll(members);
            (admitsAll ? findings.notes() : findings.faults())
                    .add("skipped " + file + ", which you have edited. It must admit " + members
                            + ". Delete it to get a new one");
        } else if (isPossible() || Files.exists(file)) {
            writer.put(
                    file,
                    withChecksum(WITHOUT_TABLE + (isPossible() && !ports.isEmpty() ? table(ports) : ""))
                            .getBytes(UTF_8));
        }
    }

    private String table(String ports) {
        return """
                table inet carabiner {
                  chain input {
                    type filter hook input priority filter; policy accept;
                    tcp dport { %s } jump members
                  }
                  chain members {
                    iif lo accept
                %s    drop
                  }
                }
                """.formatted(
                ports,
                members.stream().map(member -> "    " + accepting(member)).collect(Collectors.joining()));
    }

    /** Returns the commands that admit these hosts too, until the rules are loaded again. */
    static String admitting(List<Host> hosts) {
        return hosts.stream()
                .map(host -> "nft insert rule inet carabiner members " + accepting(host.address()))
                .collect(Collectors.joining());
    }

    private static String accepting(String member) {
        return (member.contains(":") ? "ip6" : "ip") + " saddr " + member + " accept\n";
    }

    private static boolean isEdited(Path file) throws IOException {
        String text = FolderWriter.read(file);
        return !text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)));
    }

    private static String withChecksum(String rules) {
        CRC32 checksum = new CRC32();
        checksum.update(rules.getBytes(UTF_8));
        return "# carabiner init updates this file until you edit it (checksum " + checksum.getValue() + ").\n" + rules;
    }
}
