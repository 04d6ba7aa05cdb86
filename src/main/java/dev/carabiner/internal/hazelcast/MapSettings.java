package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.InitialMembershipEvent;
import com.hazelcast.cluster.InitialMembershipListener;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import java.util.List;

/**
 * Warns of members that lack the settings of this one's maps, as {@code carabiner node} does. Each
 * member holds a part of every map, and applies only its own settings to it. So each one publishes
 * which maps it has settings for.
 */
final class MapSettings implements InitialMembershipListener {
    private static final String ATTRIBUTE = "carabiner.maps";
    private static final System.Logger LOG = System.getLogger(MapSettings.class.getName());

    private final List<String> own;

    MapSettings(Config config) {
        this.own = configuredIn(config);
    }

    static void publish(Config config) {
        config.getMemberAttributeConfig().setAttribute(ATTRIBUTE, String.join("\n", configuredIn(config)));
    }

    private static List<String> configuredIn(Config config) {
        return config.getMapConfigs().values().stream()
                .filter(map -> !map.getName().startsWith("__") && !map.equals(new MapConfig(map.getName())))
                .map(MapConfig::getName)
                .sorted()
                .toList();
    }

    @Override
    public void init(InitialMembershipEvent event) {
        event.getMembers().forEach(this::compare);
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        compare(event.getMember());
    }

    @Override
    public void memberRemoved(MembershipEvent event) {}

    private void compare(Member other) {
        String published = other.getAttribute(ATTRIBUTE);
        // Members of 0.4.0, and a Hazelcast that an application has started, publish nothing.
        if (published == null || other.localMember() || !LiteJoin.takesPartitions(other)) {
            return;
        }
        List<String> lacking = own.stream()
                .filter(map -> published.lines().noneMatch(map::equals))
                .toList();
        if (!lacking.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} holds a part of the maps {1} without their settings, such as a time to live or backups"
                            + " (expected: the same Hazelcast configuration on all members; to keep nodes out of"
                            + " this cluster, use remote.members)",
                    SharedSettings.shown(other),
                    lacking);
        }
    }
}
