package dev.carabiner.cluster;

import dev.carabiner.config.CarabinerOptions;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The settings of the members of one cluster: a name of its own, and free ports of loopback. */
public final class ClusterSettings {
    private final Map<String, String> common;
    private final Deque<Integer> seedPorts;

    /**
     * Draws the name and the join list, unless the given settings have them.
     *
     * @param seeds how many of the first members the join list names
     */
    public ClusterSettings(int seeds, Map<String, String> given) {
        this.seedPorts = TestCluster.freePorts(seeds);
        this.common = new HashMap<>(given);
        common.putIfAbsent("cluster.name", "test-" + UUID.randomUUID());
        common.putIfAbsent(
                "cluster.join",
                seedPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }

    /** Returns the settings of every member, without its own ports. */
    public Map<String, String> common() {
        return Map.copyOf(common);
    }

    /** Returns the mesh port of one more member. */
    public int nextPort() {
        return (seedPorts.isEmpty() ? TestCluster.freePorts(1) : seedPorts).remove();
    }

    /** Returns the options of one more member. */
    public CarabinerOptions nextMember(Map<String, String> overriding) {
        Map<String, String> all = new HashMap<>(common);
        all.putIfAbsent(
                "cluster.port", Integer.toString(TestCluster.freePorts(1).remove()));
        all.putIfAbsent("cluster.meshPort", Integer.toString(nextPort()));
        all.putAll(overriding);
        return CarabinerOptions.defaults().with(all);
    }
}
