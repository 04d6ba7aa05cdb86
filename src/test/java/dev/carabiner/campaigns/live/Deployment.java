package dev.carabiner.campaigns.live;

import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The pods of one application, and in remote mode its three nodes. DNS lists a pod from before its
 * start. The address of a pod that has ended refuses connections.
 */
final class Deployment implements AutoCloseable {
    /** Hazelcast alone needs 60 s to expel a silent member. */
    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_INTERVAL_MILLIS = 250;

    private final Namespaces network;
    /** Also removes the namespaces, with the pods in them, when this JVM ends. */
    private final LiveCluster cluster;

    private final PodTemplate template;

    // Owned by the thread of the test.
    private final List<Pod> started = new ArrayList<>();

    /** Starts no process yet. */
    Deployment(PodMode mode, Path directory) {
        LiveSettings settings = new LiveSettings(0, Duration.ZERO, 3, 3, 0, 0, true, false, List.of(), directory);
        this.network = Namespaces.make(settings.members());
        try {
            this.cluster = LiveCluster.of(settings, Path.of("target", "carabiner.jar"), network);
        } catch (RuntimeException failure) {
            network.close();
            throw failure;
        }
        this.template = new PodTemplate(mode, directory, mode == PodMode.REMOTE ? cluster.members() : List.of());
    }

    PodMode mode() {
        return template.mode();
    }

    Namespaces network() {
        return network;
    }

    Path directory() {
        return template.directory();
    }

    List<LiveMember> nodes() {
        return template.nodes();
    }

    /** Starts the nodes that do not run, and waits until their cluster is whole. */
    void startNodes() {
        nodes().stream().filter(node -> !node.isRunning()).forEach(LiveMember::start);
        new SlowStatus(nodes(), new MemberGateway()).awaitWhole();
    }

    /** The pods that should run, by their ordinals. In a Deployment, the oldest is first. */
    List<Pod> pods() {
        return started.stream()
                .filter(Pod::isWanted)
                .sorted(Comparator.comparingInt(Pod::ordinal))
                .toList();
    }

    /** The histories of all pods, also of those that have ended. */
    List<PodHistory> histories() {
        return started.stream().map(Pod::history).toList();
    }

    /** Starts the missing pods at once, or terminates the last ones, and waits until all work. */
    void scaleTo(int replicas) throws IOException {
        List<Pod> pods = pods();
        Pod.terminate(pods.stream().skip(replicas).toList());
        start(IntStream.range(pods.size(), replicas)
                .mapToObj(missing -> network.add())
                .toList());
        awaitWork();
    }

    /** Brings DNS up to date, and starts a pod in each of these namespaces, with these flags for its JVM. */
    void start(List<Integer> namespaces, String... flags) throws IOException {
        Map<Integer, String> hosts = new TreeMap<>();
        pods().forEach(pod -> hosts.put(pod.ordinal(), pod.host()));
        // A StatefulSet fills the gaps among its names. A Deployment uses no name twice.
        int[] ordinals = IntStream.iterate(mode() == PodMode.STATEFUL ? 0 : started.size(), ordinal -> ordinal + 1)
                .filter(ordinal -> !hosts.containsKey(ordinal))
                .limit(namespaces.size())
                .toArray();
        for (int i = 0; i < ordinals.length; i++) {
            hosts.put(ordinals[i], network.host(namespaces.get(i)));
        }
        template.publish(hosts);
        for (int i = 0; i < ordinals.length; i++) {
            started.add(template.start(network, namespaces.get(i), ordinals[i], List.of(flags)));
        }
    }

    /** Waits until every pod has done new work with locks and the counter, and in the StatefulSet with entities. */
    void awaitWork() {
        long nowNanos = System.nanoTime();
        awaitEach("work", pod -> pod.hasWorkedSince(nowNanos));
        if (mode() == PodMode.STATEFUL) {
            awaitEach("replies of entities", pod -> pod.callsSince(Kind.SERVED, nowNanos) > 0);
        }
    }

    /** Waits until every pod has started its verticle, which is all that a readiness probe sees. */
    void awaitReadiness() {
        awaitEach("entries", pod -> pod.history().all(Kind.STORED).findAny().isPresent());
    }

    /** @throws AssertionError if a pod of the StatefulSet votes that is not among the first three */
    void checkVoters() throws IOException {
        List<String> voters = template.votersOf(network, pods().get(0));
        if (!IntStream.range(0, 3).mapToObj(PodTemplate::name).toList().containsAll(voters)) {
            throw new AssertionError("voters: " + voters + " (expected: only the first three pods)");
        }
    }

    /** Waits until every pod has stored its entries in the shared map, and has then counted all entries. */
    void awaitMap() {
        awaitReadiness();
        long nowNanos = System.nanoTime();
        awaitEach("call of the map", pod -> pod.callsSince(Kind.FOUND, nowNanos) > 0);
    }

    /** @throws AssertionError if that takes too long, or if a pod ends by itself */
    void awaitEach(String what, Predicate<Pod> condition) {
        List<Pod> late = late(condition, SERVICE_TIMEOUT);
        if (!late.isEmpty()) {
            throw new AssertionError("no " + what + " in " + late + " within " + SERVICE_TIMEOUT.toSeconds() + " s");
        }
    }

    /** Waits briefly until each pod's Hazelcast lists just the running pods, and returns whether they do. */
    boolean awaitCommonView() {
        Set<String> hosts = pods().stream().map(Pod::host).collect(Collectors.toSet());
        return late(pod -> pod.view().equals(hosts), VIEW_TIMEOUT).isEmpty();
    }

    @Override
    public void close() {
        pods().forEach(Pod::kill);
        cluster.close();
    }

    private List<Pod> late(Predicate<Pod> condition, Duration bound) {
        long deadlineNanos = System.nanoTime() + bound.toNanos();
        List<Pod> late = new ArrayList<>(pods());
        while (!late.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
            Recovery.sleep(POLL_INTERVAL_MILLIS);
            for (Pod pod : pods()) {
                if (!pod.isAlive()) {
                    throw new AssertionError(pod + " has ended by itself");
                }
            }
            late.removeIf(condition);
        }
        return late;
    }
}
