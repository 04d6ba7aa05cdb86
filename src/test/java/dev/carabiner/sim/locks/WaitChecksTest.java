package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.ScriptedHistory.COORDINATOR;
import static dev.carabiner.sim.locks.ScriptedHistory.key;
import static dev.carabiner.sim.locks.ScriptedHistory.lease;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the checks of waits excuse an event only by its own cause. */
class WaitChecksTest {
    private static final InvocationId INVOCATION = new InvocationId(COORDINATOR, 1);
    private static final Ticket OLDEST = new Ticket(1, 1);
    private static final Ticket MIDDLE = new Ticket(1, 2);
    private static final Ticket NEWEST = new Ticket(1, 3);

    private static final LeaseRequest OLDER = permit("older", 3);
    private static final LeaseRequest PASSED = permit("passed", 2);
    private static final HeldLease PASSING = lease(permit("passing", 3), 3);
    private static final Push END = new Push.WaitEnded(INVOCATION, PASSED.key(), Refusal.CONFLICT, "another limit");
    private static final Push GRANT = new Push.GrantedFromQueue(INVOCATION, PASSING.key(), PASSING.token(), NEWEST);

    private final ScriptedHistory script = new ScriptedHistory();
    private final LockHistory history = script.history();

    @Test
    void wait_oustedBeforeTheGrant_isNotPassedOver() {
        queueAndReclaimAnOlderWait();
        script.push(END);
        script.commit(lease(OLDER, 2), PASSING);
        script.push(GRANT);

        assertThat(new OrderCheck().violation(history)).isEmpty();
    }

    @Test
    void wait_oustedInTheStepOfTheGrant_isNotPassedOver() {
        queueAndReclaimAnOlderWait();
        script.commit(lease(OLDER, 2), PASSING);
        script.push(GRANT, END);

        assertThat(new OrderCheck().violation(history)).isEmpty();
    }

    @Test
    void wait_oustedAfterTheGrant_isPassedOver() {
        queueAndReclaimAnOlderWait();
        script.commit(lease(OLDER, 2), PASSING);
        script.push(GRANT);
        script.push(END);

        assertThat(new OrderCheck().violation(history)).get().asString().contains("past");
    }

    @Test
    void wait_underTheIdOfAnOustedOne_isPassedOver() {
        script.push(END);
        queueAndReclaimAnOlderWait();
        script.commit(lease(OLDER, 2), PASSING);
        script.push(GRANT);

        assertThat(new OrderCheck().violation(history)).get().asString().contains("past");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, true"})
    void grant_whoseTicketOnlyItsPushTells_passesOnlyOlderWaits(long sequence, boolean found) {
        queue(PASSED, Optional.empty(), MIDDLE);
        script.commit(PASSING);
        script.push(new Push.GrantedFromQueue(INVOCATION, PASSING.key(), PASSING.token(), new Ticket(1, sequence)));

        assertThat(new OrderCheck().violation(history).isPresent()).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void unconfirmedGrant_isExcusedOnlyWhileTheRegistersAreParked(long parkedSeconds, boolean found) {
        script.commit(PASSING);
        history.led(true);
        script.pass(Duration.ofSeconds(parkedSeconds));
        history.led(false);
        script.pass(Duration.ofSeconds(6 - parkedSeconds));
        script.commit();

        assertThat(new UnconfirmedCheck().violation(history).isPresent()).isEqualTo(found);
    }

    @Test
    void passedWait_isNotExcusedByALaterLossOfTheRegisters() {
        queue(PASSED, Optional.empty(), MIDDLE);
        script.commit(PASSING);
        script.restore();

        assertThat(new OrderCheck().violation(history)).get().asString().contains("past");
    }

    @Test
    void lostPlace_isNotExcusedByALaterLossOfTheRegisters() {
        queue(PASSED, Optional.of(MIDDLE), NEWEST);
        script.restore();

        assertThat(new PlaceCheck().violation(history)).get().asString().contains("was given");
    }

    @Test
    void passedWait_isNotExcusedByAnEarlierLossOfTheRegisters() {
        script.restore();
        queue(PASSED, Optional.of(OLDEST), MIDDLE);
        script.commit(PASSING);

        assertThat(new OrderCheck().violation(history)).get().asString().contains("past");
        assertThat(new PlaceCheck().violation(history)).get().asString().contains("was given");
    }

    @Test
    void passedWait_isNotExcusedByTheDrainOfItsMember() {
        queue(PASSED, Optional.empty(), MIDDLE);
        history.gone(COORDINATOR);
        script.commit(PASSING);

        assertThat(new OrderCheck().violation(history)).get().asString().contains("past");
    }

    @ParameterizedTest
    @CsvSource({"500, 1, false", "500, 0, true", "500, 2, true", "5000, 1, true"})
    void passedWait_isExcusedOnlyIfItIsOverAndNoLongerReclaimed(long waitMillis, int reclaimParts, boolean found) {
        history.call("client", Call.Kind.ACQUIRE, PASSED.key(), COORDINATOR).millis = waitMillis;
        queue(PASSED, Optional.empty(), MIDDLE);
        script.pass(Duration.ofSeconds(1));
        if (reclaimParts > 0) {
            AttemptId _ = script.send(by -> new LockCommand.Reclaim(by, new MessagePart(0, reclaimParts), List.of()));
        }
        script.commit(PASSING);

        assertThat(new OrderCheck().violation(history).isPresent()).isEqualTo(found);
    }

    @Test
    void newRequest_aheadOfAWaitFromLostRegisters_isFound() {
        reclaim(OLDER, new Ticket(3, 1));
        script.restore();
        queue(PASSING.request(), Optional.empty(), OLDEST);
        reclaim(OLDER, new Ticket(3, 1));

        assertThat(new PlaceCheck().violation(history)).get().asString().contains("ahead of");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "5, true", "11, false"})
    void orphanedLease_isExcusedByALateEndOfItsMember_onlyBehindAStuckWithdrawal(int attempts, boolean found) {
        history.call("client", Call.Kind.ACQUIRE, PASSING.key(), COORDINATOR).abandonedNanos =
                Optional.of(history.now());
        script.commit(PASSING);
        for (int second = 0; second < 11; second++) {
            if (second < attempts) {
                AttemptId _ = script.send(by -> new LockCommand.Withdraw(by, INVOCATION.number(), OLDER.key()));
            }
            script.pass(Duration.ofSeconds(1));
        }
        history.gone(COORDINATOR);

        assertThat(new GhostCheck(true, true).violation(history).isPresent()).isEqualTo(found);
        assertThat(new GhostCheck(true, false).violation(history))
                .get()
                .asString()
                .contains("stands in");
    }

    @Test
    void cancel_ofAWait_needsAPush() {
        queue(PASSED, Optional.empty(), MIDDLE);
        cancel();

        assertThat(new CancelCheck().violation(history)).get().asString().contains("no coordinator is told");
    }

    @Test
    void cancel_ofATryUnderTheIdOfAWithdrawnWait_needsNoPush() {
        queue(PASSED, Optional.empty(), MIDDLE);
        AttemptId _ = script.send(by -> new LockCommand.Withdraw(by, INVOCATION.number(), PASSED.key()));
        cancel();

        assertThat(new CancelCheck().violation(history)).isEmpty();
    }

    @Test
    void cancel_ofATryUnderTheIdOfAWaitThatAnotherOwnerGranted_needsNoPush() {
        queue(PASSED, Optional.empty(), MIDDLE);
        AttemptId retry = script.send(
                by -> new LockCommand.Acquire(by, INVOCATION.number(), PASSED, true, Optional.of(MIDDLE), 0));
        script.reply(
                "another owner", retry, new LockReply.Granted(lease(PASSED, 2).token(), 10_000));
        cancel();

        assertThat(new CancelCheck().violation(history)).isEmpty();
    }

    private static LeaseRequest permit(String id, int limit) {
        return new LeaseRequest(key(id), LockMode.PERMIT, 1, limit, 10_000, id, "{}", "");
    }

    private void queueAndReclaimAnOlderWait() {
        queue(PASSED, Optional.empty(), MIDDLE);
        reclaim(OLDER, OLDEST);
        script.pass(Duration.ofSeconds(1));
        queue(PASSING.request(), Optional.empty(), NEWEST);
    }

    private void queue(LeaseRequest request, Optional<Ticket> brought, Ticket given) {
        AttemptId acquire =
                script.send(by -> new LockCommand.Acquire(by, INVOCATION.number(), request, true, brought, 0));
        script.reply(acquire, new LockReply.Queued(given));
    }

    private void reclaim(LeaseRequest request, Ticket ticket) {
        LockCommand.Wait wait = new LockCommand.Wait(INVOCATION.number(), request, ticket, 0);
        AttemptId _ = script.send(by -> new LockCommand.Reclaim(by, MessagePart.WHOLE, List.of(wait)));
    }

    private void cancel() {
        AttemptId cancel =
                script.send(by -> new LockCommand.Cancel(by, PASSED.key(), Optional.empty(), Principal.ANYBODY));
        script.reply(cancel, new LockReply.Cancelled(true, false, Optional.empty()));
    }
}
