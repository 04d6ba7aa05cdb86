package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the settings of a newcomer with those of the members that joined before it. If they
 * differ, the newcomer leaves again. Of two that differ exactly one leaves, for Hazelcast orders
 * all members. {@link MapSettings} has a rule of its own.
 */
final class MemberAdmission {
    /** The attribute with the id of the member. Other participants of the cluster have none. */
    static final String ID_ATTRIBUTE = "carabiner.member";

    private final Cluster cluster;
    private final SharedSettings settings;
    private final MapSettings maps;

    MemberAdmission(HazelcastInstance hazelcast, SharedSettings settings) {
        this.cluster = hazelcast.getCluster();
        this.settings = settings;
        this.maps = new MapSettings(hazelcast);
    }

    /**
     * Makes the member that starts with this configuration tell the others what they have to know.
     *
     * @param memberId of this incarnation of the member
     */
    static void prepare(Config config, SharedSettings settings, String memberId) {
        config.getMemberAttributeConfig().setAttribute(ID_ATTRIBUTE, memberId);
        settings.writeTo(config);
        ExpelLimit.publish(config);
    }

    /** Returns why this member must leave; empty if it may stay. */
    Optional<String> refusal() {
        List<Member> elders = new ArrayList<>();
        for (Member member : cluster.getMembers()) {
            if (member.localMember()) {
                break;
            }
            if (SharedSettings.isCarriedBy(member)) {
                elders.add(member);
            }
        }
        return settings.refusal(elders).or(this::refusalOfMaps);
    }

    boolean hasMapSettings() {
        return maps.hasAny();
    }

    /** Returns why this member must leave although it was admitted: a node has joined its maps. */
    Optional<String> displacement() {
        return maps.hasAny() ? refusalOfMaps() : Optional.empty();
    }

    /** Ignores members that differ in other settings, because those are about to leave. */
    private Optional<String> refusalOfMaps() {
        return maps.refusal(cluster.getMembers().stream()
                .filter(member -> settings.refusal(List.of(member)).isEmpty())
                .toList());
    }
}
