package dev.carabiner.campaigns.live;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.cluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The members of one run, and the network between them. It ends the members when this JVM ends,
 * unless this JVM is killed.
 */
final class LiveCluster implements AutoCloseable {
    static final int MESH_PORT = 5901;
    private static final int CLUSTER_PORT = 5801;
    private static final int HTTP_PORT = 8080;
    private static final int MOST_ERRORS = 10;
    private static final Pattern ERROR =
            Pattern.compile("Z ERROR (?!ConnectionBase: Connection reset|MembershipChangeTask)");

    private final Network network;
    private final List<LiveMember> members;
    private final List<MemberDirectory> directories;
    private final Thread hook = new Thread(this::end, "live-cluster-end");

    private LiveCluster(Network network, List<LiveMember> members, List<MemberDirectory> directories) {
        this.network = network;
        this.members = List.copyOf(members);
        this.directories = List.copyOf(directories);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Prepares the members without starting them. */
    static LiveCluster of(LiveSettings settings, Path jar) {
        return of(settings, jar, network(settings));
    }

    /** The same on a given network, which the cluster closes with itself. */
    static LiveCluster of(LiveSettings settings, Path jar, Network network) {
        Orphans orphans = new Orphans(settings.directory());
        orphans.sweep();
        List<MemberAddress> addresses = network.canCut() ? apart(network, settings) : together(settings);
        String join =
                String.join(",", addresses.stream().map(MemberAddress::mesh).toList());
        MemberCommand command = new MemberCommand(settings.directory(), jar);
        Map<String, String> environment = environment();
        TestAuthority authority = TestAuthority.named("live");
        List<LiveMember> members = new ArrayList<>();
        List<MemberDirectory> directories = new ArrayList<>();
        for (MemberAddress address : addresses) {
            MemberDirectory data = new MemberDirectory(settings.directory().resolve(address.name() + "-data"));
            data.delete(); // An earlier run may have left it.
            directories.add(data);
            List<String> arguments = List.of(
                    "node",
                    "--name=" + address.name(),
                    "--host=" + address.host(),
                    "--port=" + address.httpPort(),
                    "--mesh-port=" + address.meshPort(),
                    "--cluster-port=" + address.clusterPort(),
                    "--join=" + join,
                    "--raft=" + settings.raft(),
                    "--data-dir=" + data.path(),
                    "--insecure"); // Only this test is on this network.
            members.add(new LiveMember(
                    members.size(),
                    address,
                    settings.directory(),
                    command,
                    network.prefix(members.size()),
                    arguments,
                    settings.tls() ? secured(environment, authority, address, settings.directory()) : environment,
                    orphans));
        }
        return new LiveCluster(network, members, directories);
    }

    private static Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>();
        environment.put(
                "CARABINER_CLUSTER_NAME", "live-" + ProcessHandle.current().pid());
        environment.put("CARABINER_LOCKS_SPREAD", System.getProperty("carabiner.live.spread", "false"));
        return Map.copyOf(environment);
    }

    private static Map<String, String> secured(
            Map<String, String> environment, TestAuthority authority, MemberAddress address, Path directory) {
        authority
                .leaf(address.name(), Wish.USUAL, address.name(), address.host())
                .into(directory, address.name());
        Map<String, String> all = new HashMap<>(environment);
        all.put(
                "CARABINER_CLUSTER_TLS_CA",
                authority.into(directory, "members.pem").toAbsolutePath().toString());
        all.put("CARABINER_CLUSTER_TLS_CERTIFICATE", file(directory, address.name() + ".pem"));
        all.put("CARABINER_CLUSTER_TLS_KEY", file(directory, address.name() + ".key"));
        return Map.copyOf(all);
    }

    private static String file(Path directory, String name) {
        return directory.resolve(name).toAbsolutePath().toString();
    }

    private static Network network(LiveSettings settings) {
        if (!settings.namespaces()) {
            return new Loopback("as asked for");
        }
        try {
            return Namespaces.make(settings.members());
        } catch (RuntimeException notAllowed) {
            return new Loopback("no network namespaces here, " + notAllowed.getMessage());
        }
    }

    private static List<MemberAddress> apart(Network network, LiveSettings settings) {
        return IntStream.range(0, settings.members())
                .mapToObj(i -> new MemberAddress("m" + i, network.host(i), MESH_PORT, CLUSTER_PORT, HTTP_PORT))
                .toList();
    }

    private static List<MemberAddress> together(LiveSettings settings) {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(3 * settings.members()));
        return IntStream.range(0, settings.members())
                .mapToObj(i -> new MemberAddress(
                        "m" + i, "127.0.0.1", ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2)))
                .toList();
    }

    void start() {
        members.forEach(LiveMember::start);
    }

    Network network() {
        return network;
    }

    List<LiveMember> members() {
        return members;
    }

    MemberDirectory directoryOf(LiveMember member) {
        return directories.get(member.number());
    }

    Stream<LiveMember> running() {
        return members.stream().filter(LiveMember::isRunning);
    }

    /**
     * The errors that members have logged, except what libraries log about lost connections and
     * Raft members, and the damage that {@link MemberDirectory#review} counts.
     */
    List<String> errors() {
        return members.stream()
                .flatMap(member -> member.log().stream()
                        .filter(line -> ERROR.matcher(line).find() && !line.contains(MemberDirectory.DAMAGE_LINE))
                        .limit(MOST_ERRORS)
                        .map(line -> member + " logged " + line))
                .toList();
    }

    @Override
    public void close() {
        end();
        try {
            boolean removed = Runtime.getRuntime().removeShutdownHook(hook);
            assert removed;
        } catch (IllegalStateException shuttingDown) {
            return; // The hook already runs, and finds nothing left to do.
        }
    }

    private void end() {
        members.forEach(LiveMember::retire);
        network.close();
    }
}
