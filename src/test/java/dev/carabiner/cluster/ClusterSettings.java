package dev.carabiner.cluster;

import dev.carabiner.internal.settings.ParsedOptions;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The settings of the members of one cluster: a name of its own, free ports of loopback, and data directories. */
public final class ClusterSettings {
    private final Map<String, String> common;
    private final Deque<Integer> seedPorts;

    /**
     * Draws the name and the join list, unless the given settings have them. With fewer than three
     * seeds, the first member is the only voter, unless {@code cluster.raft} says otherwise.
     *
     * @param seeds how many of the first members the join list names
     */
    public ClusterSettings(int seeds, Map<String, String> given) {
        this.common = new HashMap<>(given);
        if (seeds < 3 && !given.containsKey("remote.members")) {
            common.merge("cluster.raft", "1", (own, one) -> own.equals("auto") ? one : own);
        }
        this.seedPorts = TestCluster.freePorts(hasOneVoter() ? 1 : seeds);
        common.putIfAbsent("cluster.name", "test-" + UUID.randomUUID());
        common.putIfAbsent(
                "cluster.join",
                seedPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }

    /** Returns the settings of every member, without its own ports. */
    public Map<String, String> common() {
        return Map.copyOf(common);
    }

    public boolean hasOneVoter() {
        return "1".equals(common.get("cluster.raft"));
    }

    /** Returns the mesh port of one more member. */
    public int nextPort() {
        return (seedPorts.isEmpty() ? TestCluster.freePorts(1) : seedPorts).remove();
    }

    /** Returns the options of one more member. It has a new directory, unless another member is the only voter. */
    public ParsedOptions nextMember(Map<String, String> overriding) {
        Map<String, String> all = new HashMap<>(common);
        all.putIfAbsent(
                "cluster.port", Integer.toString(TestCluster.freePorts(1).remove()));
        all.putIfAbsent("cluster.meshPort", Integer.toString(nextPort()));
        all.putAll(overriding);
        boolean isListed = ("127.0.0.1:" + all.get("cluster.meshPort")).equals(all.get("cluster.join"));
        if (!all.containsKey("remote.members") && (isListed || !hasOneVoter())) {
            all.computeIfAbsent("data.dir", none -> TestDirectories.create());
        }
        return ParsedOptions.defaults().with(all);
    }
}
