package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.Commands.waitFor;
import static dev.carabiner.internal.lock.rules.ShardBench.EPOCH;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.values.LeaseRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that only the subject of a lease, and principals that may act for all, can use it. */
class LockRulesSubjectTest {
    private static final Principal ALICE = new Principal("alice", false);
    private static final Principal BOB = new Principal("bob", false);
    private static final Principal OPERATOR = new Principal("ops", true);

    private ShardBench bench = ShardBench.open();

    private static LeaseRequest of(Principal principal, String id) {
        return Commands.ownedBy(principal.subject(), exclusive(id));
    }

    private static LockCommand renew(Principal principal, String id) {
        return new LockCommand.Renew(
                Commands.from(Commands.COORDINATOR),
                Commands.key(id),
                Optional.empty(),
                OptionalLong.empty(),
                principal);
    }

    private static LockCommand release(Principal principal, String id) {
        return new LockCommand.Release(
                Commands.from(Commands.COORDINATOR), Commands.key(id), Optional.empty(), principal);
    }

    private static LockCommand cancel(Principal principal, String id) {
        return new LockCommand.Cancel(
                Commands.from(Commands.COORDINATOR), Commands.key(id), Optional.empty(), principal);
    }

    @Test
    void lease_ofOne_obeysNeitherAnotherNorAnybody() {
        bench.say(tryFor(of(ALICE, "a")));
        for (Principal stranger : new Principal[] {BOB, Principal.ANYBODY}) {
            assertThat(refusal(bench.say(renew(stranger, "a")))).isEqualTo(Refusal.FORBIDDEN);
            assertThat(refusal(bench.say(release(stranger, "a")))).isEqualTo(Refusal.FORBIDDEN);
            assertThat(refusal(bench.say(cancel(stranger, "a")))).isEqualTo(Refusal.FORBIDDEN);
            assertThat(refusal(bench.say(tryFor(of(stranger, "a"))))).isEqualTo(Refusal.FORBIDDEN);
            assertThat(refusal(bench.say(waitFor(of(stranger, "a"))))).isEqualTo(Refusal.FORBIDDEN);
        }
        assertThat(bench.holders()).containsExactly("a");
        assertThat(bench.say(tryFor(of(ALICE, "a")))).isEqualTo(bench.granted(1));
        assertThat(bench.say(renew(ALICE, "a"))).isEqualTo(bench.renewed(1));
        assertThat(bench.say(release(ALICE, "a"))).isEqualTo(bench.released(1));
    }

    @Test
    void lease_renewedByAStranger_getsNoTimeFromThat() {
        bench.say(tryFor(of(ALICE, "a")));
        bench.run(Duration.ofMillis(Commands.TTL - 1));
        assertThat(refusal(bench.say(renew(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        bench.run(Duration.ofMillis(2));
        assertThat(bench.holders()).isEmpty();
    }

    @Test
    void lease_ofOne_obeysWhoSpeaksForAll() {
        bench.say(tryFor(of(ALICE, "a")));
        bench.say(waitFor(of(BOB, "b")));
        assertThat(bench.say(renew(OPERATOR, "a"))).isEqualTo(bench.renewed(1));
        assertThat(bench.say(cancel(OPERATOR, "b"))).isEqualTo(Commands.cancelled(true, false));
        assertThat(bench.say(release(OPERATOR, "a"))).isEqualTo(bench.released(1));
        assertThat(bench.say(release(OPERATOR, "a"))).isEqualTo(bench.released(1));
        assertThat(bench.say(release(ALICE, "a"))).isEqualTo(bench.released(1));
        assertThat(refusal(bench.say(tryFor(of(BOB, "b"))))).isEqualTo(Refusal.LOST);
    }

    @Test
    void request_ofWhoSpeaksForAll_isNoRepeatOfAnothers() {
        bench.say(tryFor(of(ALICE, "a")));
        assertThat(refusal(bench.say(tryFor(of(OPERATOR, "a"))))).isEqualTo(Refusal.FORBIDDEN);
    }

    @Test
    void wait_obeysOnlyItsSubject() {
        bench.say(tryFor(of(ALICE, "a")));
        bench.say(waitFor(of(ALICE, "b")));
        assertThat(refusal(bench.say(cancel(BOB, "b")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(bench.say(waitFor(of(BOB, "b"))))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(bench.waiters()).containsExactly("b");
        assertThat(bench.say(cancel(ALICE, "b"))).isEqualTo(Commands.cancelled(true, false));
    }

    @Test
    void tryThatWaitsOutTheReclaimPeriod_obeysOnlyItsSubject() {
        bench = ShardBench.cold(LockLimits.DEFAULT, Duration.ofSeconds(2), Set.of());
        assertThat(bench.step(tryFor(of(ALICE, "a"))).replies()).isEmpty();
        assertThat(refusal(bench.say(cancel(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(bench.say(tryFor(of(BOB, "a"))))).isEqualTo(Refusal.FORBIDDEN);
        bench.run(Duration.ofSeconds(3));
        assertThat(bench.holders()).containsExactly("a");
    }

    @Test
    void id_thatHasEnded_isStillItsSubjectsForAMinute() {
        bench.say(tryFor(of(ALICE, "a")));
        bench.say(release(ALICE, "a"));
        assertThat(refusal(bench.say(release(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(bench.say(renew(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(bench.say(cancel(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(bench.say(tryFor(of(BOB, "a"))))).isEqualTo(Refusal.FORBIDDEN);
        // The refused requests have changed nothing: a late copy of the holder's own request does
        // not revive the lease.
        assertThat(refusal(bench.say(tryFor(of(ALICE, "a"))))).isEqualTo(Refusal.LOST);
        assertThat(bench.say(release(ALICE, "a"))).isEqualTo(bench.released(1));

        bench.run(LockLimits.TOMBSTONE_LIFETIME.plusSeconds(1));
        assertThat(bench.say(tryFor(of(BOB, "a")))).isEqualTo(bench.granted(2));
    }

    @Test
    void id_cancelledBeforeItsRequestCame_isTheCancellers() {
        assertThat(bench.say(cancel(BOB, "a"))).isEqualTo(Commands.cancelled(false, false));
        assertThat(refusal(bench.say(tryFor(of(BOB, "a"))))).isEqualTo(Refusal.LOST);
        assertThat(refusal(bench.say(tryFor(of(ALICE, "a"))))).isEqualTo(Refusal.FORBIDDEN);
    }

    @Test
    void id_withdrawnByACoordinator_isFreeForAnySubject() {
        bench.say(tryFor(of(ALICE, "x")));
        bench.say(waitFor(of(ALICE, "a"), "d1", 5));
        bench.say(Commands.withdraw("a", "d1", 5));
        assertThat(refusal(bench.say(renew(BOB, "a")))).isEqualTo(Refusal.LOST);
        bench.say(waitFor(of(BOB, "a"), "d2", 1));
        assertThat(bench.waiters()).containsExactly("a");
        assertThat(refusal(bench.say(waitFor(of(ALICE, "a"), "d1", 5)))).isEqualTo(Refusal.LOST);
    }

    @Test
    void subjects_ofLeasesWaitsAndEnds_moveToTheNextOwner() {
        bench.say(tryFor(of(ALICE, "a")));
        bench.say(waitFor(of(ALICE, "b")));
        bench.say(tryFor(of(ALICE, "c")));
        bench.say(cancel(ALICE, "d"));
        ShardBench next = bench.handOverTo("o2", Commands.COORDINATOR);
        assertThat(refusal(next.say(renew(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(next.say(cancel(BOB, "b")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(refusal(next.say(cancel(BOB, "d")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(next.say(renew(ALICE, "a"))).isEqualTo(bench.renewed(1));
        // The subjects of leases survive even if the former owner could hand nothing over.
        ShardBench heir = next.crashTo("o3", Commands.COORDINATOR);
        assertThat(refusal(heir.say(release(BOB, "a")))).isEqualTo(Refusal.FORBIDDEN);
        assertThat(heir.say(release(ALICE, "a"))).isEqualTo(bench.released(1));
    }

    @Test
    void wait_reclaimedUnderAnothersId_isEndedAsForbidden() {
        bench.say(tryFor(of(ALICE, "a")));
        LockStep step = bench.step(Commands.reclaim("d2", Commands.waiting(of(BOB, "a"), 1, new Ticket(EPOCH, 7))));
        assertThat(step.pushes())
                .singleElement()
                .isInstanceOfSatisfying(
                        Push.WaitEnded.class,
                        ended -> assertThat(ended.reason()).isEqualTo(Refusal.FORBIDDEN));
    }

    @Test
    void change_tellsWhoseLeaseItWas() {
        assertThat(bench.step(tryFor(of(ALICE, "a"))).changes())
                .extracting(LockChange::subject)
                .containsExactly("alice");
    }

    @Test
    void request_withASubjectBeyondTheBound_isRefused() {
        assertThat(Commands.ownedBy("é".repeat(128), exclusive("a")).subject()).hasSize(128);
        assertThatThrownBy(() -> Commands.ownedBy("é".repeat(129), exclusive("a")))
                .hasMessage("subject: 129 characters (expected: at most 256 bytes)");
    }
}
