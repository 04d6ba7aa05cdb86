package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.ScriptedHistory.COORDINATOR;
import static dev.carabiner.sim.locks.ScriptedHistory.LOCK;
import static dev.carabiner.sim.locks.ScriptedHistory.lease;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.values.FencingToken;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests that the checks of leases excuse an event only by its own cause. */
class LeaseChecksTest {
    private static final HeldLease A = lease("a", 2);
    private static final HeldLease B = lease("b", 3);
    private static final HeldLease A_AGAIN = lease("a", 3);

    private final ScriptedHistory script = new ScriptedHistory();
    private final LockHistory history = script.history();

    @Test
    void brokenLease_mayEndEarly_andOverlapTheNext() {
        grant(A);
        breakLease(A);
        grant(B);

        assertThat(new ExpiryCheck().violation(history)).isEmpty();
        assertThat(new ExclusionCheck().violation(history)).isEmpty();
    }

    @Test
    void restoredLease_thatEndsEarly_isNotExcusedByTheLostBreak() {
        grant(A);
        breakLease(A);
        script.restore(A);
        renew(A);
        script.commit();

        assertThat(new ExpiryCheck().violation(history)).get().asString().contains("is gone");
    }

    @Test
    void restoredLease_besideTheNext_isNotExcusedByTheLostBreak() {
        grant(A);
        breakLease(A);
        script.restore(A);
        renew(A);
        grant(B);

        assertThat(new ExclusionCheck().violation(history)).get().asString().contains("at the same time");
    }

    @Test
    void restoredLease_thatIsRenewed_didNotEndEarlyBefore() {
        grant(A);
        script.pass(ofSeconds(10));
        script.commit();
        script.restore(A);
        renew(A);

        assertThat(new ExpiryCheck().violation(history)).isEmpty();
    }

    @Test
    void earlyEnd_isNotExcusedByALaterRestore() {
        grant(A);
        script.pass(ofSeconds(5));
        script.commit();
        script.restore(A);

        assertThat(new ExpiryCheck().violation(history)).get().asString().contains("is gone");
    }

    @Test
    void restoredLease_mayBeBrokenAgain() {
        grant(A);
        breakLease(A);
        script.restore(A);
        renew(A);
        breakLease(A);
        grant(B);

        assertThat(new ExpiryCheck().violation(history)).isEmpty();
        assertThat(new ExclusionCheck().violation(history)).isEmpty();
    }

    @Test
    void restoredLease_thatExpires_isNotBroken() {
        grant(A);
        Call call = history.call("operator", Call.Kind.BREAK, A.key(), COORDINATOR);
        breakLease(A);
        answer(call, Outcome.document(List.of(A.token().value())));
        script.restore(A);
        script.pass(ofSeconds(10));
        script.commit();

        assertThat(new BreakCheck().violation(history)).isEmpty();
        assertThat(new ExpiryCheck().violation(history)).isEmpty();
    }

    @Test
    void earlyEnd_isNotExcusedByABreakThatWasSentOn() {
        grant(A);
        script.reply(sendBreak(A), new LockReply.Moved(2));
        script.commit();

        assertThat(new ExpiryCheck().violation(history)).get().asString().contains("is gone");
    }

    @Test
    void earlyEnd_isNotExcusedByTheReleaseOfAFormerGrant() {
        grant(A);
        AttemptId release =
                script.send(by -> new LockCommand.Release(by, A.key(), Optional.empty(), Principal.ANYBODY));
        script.commit();
        script.reply(release, new LockReply.Released(A.token()));
        grant(lease("a", 3));
        script.commit();

        assertThat(new ExpiryCheck().violation(history)).get().asString().contains("token 3 is gone");
    }

    @Test
    void lateLapse_isNotExcusedByTheSameTokenOfAnotherLease() {
        script.commit(A);
        // Each shard counts its own tokens.
        renew(lease("elsewhere", A.token().value()));
        script.pass(ofSeconds(10));
        script.commit();

        assertThat(new UnconfirmedCheck().violation(history)).get().asString().contains("was not taken up");
    }

    @Test
    void grantThatNeverStood_isNotExcusedByAUsedUpToken() {
        Call call = history.call("client", Call.Kind.ACQUIRE, A.key(), COORDINATOR);
        script.useUpToken();
        answer(call, Outcome.granted(A.token().value(), 0));

        assertThat(new TruthCheck().violation(history)).get().asString().contains("never was so");
    }

    @Test
    void leaseGrantedAgainAfterALoss_mayBeRenewedWithoutAToken() {
        grant(A);
        script.restore();
        script.commit(A_AGAIN);
        renewNaming(Optional.empty(), A_AGAIN);

        assertThat(new SingleGrantCheck().violation(history)).isEmpty();
        assertThat(new TruthCheck().violation(history)).isEmpty();
        assertThat(new CommittedRenewalCheck().violation(history)).isEmpty();
    }

    @Test
    void leaseGrantedAgainAfterALoss_mustNotBeRenewedWithTheFirstToken() {
        grant(A);
        script.restore();
        script.commit(A_AGAIN);
        renewNaming(Optional.of(A.token()), A_AGAIN);

        assertThat(new SingleGrantCheck().violation(history)).get().asString().contains("at the same time");
        assertThat(new TruthCheck().violation(history)).get().asString().contains("never was so");
        assertThat(new CommittedRenewalCheck().violation(history))
                .get()
                .asString()
                .contains("another grant");
    }

    @Test
    void leaseGrantedAgainAfterALoss_mustNotBeReleasedWithTheFirstToken() {
        grant(A);
        script.restore();
        script.commit(A_AGAIN);
        Call release = history.call("client", Call.Kind.RELEASE, A.key(), COORDINATOR);
        release.token = A.token().value();
        script.commit();
        answer(release, Outcome.ok(A_AGAIN.token().value()));

        assertThat(new TruthCheck().violation(history)).get().asString().contains("never was so");
    }

    @Test
    void secondGrant_withoutALoss_isNotExcusedByARenewalWithoutAToken() {
        grant(A);
        script.commit(A_AGAIN);
        renewNaming(Optional.empty(), A_AGAIN);

        assertThat(new SingleGrantCheck().violation(history)).get().asString().contains("at the same time");
    }

    @Test
    void secondGrant_isNotExcusedByALossThatTheLeaseSurvived() {
        grant(A);
        script.restore(A);
        script.commit(A_AGAIN);
        renewNaming(Optional.empty(), A_AGAIN);

        assertThat(new SingleGrantCheck().violation(history)).get().asString().contains("at the same time");
    }

    @Test
    void secondGrant_afterALoss_isNotExcusedByALaterRenewal() {
        grant(A);
        script.restore();
        grant(A_AGAIN);
        renewNaming(Optional.empty(), A_AGAIN);

        assertThat(new SingleGrantCheck().violation(history)).get().asString().contains("at the same time");
    }

    private void grant(HeldLease lease) {
        AttemptId acquire = script.send(
                by -> new LockCommand.Acquire(by, by.number(), lease.request(), false, Optional.empty(), 0));
        script.commit(lease);
        script.reply(acquire, new LockReply.Granted(lease.token(), lease.ttlMillis()));
        believe(lease);
    }

    private void renew(HeldLease lease) {
        AttemptId renewal = script.send(by ->
                new LockCommand.Renew(by, lease.key(), Optional.empty(), OptionalLong.empty(), Principal.ANYBODY));
        script.reply(renewal, new LockReply.Renewed(lease.token(), lease.ttlMillis()));
        believe(lease);
    }

    private void renewNaming(Optional<FencingToken> named, HeldLease renewed) {
        Call call = history.call("client", Call.Kind.RENEW, renewed.key(), COORDINATOR);
        call.token = named.map(FencingToken::value).orElse(0L);
        AttemptId renewal = script.send(
                by -> new LockCommand.Renew(by, renewed.key(), named, OptionalLong.empty(), Principal.ANYBODY));
        script.reply(renewal, new LockReply.Renewed(renewed.token(), renewed.ttlMillis()));
        script.pass(ofSeconds(1));
        answer(call, Outcome.renewed(renewed.token().value(), renewed.ttlMillis()));
        believe(renewed);
    }

    private void believe(HeldLease lease) {
        var _ = history.hold(
                "client",
                lease.request(),
                lease.token().value(),
                history.now() + ofSeconds(9).toNanos());
    }

    private void breakLease(HeldLease lease) {
        AttemptId command = sendBreak(lease);
        script.commit();
        script.reply(command, new LockReply.Broken(List.of(new LockReply.Broken.Lease(lease.token(), "client"))));
    }

    private AttemptId sendBreak(HeldLease lease) {
        return script.send(by -> new LockCommand.Break(by, LOCK, List.of(lease.token()), "stuck"));
    }

    private void answer(Call call, Outcome outcome) {
        call.outcome = Optional.of(outcome);
        call.answeredNanos = history.now();
        call.receivedNanos = Optional.of(history.now());
    }
}
