package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Callers.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.LockOperator;
import dev.carabiner.SharedMembers;
import dev.carabiner.ThreeMembers;
import dev.carabiner.api.ways.Callers.Caller;
import dev.carabiner.api.ways.Driver.Target;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.util.EnumSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Asks the questions that need only a cluster that works. */
@ExtendWith(SharedMembers.class)
final class WaysIT {
    private static final EnumSet<Way> PROCESSES = EnumSet.of(Way.JAVASCRIPT, Way.PYTHON, Way.COMMAND);
    private static final Duration DROPPED_TTL = Duration.ofSeconds(12); // Its first renewal comes after a third.

    private final ThreeMembers members;
    private final LockOperator operator;
    private final BlockingLocks rivals;

    WaysIT(ThreeMembers members) {
        this.members = members;
        this.operator = new LockOperator(members.member(1));
        this.rivals = members.member(1).locks().blocking();
    }

    @Test
    @Tag("core")
    void waysInThisJvm_answerAsInTheTable() throws Exception {
        askAll(EnumSet.complementOf(PROCESSES));
    }

    @Test
    void waysInOtherProcesses_answerAsInTheTable() throws Exception {
        askAll(PROCESSES);
    }

    private void askAll(Set<Way> ways) throws Exception {
        Callers.awaitService(members.member(0));
        try (Callers callers = new Callers(ways, way -> new Target(members.member(0), members.urls()))) {
            callers.ask(Question.FIRST_CALL, caller -> free(caller, Wait.SHORT));
            callers.ask(Question.FREE_NO_WAIT, caller -> free(caller, Wait.NONE));
            callers.ask(Question.FREE_TINY_WAIT, caller -> free(caller, Wait.TINY));
            callers.ask(Question.FREE_LONG_WAIT, caller -> free(caller, Wait.LONG));
            callers.ask(Question.HELD_NO_WAIT, caller -> held(caller, Wait.NONE));
            callers.ask(Question.HELD_TINY_WAIT, caller -> held(caller, Wait.TINY));
            callers.ask(Question.HELD_SHORT_WAIT, caller -> held(caller, Wait.SHORT));
            callers.ask(Question.HELD_LONG_WAIT_UNTIL_THE_RELEASE, this::heldUntilTheRelease);
            callers.ask(Question.CANCELLATION, this::cancellation);
            askAboutDroppedLeases(callers);
            callers.ask(Question.BROKEN_LEASE, this::brokenLease);
            callers.ask(Question.END_OF_WORK_AFTER_A_LOSS, this::endOfWorkAfterALoss);
            callers.assertAsInTheTable();
        }
    }

    private Outcome free(Caller caller, Wait wait) throws Exception {
        Call call = caller.acquire(wait, caller.newLock());
        Outcome outcome = call.outcome();
        assertThat(operator.isFree(call.lock())).as("free after %s", outcome).isEqualTo(outcome != Outcome.GRANTED);
        return leavingNothing(call);
    }

    private Outcome held(Caller caller, Wait wait) throws Exception {
        BlockingLease rival = rivals.acquire(caller.newLock());
        long sinceNanos = System.nanoTime();
        Call call = caller.acquire(wait, rival.lock());
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(call.answeredNanos() - sinceNanos);
        rival.close();
        // A client sends what is left of the wait in whole milliseconds.
        assertThat(tookMillis).as("milliseconds until the refusal").isGreaterThanOrEqualTo(wait.millis - 1);
        return leavingNothing(call);
    }

    private Outcome heldUntilTheRelease(Caller caller) throws Exception {
        BlockingLease rival = rivals.acquire(caller.newLock());
        Call call = caller.acquire(Wait.LONG, rival.lock());
        operator.awaitWaiting(rival.lock(), 1);
        rival.close();
        return leavingNothing(call);
    }

    private Outcome cancellation(Caller caller) throws Exception {
        BlockingLease rival = rivals.acquire(caller.newLock());
        Call call = caller.acquire(Wait.LONG, rival.lock());
        operator.awaitWaiting(rival.lock(), 1);
        call.cancel();
        operator.awaitWaiting(rival.lock(), 0);
        rival.close();
        return leavingNothing(call);
    }

    private void askAboutDroppedLeases(Callers callers) throws InterruptedException {
        String suffix = "-" + UUID.randomUUID();
        callers.ask(Question.DROPPED_LEASE, caller -> {
            caller.driver().acquireAndDrop(caller.way + suffix, DROPPED_TTL);
            return Outcome.KEPT;
        });
        System.gc(); // Once for all ways, because it also stops the members.
        callers.ask(Question.DROPPED_LEASE, caller -> droppedLease(caller.way + suffix));
    }

    private Outcome droppedLease(String lock) throws Exception {
        OptionalInt atTheDrop = renewals(lock);
        awaitThat(
                "a renewal, or the end of the lease",
                () -> atTheDrop.isEmpty() || !renewals(lock).equals(atTheDrop));
        if (operator.isFree(lock)) {
            return Outcome.FREE;
        }
        operator.breakLock(lock);
        return Outcome.KEPT;
    }

    /** Empty if the lock has no holder. */
    private OptionalInt renewals(String lock) {
        JsonArray holders = operator.document(lock).getJsonArray("holders");
        return holders.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(holders.getJsonObject(0).getInteger("renewals"));
    }

    private Outcome brokenLease(Caller caller) throws Exception {
        try (Call call = caller.hold()) {
            assertThat(call.isLost()).as("lost before the break").isFalse();
            operator.breakLock(call.lock());
            awaitThat("the holder learns of the loss", call::isLost);
            return Outcome.LOST;
        }
    }

    /** The work never asks whether it has lost its lease. */
    private Outcome endOfWorkAfterALoss(Caller caller) throws Exception {
        Call call = caller.hold();
        operator.breakLock(call.lock());
        return call.finish();
    }

    /** Returns the outcome of a call, once it has ended and left no lease or wait behind. */
    private Outcome leavingNothing(Call call) throws Exception {
        Outcome outcome = call.outcome();
        call.close();
        awaitThat("a free lock after " + outcome, () -> operator.isFree(call.lock()));
        return outcome;
    }
}
