package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings that must be the same on all members. Hazelcast does not compare them. So each
 * member publishes them as attributes, and a newcomer compares them with its own.
 */
final class SharedSettings {
    private static final String PREFIX = "carabiner.";

    /** With {@code remote.members}, this and the prefix stand for {@code cluster.raft}. */
    private static final String REMOTE = "remote:";

    /** The id of the directory of the only voter. No other member has this key, unless it is a rival. */
    static final String ONLY_VOTER = "only-voter";

    /** The values by key, sorted, so that a refusal names the same key each time. */
    private final Map<String, String> values;

    private SharedSettings(Map<String, String> values) {
        this.values = values;
    }

    static SharedSettings of(ParsedOptions options, BusTls bus) {
        return new SharedSettings(new TreeMap<>(Map.of(
                "cluster.raft",
                        options.remote()
                                .map(remote -> REMOTE + remote.prefix())
                                .orElse(Integer.toString(options.cluster().voters())),
                "cluster.tls", bus.label(),
                "locks.shards", Integer.toString(options.locks().shards()),
                "ring.hash", options.ring().hash(),
                "ring.virtualNodes", Integer.toString(options.ring().virtualNodes()))));
    }

    SharedSettings withOnlyVoter(String directoryId) {
        Map<String, String> more = new TreeMap<>(values);
        more.put(ONLY_VOTER, directoryId);
        return new SharedSettings(more);
    }

    Map<String, String> values() {
        return values;
    }

    void writeTo(Config config) {
        values.forEach((key, value) -> config.getMemberAttributeConfig().setAttribute(PREFIX + key, value));
    }

    /** Whether this member publishes such settings; other participants of the cluster do not. */
    static boolean isCarriedBy(Member member) {
        return member.getAttribute(PREFIX + "cluster.raft") != null;
    }

    /**
     * Compares these settings with those of other members.
     *
     * @return the first difference, with its key and both values; empty if there is none
     */
    Optional<String> refusal(List<Member> members) {
        return members.stream()
                .map(member -> difference(member, key -> member.getAttribute(PREFIX + key)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** @param published returns the value that the member has for a key */
    Optional<String> difference(Member member, Function<String, @Nullable String> published) {
        for (Map.Entry<String, String> setting : values.entrySet()) {
            String theirs = published.apply(setting.getKey());
            if (theirs == null || theirs.equals(setting.getValue())) {
                continue;
            }
            return Optional.of(
                    setting.getKey().equals(ONLY_VOTER)
                            ? secondVoter(shown(member))
                            : setting.getKey() + ": " + setting.getValue() + " (expected: " + theirs + ", as on "
                                    + shown(member) + "; it must be the same on all members)"
                                    + causeOf(setting, theirs));
        }
        return Optional.empty();
    }

    static String secondVoter(String first) {
        return "data.dir: " + first + " is the only voter, with another directory (expected: cluster.vote: false and"
                + " no data.dir on one of the two, or three voters and cluster.raft: 3 on all)" + UpgradeStep.AUTO;
    }

    /** Nobody has to set {@code cluster.raft} for these values to meet. */
    private static String causeOf(Map.Entry<String, String> own, String theirs) {
        if (own.getValue().startsWith(REMOTE) || theirs.startsWith(REMOTE)) {
            return ". remote:PREFIX means that remote.members is set, with this remote.prefix. Stop all processes of the"
                    + " application to change either, and give it another cluster.name than the nodes have";
        }
        if (!own.getKey().equals("cluster.raft")) {
            return "";
        }
        return theirs.equals("auto")
                ? ". That member may grant locks without a majority: stop it first" + UpgradeStep.MEMORY
                : ". Unless it is set, it is 3 with three or more entries in cluster.join, and else 1";
    }

    static String shown(Member member) {
        return "the member at " + member.getAddress().getHost() + ":"
                + member.getAddress().getPort();
    }
}
