package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.ring.RingHash;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class MembershipReconcilerTest {
    private static final MembershipSettings SETTINGS = MembershipSettings.of(RingHash.XXH3, 8, 1);
    private static final RingDescriptor UNWRITTEN = RingDescriptor.unwritten(RingHash.XXH3, 8);
    private static final Member SELF = life("self", "s1", MemberState.JOINING, 0);

    private final MembershipLiveness liveness = new MembershipLiveness("s1", Duration.ofSeconds(1));
    private final SimContext clock = new SimScheduler(1).context("s1", 0);
    private long groupBornMillis;

    @Test
    void active_inAnUnwrittenRegister_writesItselfAsVersionOne() {
        assertWrites(plan(UNWRITTEN, DesiredMembership.ACTIVE), next -> {
            assertThat(next.version()).isEqualTo(1);
            assertThat(next.commitId()).isEqualTo("commit");
            assertThat(next.members()).containsExactly(life("self", "s1", MemberState.ACTIVE, 1));
        });
    }

    @Test
    void firstWrite_ofANewGroup_hasTheTimeOfItsBirthAsVersion() {
        groupBornMillis = 1_800_000_000_000L;
        RingDescriptor copyOfASurvivor = UNWRITTEN.next(groupBornMillis - 60_000, "c", List.of());
        for (RingDescriptor found : List.of(UNWRITTEN, copyOfASurvivor)) {
            assertWrites(plan(found, DesiredMembership.ACTIVE), next -> {
                assertThat(next.version()).isEqualTo(groupBornMillis);
                assertThat(next.members()).containsExactly(life("self", "s1", MemberState.ACTIVE, groupBornMillis));
            });
        }
    }

    @Test
    void laterWrite_ofAGroup_raisesTheVersionByOne() {
        groupBornMillis = 5_000;
        assertWrites(
                plan(UNWRITTEN.next(5_000, "c", List.of()), DesiredMembership.ACTIVE),
                next -> assertThat(next.version()).isEqualTo(5_001));
    }

    @Test
    void active_whereItStands_isSettled() {
        assertSettled(plan(standing(life("self", "s1", MemberState.ACTIVE, 1)), DesiredMembership.ACTIVE));
    }

    @Test
    void active_andOthersGone_joinsAndTakesThemOutInOneWrite() {
        Member dead = life("dead", "d1", MemberState.ACTIVE, 1);
        Member alive = life("alive", "a1", MemberState.ACTIVE, 1);
        Member former = life("self", "s0", MemberState.ACTIVE, 1);
        liveness.update(() -> Set.of("s1", "d1", "a1", "s0"), List.of(dead, alive, former), 0);
        liveness.update(() -> Set.of("s1", "a1"), List.of(dead, alive, former), 1);
        assertWrites(
                plan(standing(dead, alive, former), DesiredMembership.ACTIVE),
                next -> assertThat(next.members()).containsExactly(alive, life("self", "s1", MemberState.ACTIVE, 2)));
    }

    @Test
    void active_atTheAddressOfAnEarlierLife_replacesItWithoutAVerdict() {
        Member former = life("self", "s0", MemberState.ACTIVE, 1);
        liveness.update(() -> Set.of("s1"), List.of(former), 0);
        assertThat(former.address()).isEqualTo(SELF.address());
        assertThat(liveness.isGone(former)).isFalse();

        assertWrites(
                plan(standing(former), DesiredMembership.ACTIVE),
                next -> assertThat(next.members()).containsExactly(life("self", "s1", MemberState.ACTIVE, 2)));
    }

    @Test
    void active_whileTheNameIsHeld_isBlocked() {
        Member holder = life("self", "s0", MemberState.ACTIVE, 1);
        liveness.update(() -> Set.of("s1", "s0"), List.of(holder), 0);
        assertThat(plan(standing(holder), DesiredMembership.ACTIVE)).isEqualTo(new MembershipAction.Blocked(holder));
    }

    @Test
    void active_asJoiningOrLeavingAfterAll_becomesActiveUnderItsIncarnation() {
        assertWrites(
                plan(standing(life("self", "s1", MemberState.JOINING, 1)), DesiredMembership.ACTIVE),
                next -> assertThat(next.members()).containsExactly(life("self", "s1", MemberState.ACTIVE, 1)));
    }

    @Test
    void leaving_changesItsStateOnly_andNothingIfItIsOut() {
        Member standing = life("self", "s1", MemberState.ACTIVE, 1);
        Member other = life("other", "o1", MemberState.ACTIVE, 1);
        liveness.update(() -> Set.of("s1", "o1"), List.of(other), 0);
        assertWrites(
                plan(standing(other, standing), DesiredMembership.LEAVING),
                next -> assertThat(next.members()).containsExactly(other, life("self", "s1", MemberState.LEAVING, 1)));
        assertSettled(plan(standing(other, life("self", "s1", MemberState.LEAVING, 1)), DesiredMembership.LEAVING));
        assertSettled(plan(standing(), DesiredMembership.LEAVING));
    }

    @Test
    void leaving_whileNoOtherMemberIsActive_staysActiveOrReturns() {
        Member self = life("self", "s1", MemberState.ACTIVE, 1);
        Member other = life("other", "o1", MemberState.LEAVING, 1);
        liveness.update(() -> Set.of("s1", "o1"), List.of(other), 0);
        assertSettled(plan(standing(self), DesiredMembership.LEAVING));
        assertSettled(plan(standing(other, self), DesiredMembership.LEAVING));
        assertWrites(
                plan(standing(other, life("self", "s1", MemberState.LEAVING, 1)), DesiredMembership.LEAVING),
                next -> assertThat(next.members()).containsExactly(other, self));
    }

    @Test
    void out_takesItselfOut_andNoOtherMemberOfItsName() {
        assertWrites(
                plan(standing(life("self", "s1", MemberState.LEAVING, 1)), DesiredMembership.OUT),
                next -> assertThat(next.members()).isEmpty());
        assertSettled(plan(standing(life("self", "s2", MemberState.ACTIVE, 1)), DesiredMembership.OUT));
    }

    @Test
    void otherSettings_areRefusedNamingKeyAndBothValues() {
        RingDescriptor md5 = RingDescriptor.unwritten(RingHash.MD5, 8).next(1, "c", List.of());
        assertThat(plan(md5, DesiredMembership.ACTIVE))
                .isEqualTo(new MembershipAction.Refused("ring.hash: xxh3 (expected: md5, as in the running cluster)"));
        RingDescriptor many = RingDescriptor.unwritten(RingHash.XXH3, 256).next(1, "c", List.of());
        assertThat(plan(many, DesiredMembership.ACTIVE))
                .isEqualTo(new MembershipAction.Refused(
                        "ring.virtualNodes: 8 (expected: 256, as in the running cluster)"));
    }

    @Test
    void ring_storedInAnOlderFormat_isWrittenAgain() {
        RingDescriptor settled = standing(life("self", "s1", MemberState.ACTIVE, 1));
        RingDescriptor stored = RingDescriptorCodec.decode(
                settled.toBuffer().toJsonObject().put("format", 4).toBuffer());

        assertSettled(plan(settled, DesiredMembership.ACTIVE));
        assertWrites(
                plan(stored, DesiredMembership.ACTIVE),
                next -> assertThat(next.format()).isEqualTo(Format.NEWEST));
    }

    @Test
    void rolledBack_isWrittenAboveAllThatWasSeen() {
        RingDescriptor found = standing(life("self", "s1", MemberState.ACTIVE, 1));
        long now = clock.wallMillis();
        // The clock covers what only others have seen. If it is behind, the view still moves on.
        Map.of(8L, now, now + 8, now + 9).forEach((lost, expected) -> {
            RingDescriptor seen = found.next(lost, "lost", List.of());
            assertWrites(reconciler().plan(found, seen, DesiredMembership.ACTIVE, liveness, "commit"), next -> {
                assertThat(next.version()).isEqualTo(expected);
                assertThat(next.members()).isEqualTo(found.members());
            });
        });
    }

    @Test
    void memberWithoutKeys_andPartsOfShards_areWritten() {
        Member keyless = new Member(
                "self",
                "s1",
                MemberState.JOINING,
                Optional.empty(),
                1,
                "h:1",
                Optional.empty(),
                0,
                0,
                Format.NEWEST,
                "",
                true,
                false);
        LockPlacement placement = new LockPlacement("s1", false, () -> RingView.LARGE_TABLE_BYTES);
        placement.update(new Lead(true), Optional.of("s1"), 0);
        placement.update(new Lead(true), Optional.of("s1"), LockPlacement.SPREAD_DELAY.toNanos());
        MembershipReconciler rules =
                new MembershipReconciler(keyless, SETTINGS, new NextVersion(Set::of, clock), placement);
        RingDescriptor found = UNWRITTEN
                .next(1, "c1", List.of(life("self", "s1", MemberState.ACTIVE, 1)))
                .withLockOwner(Optional.of("s1"), 0);

        assertWrites(rules.plan(found, found, DesiredMembership.ACTIVE, liveness, "commit"), next -> {
            assertThat(RingDescriptor.from(next.toBuffer())).isEqualTo(next);
            assertThat(next.spreadParts()).isEqualTo(1);
            assertThat(next.ringMembers()).isEmpty();
            assertThat(next.lockMembers()).hasSize(1);
        });
    }

    private MembershipReconciler reconciler() {
        LiveMembers engine = new LiveMembers() {
            @Override
            public Set<String> ids() {
                return Set.of(SELF.id());
            }

            @Override
            public long groupBornMillis() {
                return groupBornMillis;
            }
        };
        return new MembershipReconciler(
                SELF, SETTINGS, new NextVersion(engine, clock), new LockPlacement(SELF.id(), false, () -> 0));
    }

    private MembershipAction plan(RingDescriptor found, DesiredMembership goal) {
        return reconciler().plan(found, found, goal, liveness, "commit");
    }

    private static void assertSettled(MembershipAction plan) {
        assertThat(plan).isEqualTo(new MembershipAction.Settled());
    }

    private static void assertWrites(MembershipAction plan, Consumer<RingDescriptor> expected) {
        assertThat(plan)
                .asInstanceOf(InstanceOfAssertFactories.type(MembershipAction.Write.class))
                .extracting(MembershipAction.Write::next)
                .satisfies(expected);
    }

    private static RingDescriptor standing(Member... members) {
        return UNWRITTEN.next(1, "c1", List.of(members));
    }

    private static Member life(String name, String id, MemberState state, long incarnation) {
        return new Member(
                name,
                id,
                state,
                Optional.empty(),
                1,
                "h:1",
                Optional.empty(),
                0,
                incarnation,
                Format.NEWEST,
                "",
                true,
                true);
    }
}
