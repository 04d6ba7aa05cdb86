package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.ports.RingView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the decisions of the member {@code a}. */
final class LockPlacementTest {
    private static final long DELAY = LockPlacement.DELAY.toNanos();
    private static final Member A = member("a", MemberState.ACTIVE, 1, 3, true);
    private static final Member B = member("b", MemberState.ACTIVE, 1, 2, true);

    private static final Optional<String> AT_B = Optional.of("b");

    private long registerBytes;
    private final LockPlacement placement = new LockPlacement("a", false, () -> registerBytes);

    private static Member member(String id, MemberState state, double weight, long incarnation, boolean votes) {
        return new Member(
                id, id, state, Optional.empty(), weight, "h:1", Optional.empty(), 0, incarnation, 4, "", votes, true);
    }

    private Optional<String> owner(@Nullable String before, Member... members) {
        return placement.owner(Optional.ofNullable(before), List.of(members));
    }

    @Test
    void leader_takesShardsThatNoActiveMemberHasAtOnce() {
        placement.update(new Lead(true), AT_B, 0);

        assertThat(owner(null, A, B)).contains("a");
        assertThat(owner("dead", A, B)).contains("a");
    }

    @Test
    void leader_takesTheShardsOfAnActiveMemberOnlyAfterLeadingWithoutAPause() {
        placement.update(new Lead(true), AT_B, 0);
        placement.update(new Lead(false), AT_B, 1);
        placement.update(new Lead(true), AT_B, 2);
        placement.update(new Lead(true), AT_B, DELAY + 1);
        assertThat(owner("b", A, B)).contains("b");

        placement.update(new Lead(true), AT_B, DELAY + 2);
        assertThat(owner("b", A, B)).contains("a");
    }

    @Test
    void follower_changesNothingThatCanStay() {
        placement.update(new Lead(false), AT_B, 0);

        assertThat(owner(null, A, B)).isEmpty();
        assertThat(owner("a", A, B)).contains("a");
    }

    @Test
    void owner_thatLeaves_namesTheOldestMemberThatMayVote() {
        placement.update(new Lead(true), AT_B, 0);
        Member leaving = member("a", MemberState.LEAVING, 1, 0, true);
        Member watcher = member("w", MemberState.ACTIVE, 1, 1, false);
        Member young = member("y", MemberState.ACTIVE, 1, 9, true);

        assertThat(owner("a", leaving, watcher, young, B)).contains("b");
        assertThat(owner("a", leaving)).isEmpty();
    }

    @Test
    void weightsThatDiffer_leaveTheShardsToTheRing() {
        placement.update(new Lead(true), AT_B, 0);

        assertThat(owner("a", A, member("b", MemberState.ACTIVE, 2, 2, true))).isEmpty();
    }

    @Test
    void spread_countsOnlyAtTheLeader() {
        LockPlacement spreading = new LockPlacement("a", true, () -> 0);
        assertThat(spreading.owner(Optional.of("b"), List.of(A, B))).contains("b");

        spreading.update(new Lead(true), AT_B, 0);

        assertThat(spreading.owner(Optional.of("b"), List.of(A, B))).isEmpty();
    }

    @Test
    void leader_thatSeesAnotherOwner_waitsForThatHandover() {
        placement.update(new Lead(true), Optional.of("c"), 0);
        placement.update(new Lead(true), AT_B, DELAY - 1);
        placement.update(new Lead(true), AT_B, DELAY);

        assertThat(owner("b", A, B)).contains("b");
        assertThat(placement.delayLeft()).contains(LockPlacement.DELAY.minusNanos(1));
    }

    @Test
    void largeTable_isSpreadUntilItIsSmallAgain() {
        placement.update(new Lead(true), Optional.empty(), 0);

        registerBytes = RingView.LARGE_TABLE_BYTES - 1;
        assertThat(owner("a", A, B)).contains("a");
        assertThat(owner(null, A, B)).isEmpty();
        registerBytes = RingView.LARGE_TABLE_BYTES;
        assertThat(owner("dead", A, B)).isEmpty();
        registerBytes = LockPlacement.SMALL_BYTES - 1;
        assertThat(owner(null, A, B)).contains("a");
    }

    @Test
    void table_thatIsLargeOnlyInBursts_staysWithItsOwner() {
        long delay = LockPlacement.SPREAD_DELAY.toNanos();

        assertThat(ownerAt(0, RingView.LARGE_TABLE_BYTES)).contains("a");
        assertThat(ownerAt(1, 0)).contains("a");
        assertThat(ownerAt(2, RingView.LARGE_TABLE_BYTES)).contains("a");
        assertThat(ownerAt(delay + 1, RingView.LARGE_TABLE_BYTES)).contains("a");
        assertThat(placement.spreadParts(0)).isZero();
    }

    @Test
    void table_thatStaysLarge_leavesItsOwnerPartByPart() {
        assertThat(ownerAt(0, RingView.LARGE_TABLE_BYTES)).contains("a");
        long nanos = LockPlacement.SPREAD_DELAY.toNanos();
        for (int parts = 1; parts < RingView.PARTS; parts++) {
            assertThat(ownerAt(nanos, RingView.LARGE_TABLE_BYTES)).contains("a");
            assertThat(placement.spreadParts(parts - 1)).isEqualTo(parts);
            nanos += LockPlacement.PART_INTERVAL.toNanos();
        }
        assertThat(ownerAt(nanos, LockPlacement.SMALL_BYTES)).as("once begun").isEmpty();
        placement.update(new Lead(false), AT_B, nanos);
        assertThat(placement.spreadParts(3)).as("a follower").isEqualTo(3);
    }

    @Test
    void lopsidedTable_staysWithItsLeader() {
        registerBytes = RingView.LARGE_TABLE_BYTES;
        Lead lead = leadWithLargest(registerBytes - LockPlacement.SMALL_BYTES + 1);

        placement.update(lead, Optional.of("a"), 0);
        placement.update(lead, Optional.of("a"), 10 * LockPlacement.SPREAD_DELAY.toNanos());

        assertThat(owner("a", A, B)).contains("a");
        assertThat(placement.spreadParts(0)).isZero();
    }

    @Test
    void lopsidedTable_isSpreadInsteadOfFollowingTheLead() {
        registerBytes = RingView.LARGE_TABLE_BYTES;

        placement.update(leadWithLargest(registerBytes), AT_B, 0);
        assertThat(owner("b", A, B)).contains("b");
        assertThat(owner("dead", A, B)).isEmpty();

        placement.update(leadWithLargest(registerBytes), AT_B, DELAY);
        assertThat(owner("b", A, B)).isEmpty();
    }

    @Test
    void smallTable_inOneShard_followsTheLead() {
        registerBytes = RingView.LARGE_TABLE_BYTES - 1;

        placement.update(leadWithLargest(registerBytes), AT_B, 0);
        placement.update(leadWithLargest(registerBytes), AT_B, DELAY);

        assertThat(owner("b", A, B)).contains("a");
    }

    @Test
    void table_thatGetsLopsidedWhileItSpreads_goesOnSpreading() {
        long delay = LockPlacement.SPREAD_DELAY.toNanos();
        registerBytes = RingView.LARGE_TABLE_BYTES;
        Lead lead = leadWithLargest(registerBytes - LockPlacement.SMALL_BYTES);
        placement.update(lead, AT_B, 0);
        placement.update(lead, AT_B, delay);

        placement.update(leadWithLargest(registerBytes), AT_B, delay + LockPlacement.PART_INTERVAL.toNanos());

        assertThat(placement.spreadParts(1)).isEqualTo(2);
    }

    private static Lead leadWithLargest(long bytes) {
        return new Lead(true, Optional.empty(), Set.of(), bytes);
    }

    private Optional<String> ownerAt(long nanos, long bytes) {
        registerBytes = bytes;
        placement.update(new Lead(true), Optional.of("a"), nanos);
        return owner("a", A, B);
    }

    @Test
    void leader_takesTheShardsOfAnOwnerThatFollowsItAtOnce() {
        placement.update(new Lead(false), AT_B, 0);
        placement.update(new Lead(true, Optional.of("a"), Set.of("b")), AT_B, DELAY);

        assertThat(owner("b", A, B)).contains("a");
    }
}
