package dev.carabiner.internal.lock.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.Interest;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests watchers at {@code m2} and {@code m3} of a lock that {@code m1} owns. */
final class WatchesTest {
    private static final Topic LOCK = new Topic.Lock(LockTestCluster.LOCK);
    private static final Topic ALL = new Topic.Locks("");

    private final LockTestCluster cluster = LockTestCluster.served("m2", "m3");
    private final List<String> heard = new ArrayList<>();
    private final Watches.Watcher watcher = (event, data) ->
            heard.add(data.getString("cause") + " " + data.getString("leaseId") + " " + data.getString("state"));

    private Watches watches(String member) {
        return cluster.member(member).watches();
    }

    private List<MemberMessage.Watching> told() {
        List<MemberMessage.Watching> told = new ArrayList<>();
        for (MemberMessage message : cluster.sent) {
            if (message instanceof MemberMessage.Watching watching) {
                told.add(watching);
            }
        }
        return told;
    }

    private List<MemberMessage> changes() {
        return cluster.sent.stream()
                .filter(message -> message instanceof MemberMessage.Changed)
                .toList();
    }

    @Test
    void change_withoutAWatcher_isNotTold() {
        cluster.hold("m2", "a");
        cluster.now(cluster.release("m2", "a"));
        cluster.time.passMillis(10_000);
        assertThat(told()).isEmpty();
        assertThat(changes()).isEmpty();
    }

    @Test
    void lock_watchedAtAnotherMember_isHeardInOrder() {
        watches("m2").start(watcher, LOCK);
        cluster.hold("m1", "a");
        Future<Grant> waiting = cluster.acquire("m3", "b", 30_000);
        cluster.time.passMillis(50);
        cluster.now(cluster.renew("m1", "a"));
        cluster.now(cluster.release("m1", "a"));
        assertThat(waiting.succeeded()).isTrue();
        cluster.now(
                cluster.call("m3", from -> new LockCommand.Break(from, LockTestCluster.LOCK, cluster.tokens(), "")));
        cluster.hold("m1", "c");
        cluster.time.passMillis(10_000);
        assertThat(heard)
                .containsExactly(
                        "granted a held",
                        "renewed a held",
                        "released a free",
                        "granted b held",
                        "broken b free",
                        "granted c held",
                        "expired c free");
    }

    @Test
    void change_thatTheRegisterDoesNotHoldYet_isNotTold() {
        watches("m2").start(watcher, LOCK);
        cluster.time.passMillis(10);
        cluster.register.write(Mishap.SILENT).reading(Mishap.SILENT, Mishap.FAILS_AFTER);
        cluster.acquire("m1", "a", 30_000);
        cluster.time.passMillis(1_500);
        assertThat(heard).isEmpty();
        cluster.time.passMillis(1_000);
        // The coordinator has repeated the request meanwhile, and a repeat counts as a renewal.
        assertThat(heard).containsExactly("granted a held", "renewed a held");
    }

    @Test
    void start_isToldToAllMembersAtOnce_andAgainEveryTwoSeconds() {
        watches("m2").start(watcher, LOCK);
        assertThat(told()).hasSize(3).allSatisfy(message -> {
            assertThat(message.coordinator()).isEqualTo("m2");
            assertThat(message.interest()).isEqualTo(Interest.of(List.of(LockTestCluster.LOCK), List.of()));
        });
        cluster.time.passMillis(1_999);
        assertThat(told()).hasSize(3);
        cluster.time.passMillis(4_001);
        assertThat(told()).hasSize(12);
    }

    @Test
    void start_ofWhatIsWatchedHereAlready_saysNothingNew() {
        watches("m2").start(watcher, ALL);
        watches("m2").start((event, data) -> {}, ALL);
        watches("m2").start(watcher, LOCK);
        assertThat(told()).hasSize(3);
        cluster.hold("m1", "a");
        assertThat(heard).containsExactly("granted a held");
        assertThat(changes()).hasSize(1);
    }

    @Test
    void stop_ofTheLastWatch_isToldOnceAndThenTheMemberIsSilent() {
        watches("m2").start(watcher, LOCK);
        watches("m2").stop(watcher, LOCK);
        watches("m2").stop(watcher, LOCK);
        cluster.time.passMillis(2_100);
        int said = told().size();
        assertThat(told().get(said - 1).interest()).isEqualTo(Interest.NONE);
        cluster.time.passMillis(20_000);
        assertThat(told()).hasSize(said);
        cluster.hold("m1", "a");
        assertThat(changes()).isEmpty();
        assertThat(heard).isEmpty();
        assertThat(watches("m2").topics()).isZero();
    }

    @Test
    void interest_notHeardForSixSeconds_isForgotten() {
        watches("m2").start(watcher, LOCK);
        cluster.time.passMillis(10);
        cluster.lose((to, message) -> message instanceof MemberMessage.Watching);
        cluster.time.passMillis(5_900);
        cluster.hold("m1", "a");
        assertThat(heard).containsExactly("granted a held");
        cluster.time.passMillis(100);
        cluster.now(cluster.release("m1", "a"));
        assertThat(heard).hasSize(1);
        cluster.loseNothing();
        cluster.time.passMillis(2_000);
        cluster.hold("m1", "b");
        assertThat(heard).hasSize(2);
    }

    @Test
    void interest_ofAMemberThatIsGone_isForgottenAtOnce() {
        watches("m2").start(watcher, LOCK);
        cluster.time.passMillis(10);
        cluster.kill("m2");
        cluster.ring(2, List.of("m1"), List.of("m3"));
        cluster.hold("m1", "a");
        assertThat(changes()).isEmpty();
    }

    @Test
    void newOwner_hearsOfItAtOnce() {
        watches("m2").start(watcher, LOCK);
        cluster.time.passMillis(10);
        cluster.ring(2, List.of("m3"), List.of("m1", "m2"));
        cluster.time.passMillis(1_000);
        assertThat(cluster.member("m3").serving()).isEqualTo(1);
        cluster.hold("m1", "a");
        assertThat(heard).containsExactly("granted a held");
    }

    @Test
    void start_ofMoreThan256_isAFewPrefixes_andSparesOtherLocks() {
        for (int i = 0; i < 300; i++) {
            watches("m2").start(watcher, new Topic.Lock(new LockName("other" + i)));
        }
        List<MemberMessage.Watching> told = told();
        assertThat(told.get(told.size() - 1).interest().includes(new LockName("other299")))
                .isTrue();
        assertThat(told).hasSizeLessThan(265 * 3);
        cluster.hold("m1", "a");
        assertThat(changes()).isEmpty();
        // The interest names single locks again once there are fewer of them.
        for (int i = 0; i < 100; i++) {
            watches("m2").stop(watcher, new Topic.Lock(new LockName("other" + i)));
        }
        cluster.time.passMillis(2_000);
        told = told();
        assertThat(told.get(told.size() - 1).interest().names()).hasSize(200);
    }

    @Test
    void renewal_ofAPlaceInAGroup_reachesOnlyWatchersOfAPrefix() {
        LockName group = new LockName("carabiner.partitions/work/group");
        LockChange renewal = new LockChange(
                new LeaseKey(group, new LeaseId("a")), "", "me", new FencingToken(1), LockChange.Cause.RENEWED, true);
        watches("m2").start(watcher, new Topic.Lock(group));

        watches("m2").changed(renewal);
        assertThat(heard).isEmpty();
        watches("m2").start(watcher, ALL);
        watches("m2").changed(renewal);

        assertThat(heard).containsExactly("renewed a held");
    }

    @Test
    void watcher_thatFails_harmsNoOther() {
        watches("m2")
                .start(
                        (event, data) -> {
                            throw new IllegalStateException("of this test");
                        },
                        LOCK);
        watches("m2").start(watcher, ALL);
        cluster.hold("m1", "a");
        assertThat(heard).containsExactly("granted a held");
    }

    @Test
    void ringChanged_tellsMembersAndRing() {
        List<JsonObject> members = new ArrayList<>();
        List<JsonObject> ring = new ArrayList<>();
        watches("m2").start((event, data) -> members.add(data.put("event", event)), new Topic.Members());
        watches("m2").start((event, data) -> ring.add(data.put("event", event)), new Topic.Ring());
        assertThat(told()).isEmpty();
        cluster.ring(2, List.of("m1", "m3"), List.of("m2", "m4"));
        assertThat(members).hasSize(1);
        assertThat(members.get(0).getString("event")).isEqualTo("members.changed");
        assertThat(names(members.get(0).getJsonArray("joined"))).containsExactly("m4");
        assertThat(names(members.get(0).getJsonArray("changed"))).containsExactly("m3");
        assertThat(members.get(0).getJsonArray("left")).isEmpty();
        assertThat(members.get(0).getJsonArray("members")).hasSize(4);
        assertThat(members.get(0).getLong("version")).isEqualTo(2);
        assertThat(ring).hasSize(1);
        JsonObject change = ring.get(0);
        assertThat(change.getString("event")).isEqualTo("ring.changed");
        assertThat(change.getLong("version")).isEqualTo(2);
        assertThat(change.getLong("previous")).isEqualTo(1);
        assertThat(change.getJsonArray("joined")).containsExactly("m3");
        assertThat(change.getJsonArray("left")).isEmpty();
        assertThat(change.getDouble("moved")).isBetween(0.2, 0.8);
        // An old view of the ring causes no event.
        cluster.ring(2, List.of("m1", "m3"), List.of("m2", "m4"));
        assertThat(ring).hasSize(1);
    }

    @Test
    void reach_thatChangesWithinOneVersion_isToldOnceToWatchersOfTheMembers() {
        cluster.reach = new Reach(Set.of("m1", "m2", "m3"), true);
        List<JsonObject> events = new ArrayList<>();
        watches("m2").start((event, data) -> events.add(data), new Topic.Members());
        watches("m2").start(watcher, new Topic.Ring());

        cluster.reach = new Reach(Set.of("m1", "m2", "stranger"), true);
        cluster.time.passMillis(1_000);
        cluster.reach = new Reach(Set.of("m1", "m2"), false);
        cluster.time.passMillis(1_000);

        assertThat(events).extracting(event -> event.getBoolean("quorum")).containsExactly(true, false);
        assertThat(events).extracting(event -> event.getLong("version")).containsOnly(1L);
        assertThat(names(events.get(0).getJsonArray("changed"))).containsExactly("m3");
        assertThat(events.get(1).getJsonArray("changed")).isEmpty();
        assertThat(events.get(1).getJsonArray("members"))
                .extracting(member -> ((JsonObject) member).getBoolean("reachable"))
                .containsExactly(true, true, false);
        assertThat(heard).isEmpty();
    }

    @Test
    void reach_thatAReaderSawBetweenTwoPolls_isToldWithItsEnd() {
        List<Boolean> quorums = new ArrayList<>();
        watches("m2").start((event, data) -> quorums.add(data.getBoolean("quorum")), new Topic.Members());

        cluster.reach = new Reach(Set.of(), true);
        assertThat(watches("m2").members().reach().quorum()).isTrue();
        cluster.reach = Reach.NONE;
        cluster.time.passMillis(1_000);

        assertThat(quorums).containsExactly(true, false);
    }

    private static List<String> names(JsonArray members) {
        return members.stream()
                .map(member -> ((JsonObject) member).getString("name"))
                .toList();
    }

    @Test
    void changes_forACrowdOfWatchers_arePacedInOrder_andRenewalsAreDroppedFirst() {
        int watchers = 1_000;
        List<Long> tokens = new ArrayList<>();
        watches("m2").start((event, data) -> tokens.add(data.getLong("token")), LOCK);
        for (int i = 1; i < watchers; i++) {
            int[] count = {0}; // A lambda that captures nothing would be the same watcher each time.
            watches("m2").start((event, data) -> count[0]++, ALL);
        }

        for (int token = 1; token <= 600; token++) {
            LockChange.Cause cause = token <= 300 ? LockChange.Cause.RENEWED : LockChange.Cause.GRANTED;
            watches("m2")
                    .changed(new LockChange(LockTestCluster.key("a"), "", "", new FencingToken(token), cause, true));
        }

        assertThat(tokens).hasSize(1);
        cluster.time.passMillis(3_000);
        assertThat(tokens)
                .hasSize(1 + Watches.BACKLOG_LIMIT / watchers)
                .isSorted()
                .contains(301L)
                .doesNotContain(100L);
    }
}
