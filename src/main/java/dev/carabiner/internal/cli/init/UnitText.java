package dev.carabiner.internal.cli.init;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The systemd unit of a member. */
final class UnitText {
    private static final Path STATE = Path.of("/var/lib");

    /** Without MemoryDenyWriteExecute, which stops the JIT, and ProcSubset, which hides the JVM's limits and IPv6 from it. */
    private static final String HARDENING = """
            CapabilityBoundingSet=
            LockPersonality=yes
            PrivateDevices=yes
            ProtectClock=yes
            ProtectControlGroups=yes
            ProtectHostname=yes
            ProtectKernelLogs=yes
            ProtectKernelModules=yes
            ProtectKernelTunables=yes
            ProtectProc=invisible
            RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
            RestrictNamespaces=yes
            RestrictRealtime=yes
            RestrictSUIDSGID=yes
            SystemCallArchitectures=native
            SystemCallErrorNumber=EPERM
            SystemCallFilter=@system-service
            UMask=0077
            """;

    private static final String COMPILER_FLAGS = "-XX:+IgnoreUnrecognizedVMOptions"
            + " -XX:Tier4InvocationThreshold=100000 -XX:Tier4CompileThreshold=300000"
            + " -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4BackEdgeThreshold=800000";

    private UnitText() {}

    /** Whether a new unit has this line of another, which may be from a release without the compiler's flags. */
    static boolean has(String unit, String line) {
        return unit.contains(line) || unit.replace(" " + COMPILER_FLAGS, "").contains(line);
    }

    /** Adds each restriction about which the unit says nothing yet. */
    static String hardened(String unit, boolean hasPrivilegedPort) {
        String hardened = hasPrivilegedPort && !unit.contains("Capabilit")
                ? withLine(unit, "AmbientCapabilities=CAP_NET_BIND_SERVICE\nCapabilityBoundingSet=CAP_NET_BIND_SERVICE")
                : unit;
        for (String line : HARDENING.lines().toList()) {
            boolean isDecided = hardened.contains(line.substring(0, line.indexOf('=') + 1))
                    || (line.startsWith("Capability") && unit.contains("AmbientCapabilities="));
            hardened = isDecided ? hardened : withLine(hardened, line);
        }
        return hardened;
    }

    /** Follows an edit of {@code data.dir}. */
    static String writing(String unit, Path data) {
        String line = isMadeBySystemd(data)
                ? "StateDirectory=" + unitWord(STATE.relativize(data))
                : "ReadWritePaths=" + unitWord(data);
        return unit.lines().anyMatch(line::equals)
                ? unit
                : withLine(unit, line).replace("[Unit]\n", "[Unit]\nRequiresMountsFor=" + unitWord(data) + "\n");
    }

    /** Lets the member see a directory that ProtectHome or PrivateTmp would hide. */
    static String revealing(String unit, String directive, Path directory) {
        String line = directive + "=" + unitWord(directory);
        boolean isHome = Stream.of("/home", "/root", "/run/user").anyMatch(directory::startsWith);
        if (unit.lines().anyMatch(line::equals)
                || !(isHome || directory.startsWith("/tmp") || directory.startsWith("/var/tmp"))) {
            return unit;
        }
        return withLine(isHome ? unit.replace("ProtectHome=yes", "ProtectHome=tmpfs") : unit, line);
    }

    private static String withLine(String unit, String line) {
        return unit.replaceFirst("(?s)\\[Service].*?(?=\\s*\\n\\[|\\s*\\z)", "$0\n" + Matcher.quoteReplacement(line));
    }

    /** Returns the unit before it is hardened. */
    static String plain(Path installDir, Path data) {
        String writable = isMadeBySystemd(data)
                ? "StateDirectory=" + unitWord(STATE.relativize(data)) + "\nStateDirectoryMode=0700"
                : "ReadWritePaths=" + unitWord(data);
        Path settings = installDir.resolve(ClusterFolder.SETTINGS);
        return """
                [Unit]
                Description=Carabiner member
                Wants=network-online.target
                After=network-online.target
                # Without its volume, the member would start with an empty directory.
                RequiresMountsFor=%s

                [Service]
                User=carabiner
                %s
                # The thresholds delay the optimizing compiler, which would take a new member's processors.
                # Java skips flags that it does not know, so check the spelling of yours.
                ExecStart=/usr/bin/java %s -Xmx1g -XX:+ExitOnOutOfMemoryError -jar /opt/carabiner/carabiner.jar node --config %s
                # A graceful shutdown takes at most 25 s.
                TimeoutStopSec=30
                # A stopped or drained member exits with 0 and stays down. 143 is SIGTERM while the JVM is starting.
                Restart=on-failure
                RestartSec=5
                SuccessExitStatus=143
                # 64 is an invalid setting, which a restart does not fix.
                RestartPreventExitStatus=64
                # Each connection takes a file descriptor: keep this above limits.connections.
                LimitNOFILE=65536
                NoNewPrivileges=yes
                ProtectSystem=strict
                ProtectHome=yes
                PrivateTmp=yes

                [Install]
                WantedBy=multi-user.target
                """.formatted(unitWord(data), writable, COMPILER_FLAGS, unitWord(settings));
    }

    static boolean isMadeBySystemd(Path dataDir) {
        return dataDir.startsWith(STATE) && !dataDir.equals(STATE);
    }

    /** {@link Layout} has refused the characters that are special between double quotes. */
    private static String unitWord(Path path) {
        String text = path.toString().replace("%", "%%");
        return text.matches("[\\w/.-]+") ? text : '"' + text + '"';
    }
}
