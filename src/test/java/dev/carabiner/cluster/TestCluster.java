package dev.carabiner.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs members of one cluster in this JVM, on loopback and free ports, under a unique cluster name.
 * Members start in parallel and are closed one at a time, which {@code VertxExtension} cannot do.
 */
public final class TestCluster implements AutoCloseable {
    /** The time limit of every wait in this class. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Above the default ports of services, and below the range from which systems assign ports. */
    private static final int FIRST_PORT = 12_000;

    private static final int LAST_PORT = 32_000;
    /** Test processes of one build that run at the same time have different remainders. */
    private static final int PORT_STEP = 8;

    /** Test processes of other builds begin elsewhere. */
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(PORT_STEP * ThreadLocalRandom.current().nextInt(1 << 27)
                    + Integer.parseInt(System.getProperty("carabiner.fork", "1")) % PORT_STEP);

    private final ClusterSettings settings;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();

    /** One member, running or killed. */
    public record Node(Vertx vertx, CarabinerClusterManager manager) {
        /** The id of this life of the member. */
        public String id() {
            return member().memberId();
        }

        public ClusterMember member() {
            return ClusterMember.of(manager);
        }
    }

    private TestCluster(int size, Map<String, String> settings) {
        this.settings = new ClusterSettings(Math.max(1, size), settings);
    }

    /**
     * Starts a cluster.
     *
     * @param settings of every member, key to text, such as {@code cluster.raft} to {@code 3}
     * @return the cluster, when all members have joined and their registers answer
     */
    public static TestCluster start(int size, Map<String, String> settings) {
        TestCluster cluster = startForming(size, settings);
        try {
            for (Node node : cluster.nodes) {
                await(node.member().registersReady());
            }
            return cluster;
        } catch (RuntimeException | AssertionError failed) {
            cluster.close();
            throw failed;
        }
    }

    /**
     * Starts a cluster like {@link #start}, but does not wait for registers, for which there may be
     * too few members.
     */
    public static TestCluster startForming(int size, Map<String, String> settings) {
        TestCluster cluster = new TestCluster(size, settings);
        try {
            List<Future<Node>> starting = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                starting.add(cluster.begin(Map.of()));
            }
            for (Future<Node> node : starting) {
                cluster.nodes.add(await(StartTimeout.bound(node, TIMEOUT)));
            }
            return cluster;
        } catch (RuntimeException | AssertionError failed) {
            cluster.close();
            throw failed;
        }
    }

    /**
     * Starts one more member, with these settings over the common ones, and waits until its
     * registers answer.
     */
    @CanIgnoreReturnValue
    public Node join(Map<String, String> overriding) {
        Node node = await(begin(overriding));
        nodes.add(node);
        await(node.member().registersReady());
        return node;
    }

    /** Starts one more member without waiting for registers, for clusters without a majority. */
    public Future<Node> joinWithoutRegisters(Map<String, String> overriding) {
        return begin(overriding).onSuccess(nodes::add);
    }

    /** Options of one more member of this cluster, on a port of its own. */
    public ParsedOptions options(Map<String, String> overriding) {
        if (settings.hasOneVoter()) {
            return settings.nextMember(overriding);
        }
        Map<String, String> all = new HashMap<>(overriding);
        // The first members may all have gone.
        all.putIfAbsent(
                "cluster.join",
                Stream.concat(
                                Stream.of(settings.common().get("cluster.join")),
                                nodes.stream().map(node -> node.member().clusterAddress()))
                        .distinct()
                        .collect(Collectors.joining(",")));
        return settings.nextMember(all);
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    public Node node(int index) {
        return nodes.get(index);
    }

    /** Takes a member that has ended from the list. */
    public void forget(Node node) {
        nodes.remove(node);
    }

    /** Ends a member like a crash: its sockets close without notice. */
    public void kill(Node node) {
        node.manager().getHazelcastInstance().getLifecycleService().terminate();
    }

    /**
     * Closes all members one at a time, so that each can hand over its state, and goes on if
     * one fails.
     */
    @Override
    public void close() {
        AssertionError failure = new AssertionError("members that did not close");
        for (Node node : nodes) {
            try {
                await(node.vertx().close());
            } catch (RuntimeException | AssertionError stuck) {
                failure.addSuppressed(stuck);
            }
        }
        nodes.clear();
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }

    /** Waits for the result, within {@link #TIMEOUT}; not for Vert.x threads. */
    public static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new IllegalStateException(failed.getCause());
        } catch (TimeoutException late) {
            throw new AssertionError("nothing within " + TIMEOUT, late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", interrupted);
        }
    }

    /** Waits until the condition holds, within {@link #TIMEOUT}; not for Vert.x threads. */
    public static void awaitUntil(String condition, BooleanSupplier holds) {
        awaitUntil(condition, TIMEOUT, holds);
    }

    /** Waits until the condition holds, within {@code bound}; not for Vert.x threads. */
    public static void awaitUntil(String condition, Duration bound, BooleanSupplier holds) {
        long start = System.nanoTime();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - start > bound.toNanos()) {
                throw new AssertionError("not within " + bound + ": " + condition);
            }
            try {
                Thread.sleep(20);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted", interrupted);
            }
        }
    }

    /**
     * Waits until a member reports this state of the Raft members, within {@link #TIMEOUT}, and
     * returns its report.
     */
    public static RaftStatus awaitRaft(Node node, RaftStatus.State state) {
        Deque<RaftStatus> said = new ArrayDeque<>();
        awaitUntil(node.member().clusterAddress() + " to say " + state.label(), () -> {
            said.add(node.member().raftStatus());
            return said.getLast().state() == state;
        });
        return said.getLast();
    }

    private Future<Node> begin(Map<String, String> overriding) {
        CarabinerClusterManager manager = new CarabinerClusterManager(options(overriding));
        VertxOptions vertxOptions = new VertxOptions()
                .setEventLoopPoolSize(2)
                .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
        return Vertx.builder()
                .with(vertxOptions)
                .withClusterManager(manager)
                .buildClustered()
                .map(vertx -> new Node(vertx, manager));
    }

    /**
     * Distinct ports of loopback that were free a moment ago. They stay free until they are used:
     * the system does not assign them to processes that ask for any port, and this method returns
     * none twice.
     */
    public static Deque<Integer> freePorts(int count) {
        Deque<Integer> ports = new ArrayDeque<>();
        for (int tries = 0; ports.size() < count; tries++) {
            if (tries == (LAST_PORT - FIRST_PORT) / PORT_STEP) {
                throw new IllegalStateException("no " + count + " free ports from " + FIRST_PORT + " to " + LAST_PORT);
            }
            int port = FIRST_PORT + Math.floorMod(NEXT_PORT.getAndAdd(PORT_STEP), LAST_PORT - FIRST_PORT);
            if (isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
