package dev.carabiner.campaigns.live;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Follows whom the members call their leader, and whom they call slow. Owned by one thread. */
final class SlowStatus {
    private static final Pattern SLOW_METRIC =
            Pattern.compile("(?m)^carabiner_raft_voter_slow\\{.*voter=\"([^\"]+)\".*} 1(\\.0)?$");

    private final List<LiveMember> members;
    private final MemberGateway gateway;
    private final Map<LiveMember, String> leaders = new HashMap<>();
    private final Map<LiveMember, Integer> changes = new HashMap<>();
    private final Set<String> everSlow = new TreeSet<>();

    SlowStatus(List<LiveMember> members, MemberGateway gateway) {
        this.members = members;
        this.gateway = gateway;
    }

    /** Waits until each member reports a whole group. */
    void awaitWhole() {
        TestCluster.awaitUntil(
                "a whole cluster",
                Recovery.WHOLE_BOUND,
                () -> members.stream()
                        .map(member -> raftOf(member).orElseGet(JsonObject::new).getString("state", ""))
                        .allMatch(state -> state.startsWith("whole")));
    }

    /** Waits until no member is called slow and all name the same leader, and returns that one. */
    LiveMember awaitCalm() {
        TestCluster.awaitUntil("one leader, and no slow member", () -> callSlow(List.of()) && leader().isPresent());
        everSlow.clear();
        return leader().orElseThrow();
    }

    /** Asks all members. Returns whether each calls just these slow, in its status and its metrics. */
    boolean callSlow(List<LiveMember> expected) {
        Optional<List<String>> names =
                Optional.of(expected.stream().map(LiveMember::name).sorted().toList());
        boolean all = true;
        for (LiveMember member : members) {
            Optional<JsonObject> raft = raftOf(member);
            raft.map(known -> known.getString("leader")).ifPresent(leader -> noteLeader(member, leader));
            for (Optional<List<String>> slow : List.of(raft.map(SlowStatus::slowIn), slowInMetrics(member))) {
                slow.ifPresent(everSlow::addAll);
                all &= slow.equals(names);
            }
        }
        return all;
    }

    /** The most changes of the leader that one member has shown. */
    int leaderChanges() {
        return changes.values().stream().max(Integer::compare).orElse(0);
    }

    /** The members that any member has called slow since {@link #awaitCalm}. */
    Set<String> everSlow() {
        return everSlow;
    }

    private Optional<LiveMember> leader() {
        return members.stream()
                .filter(leader -> members.stream().map(leaders::get).allMatch(leader.name()::equals))
                .findAny();
    }

    private Optional<JsonObject> raftOf(LiveMember member) {
        return Optional.ofNullable(
                gateway.get(member.address(), "/v1/cluster").body().getJsonObject("raft"));
    }

    private void noteLeader(LiveMember member, String leader) {
        String before = leaders.put(member, leader);
        if (before != null && !before.equals(leader)) {
            changes.merge(member, 1, Integer::sum);
        }
    }

    private static List<String> slowIn(JsonObject raft) {
        return raft.getJsonArray("slow", new JsonArray()).stream()
                .map(Object::toString)
                .sorted()
                .toList();
    }

    private Optional<List<String>> slowInMetrics(LiveMember member) {
        return gateway.metrics(member.address())
                .map(text -> SLOW_METRIC
                        .matcher(text)
                        .results()
                        .map(line -> line.group(1))
                        .sorted()
                        .toList());
    }
}
