package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.InitialMembershipEvent;
import com.hazelcast.cluster.InitialMembershipListener;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import java.time.Duration;

/**
 * The silence after which Hazelcast expels a member. The oldest member decides by its own limit,
 * and any member can become the oldest. So each one publishes its limit, and warns of a shorter one.
 */
final class ExpelLimit implements InitialMembershipListener {
    /** The default of {@code carabiner node}. */
    static final Duration OF_A_NODE = Duration.ofSeconds(5);

    private static final String ATTRIBUTE = "carabiner.expelAfter";
    private static final System.Logger LOG = System.getLogger(ExpelLimit.class.getName());

    private final long ownSeconds;

    ExpelLimit(Config own) {
        this.ownSeconds = of(own).toSeconds();
    }

    /** Returns the limit that Hazelcast takes from this configuration, or from its system property. */
    static Duration of(Config config) {
        return Duration.ofSeconds(new HazelcastProperties(config).getSeconds(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS));
    }

    static void publish(Config config) {
        config.getMemberAttributeConfig()
                .setAttribute(ATTRIBUTE, Long.toString(of(config).toSeconds()));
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

    void compare(Member other) {
        String published = other.getAttribute(ATTRIBUTE);
        // A Hazelcast that an application has started publishes nothing.
        if (published != null && published.matches("\\d{1,10}") && Long.parseLong(published) < ownSeconds) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cluster.expelAfter: {0}s on {1} (expected: {2}s, as here); after a pause of that length,"
                            + " shared maps can lose writes, and HA verticles can run twice",
                    published,
                    SharedSettings.shown(other),
                    Long.toString(ownSeconds));
        }
    }
}
