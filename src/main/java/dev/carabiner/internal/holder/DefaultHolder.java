package dev.carabiner.internal.holder;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The holder name of a client whose user has set none: {@code HOST:PID}. Reads only the kernel and
 * the environment, because {@link InetAddress#getLocalHost} waits for DNS.
 */
public final class DefaultHolder {
    /** Linux serves this file from memory. */
    private static final Path KERNEL_HOST_NAME = Path.of("/proc/sys/kernel/hostname");
    /** The longest holder name that members accept. */
    private static final int LENGTH_LIMIT = 256;

    private DefaultHolder() {}

    /** Returns the name for a client in this process. */
    public static String ofClient() {
        return of(KERNEL_HOST_NAME, System.getenv(), ProcessHandle.current().pid());
    }

    /** Returns the name for a command in this process, such as {@code root, process 42 on orders-7}. */
    public static String ofCommand() {
        String name = System.getProperty("user.name", "") + ", process "
                + ProcessHandle.current().pid() + " on " + host(KERNEL_HOST_NAME, System.getenv());
        return name.substring(0, Math.min(name.length(), LENGTH_LIMIT));
    }

    static String of(Path hostNameFile, Map<String, String> environment, long pid) {
        String host = host(hostNameFile, environment);
        String suffix = ":" + pid;
        return host.substring(0, Math.min(host.length(), LENGTH_LIMIT - suffix.length())) + suffix;
    }

    private static String host(Path hostNameFile, Map<String, String> environment) {
        return Stream.of(
                        read(hostNameFile),
                        environment.getOrDefault("COMPUTERNAME", ""),
                        environment.getOrDefault("HOSTNAME", ""))
                .map(name -> name.replaceAll("[^\\x21-\\x7e]", ""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .or(DefaultHolder::ipAddress)
                .orElse("localhost");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException notLinux) {
            return "";
        }
    }

    private static Optional<String> ipAddress() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(ip -> ip instanceof Inet4Address && !ip.isLoopbackAddress() && !ip.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .findFirst();
        } catch (SocketException noNetwork) {
            return Optional.empty();
        }
    }
}
