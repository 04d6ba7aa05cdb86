package dev.carabiner;

import dev.carabiner.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** Three members, one of which is a process of its own, so that a test can suspend and kill it. */
public final class ThreeWithVictim implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final ChildProcess victim;
    private final ThreeMembers others;

    private ThreeWithVictim(ChildProcess victim, ThreeMembers others) {
        this.victim = victim;
        this.others = others;
    }

    /**
     * Starts the members.
     *
     * @param folder for the files of the victim
     * @param origins the setting {@code http.origins} of all members
     */
    public static ThreeWithVictim start(Path folder, String origins) throws Exception {
        String name = "test-" + UUID.randomUUID();
        int port = TestCluster.freePorts(1).element();
        Map<String, String> environment = Map.of(
                "CARABINER_CLUSTER_NAME", name,
                "CARABINER_CLUSTER_MESH_PORT", Integer.toString(port),
                "CARABINER_HTTP_ORIGINS", origins);
        ChildProcess victim =
                ChildProcess.start(folder, environment, "node", "--raft", "3", "--port", "0", "--cluster-port", "0");
        try {
            // The other members look only for this one, so it must start first.
            victim.awaitStart("waiting for 3 members, 1 here", START_TIMEOUT);
            Map<String, String> settings =
                    Map.of("cluster.name", name, "cluster.join", "127.0.0.1:" + port, "http.origins", origins);
            ThreeMembers others = ThreeMembers.start(2, 3, settings);
            victim.awaitStart(START_TIMEOUT);
            return new ThreeWithVictim(victim, others);
        } catch (Exception | Error failure) {
            victim.close();
            throw failure;
        }
    }

    public ChildProcess victim() {
        return victim;
    }

    /** The address at which the victim serves HTTP. */
    public String victimUrl() {
        return victim.readyField("http");
    }

    /** The addresses of all members. */
    public List<String> urls() {
        List<String> urls = new ArrayList<>(others.urls());
        urls.add(victimUrl());
        return urls;
    }

    @Override
    public void close() throws TimeoutException {
        try (victim) {
            others.close();
        }
    }
}
