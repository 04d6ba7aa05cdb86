package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests members that start without keys, on simulated time. */
final class TakeKeysTest {
    private static final Duration LATER = Duration.ofSeconds(10);

    private final SimMembers cluster = new SimMembers(7);
    private final SimScheduler scheduler = cluster.scheduler();

    private SimMember join(String name, int minMembers) {
        cluster.startWithoutKeys();
        SimMember member = cluster.start(name, MembershipSettings.of(RingHash.XXH3, 8, minMembers));
        scheduler.runUntil("joined", LATER, () -> member.joined().succeeded());
        return member;
    }

    private void takeKeys(SimMember member) {
        Future<List<String>> shown = member.membership().takeKeys().map(taken -> ringOf(member));
        scheduler.runUntil("taken", LATER, shown::succeeded);
        assertThat(shown.result()).contains(member.name());
    }

    private static List<String> ringOf(SimMember member) {
        return member.view().ring().members().stream().map(RingMember::name).toList();
    }

    @Test
    void takeKeys_calledTwice_changesTheRingOfAllOnce() {
        SimMember a = join("a", 1);
        SimMember b = join("b", 1);
        assertThat(ringOf(b)).isEmpty();

        takeKeys(b);
        long version = b.view().version();
        takeKeys(b);
        scheduler.runFor(LATER);

        assertThat(ringOf(a)).containsExactly("b");
        assertThat(a.view().version()).isEqualTo(version);
    }

    @Test
    void takeKeys_withTooFewMembers_waitsForThem() {
        Future<Void> taken = join("a", 2).membership().takeKeys();
        scheduler.runFor(LATER);
        assertThat(taken.isComplete()).isFalse();

        var _ = join("b", 2);

        scheduler.runUntil("taken", LATER, taken::succeeded);
    }

    @Test
    void takeKeys_thatWaitsOrComesAfterTheLeave_fails() {
        Membership membership = join("a", 2).membership();
        Future<Void> waiting = membership.takeKeys();

        var _ = membership.leave();

        assertThat(waiting.cause()).hasMessage("a takes no keys, because it is leaving");
        assertThat(membership.takeKeys().cause()).hasMessage("a takes no keys, because it is leaving");
    }

    @Test
    void keys_ofAMemberThatWasRemovedWhilePaused_returnWithIt() {
        SimMember a = join("a", 1);
        SimMember b = join("b", 1);
        takeKeys(b);

        cluster.pause(b);
        scheduler.runUntil("removed", LATER.multipliedBy(3), () -> ringOf(a).isEmpty());
        cluster.resume(b);

        scheduler.runUntil("back", LATER.multipliedBy(3), () -> ringOf(a).equals(List.of("b")));
    }

    @Test
    void at_afterAllHaveTakenKeys_returnsEachRingAsItWasShown() {
        SimMember a = join("a", 3);
        Map<Long, HashRing> shown = new HashMap<>();
        a.membership().onChange(view -> shown.put(view.version(), view.ring()));
        var _ = a.membership().takeKeys();
        SimMember b = join("b", 3);
        SimMember c = join("c", 3);
        scheduler.runFor(LATER);
        takeKeys(b);
        takeKeys(c);
        scheduler.runFor(LATER);

        assertThat(shown.values()).extracting(ring -> ring.members().size()).contains(0, 1, 3);
        shown.forEach((version, ring) -> assertThat(a.membership().at(version)).contains(ring));
    }
}
