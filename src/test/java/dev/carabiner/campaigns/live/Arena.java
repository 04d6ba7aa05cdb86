package dev.carabiner.campaigns.live;

import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives faults what they need: the members, their roles, and random choices. Owned by the thread of
 * the test.
 */
final class Arena {
    private final LiveCluster cluster;
    private final MemberGateway gateway;
    private final Recovery recovery;
    private final Map<Integer, LockName> shards;
    private final Random random;
    private Map<Integer, LiveMember> owners = Map.of();
    private RaftView raft = RaftView.UNKNOWN;

    /** @param shards a lock of each shard */
    Arena(LiveCluster cluster, MemberGateway gateway, Recovery recovery, Map<Integer, LockName> shards, Random random) {
        this.cluster = cluster;
        this.gateway = gateway;
        this.recovery = recovery;
        this.shards = shards;
        this.random = random;
    }

    /**
     * Asks who owns each shard and who keeps the registers. This takes time, so it is done before
     * a blow.
     */
    void look() {
        owners = askOwners();
        raft = RaftView.latest(members().stream()
                .map(member ->
                        gateway.get(member.address(), "/v1/cluster").body().getJsonObject("raft", new JsonObject()))
                .toList());
    }

    Network network() {
        return cluster.network();
    }

    Recovery recovery() {
        return recovery;
    }

    List<LiveMember> members() {
        return cluster.members();
    }

    List<LiveMember> shuffled() {
        List<LiveMember> members = new ArrayList<>(members());
        Collections.shuffle(members, random);
        return members;
    }

    LiveMember any() {
        return members().get(random.nextInt(members().size()));
    }

    LiveMember otherThan(LiveMember member) {
        return shuffled().stream().filter(other -> other != member).findFirst().orElseThrow();
    }

    List<LiveMember> without(Collection<LiveMember> some) {
        return members().stream().filter(member -> !some.contains(member)).toList();
    }

    MemberDirectory directoryOf(LiveMember member) {
        return cluster.directoryOf(member);
    }

    Random random() {
        return random;
    }

    boolean chance() {
        return random.nextBoolean();
    }

    Duration between(int fromSeconds, int toSeconds) {
        return Duration.ofMillis(1_000L * fromSeconds + random.nextInt(1_000 * (toSeconds - fromSeconds) + 1));
    }

    /** The owner of a random shard: the more shards a member owns, the likelier it is. */
    LiveMember owner() {
        return owners.getOrDefault(random.nextInt(shards.size()), any());
    }

    /** The member that leads the registers. */
    LiveMember leader() {
        return members().stream()
                .filter(member -> raft.leader().filter(member.name()::equals).isPresent())
                .findFirst()
                .orElseGet(this::any);
    }

    LiveMember voter() {
        return shuffled().stream()
                .filter(member -> raft.voters().contains(member.name()))
                .findFirst()
                .orElseGet(this::any);
    }

    /** Names a member and its part in the Raft group, for people. */
    String withRole(LiveMember member) {
        boolean leads = raft.leader().filter(member.name()::equals).isPresent();
        return member + (leads ? " (leader)" : raft.voters().contains(member.name()) ? " (voter)" : " (no voter)");
    }

    private Map<Integer, LiveMember> askOwners() {
        Map<Integer, LiveMember> found = new HashMap<>();
        for (Map.Entry<Integer, LockName> shard : shards.entrySet()) {
            Optional<String> owner = Optional.empty();
            for (LiveMember asked : members()) {
                owner = owner.isPresent() ? owner : gateway.ownerOf(asked.address(), shard.getValue());
            }
            for (LiveMember member : members()) {
                if (owner.isPresent() && owner.get().equals(member.name())) {
                    found.put(shard.getKey(), member);
                }
            }
        }
        return found;
    }

    /** The name of each shard's owner at the last {@link #look}. */
    Map<Integer, String> ownerNames() {
        return owners.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().name()));
    }

    /** Whether the registers can be written with only these members left. */
    boolean isMajority(Collection<LiveMember> left) {
        return raft.isMajority(names(left));
    }

    /** All members whose side of a partition has no majority of the Raft members. */
    Set<LiveMember> minority(Collection<LiveMember> oneSide, Collection<LiveMember> otherSide) {
        Set<LiveMember> minority = new HashSet<>();
        if (!raft.isMajority(names(oneSide))) {
            minority.addAll(oneSide);
        }
        if (!raft.isMajority(names(otherSide))) {
            minority.addAll(otherSide);
        }
        return minority;
    }

    private static Set<String> names(Collection<LiveMember> members) {
        return members.stream().map(LiveMember::name).collect(Collectors.toSet());
    }
}
