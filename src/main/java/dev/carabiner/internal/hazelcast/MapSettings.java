package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps nodes apart from applications whose maps have settings. Each member holds a part of every
 * map, and applies only its own settings to it. A node can have none, and neither can a member from
 * {@code Carabiner.join}, which counts as a node here.
 *
 * <p>The applications leave, also those that came first, so that nodes can return to their quorum.
 * Only a voter with settings that is older than all nodes makes the nodes leave instead. Applications
 * are not compared with each other, because they differ during an update that adds a setting.
 *
 * <p>A node without a vote that finds such an application joins as a lite member, which holds no
 * entries. An operator needs one to recover a cluster of applications.
 */
final class MapSettings {
    /** The notice on the mesh of a member whose maps have settings. */
    static final String NOTICE = "maps";

    /** The names of the maps that have settings, one on each line. */
    private static final String MAPS = "carabiner.maps";

    /** Marks nodes, and members with settings that may vote. The oldest of them decides which kind stays. */
    private static final String RANK = "carabiner.maps.rank";

    private static final String NODE = "node";
    private static final String VOTER = "voter";

    private final boolean node;
    private final String maps;

    MapSettings(HazelcastInstance hazelcast) {
        Member self = hazelcast.getCluster().getLocalMember();
        this.node = isNode(self);
        // A Hazelcast that the application has started publishes nothing.
        this.maps = Optional.ofNullable(self.getAttribute(MAPS)).orElseGet(() -> configuredIn(hazelcast.getConfig()));
    }

    /** @param foundSettings whether a connected member has sent {@link #NOTICE} */
    static void publish(Config config, ParsedOptions options, boolean node, boolean foundSettings) {
        String maps = configuredIn(config);
        config.getMemberAttributeConfig().setAttribute(MAPS, maps);
        if (node && foundSettings && !options.cluster().vote()) {
            config.setLiteMember(true);
        } else if (node || (!maps.isEmpty() && options.cluster().vote())) {
            config.getMemberAttributeConfig().setAttribute(RANK, node ? NODE : VOTER);
        }
    }

    /** Whether a member that joins later can make this one leave. */
    boolean hasAny() {
        return !maps.isEmpty();
    }

    /**
     * Returns why this member must leave; empty if it may stay.
     *
     * @param members oldest first
     */
    Optional<String> refusal(List<Member> members) {
        return members.stream()
                .filter(member -> member.getAttribute(RANK) != null)
                .findFirst()
                .filter(first -> isNode(first) ? hasAny() : node)
                .map(first -> node
                        ? refusal(first.getAttribute(MAPS), SharedSettings.shown(first), "this member")
                        : refusal(maps, "this member", SharedSettings.shown(first)));
    }

    private static String refusal(String maps, String application, String node) {
        return "maps with settings: " + maps.lines().toList() + " on " + application + " (expected: none, because "
                + node + " is a node or comes from Carabiner.join, and would hold entries without their time to live,"
                + " eviction or backups). Remove the settings, or give the application remote.members and a"
                + " cluster.name of its own" + UpgradeStep.MAPS;
    }

    private static boolean isNode(Member member) {
        return NODE.equals(member.getAttribute(RANK));
    }

    private static String configuredIn(Config config) {
        return config.getMapConfigs().values().stream()
                .filter(map -> !map.getName().startsWith("__") && !map.equals(new MapConfig(map.getName())))
                .map(MapConfig::getName)
                .sorted()
                .collect(Collectors.joining("\n"));
    }
}
