package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the coordinator, the member that a client is connected to. */
final class CoordinatorMutants {
    private static final String COORDINATOR = "LockCoordinator";
    private static final String CALL = "Call";

    private static final String EARLY = "EarlyConfirmationTest#";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "an early confirmation takes the grant of another invocation",
                    "A confirmation without a token names the grant by its invocation.",
                    failing(EARLY + "grant_toTheSameLeaseIdAtADeadMember_isNotConfirmedByAnotherOne"),
                    edit("Renewals", "!timerOf(found.get()).undoableBy.contains(command.invocationId())", "false")),
            Mutant.of(
                    "a wait is let go though it may be confirmed",
                    "A waiter that is gone delays nobody for a time to live.",
                    failing(EARLY + "letGo_afterAllAnswersWereLost_leavesNoLeaseWithoutAHolder"),
                    edit(COORDINATOR, "entry.earlyConfirmations > 0", "false")),
            Mutant.of(
                    "a repeat takes the answer to an early confirmation",
                    "An answer belongs to a message that was sent after its caller arrived.",
                    failing(EARLY + "repeat_afterTheConfirmationLeft_getsTheAnswerToALaterOne"),
                    edit(COORDINATOR, "else if (entry.call.isPresent()) { confirmEarly(entry); }", "")),
            Mutant.of(
                    "count from the delivery",
                    "The holder counts from the sending of the attempt that was answered.",
                    edit(
                            COORDINATOR,
                            "Math.max(0, (sentNanos - entry.callerArrivedNanos) / 1_000_000)",
                            "Math.max(0, (ticker.nanoTime() - entry.callerArrivedNanos) / 1_000_000)")),
            Mutant.of(
                    "count from the last attempt",
                    "Each attempt has its own sending time, and the answered one counts.",
                    edit(
                            CALL,
                            "new Result(reply, sentNanos, sends > 1)",
                            "new Result(reply, Math.max(sentNanos, lastSentNanos), sends > 1)")),
            Mutant.of(
                    "a repeat takes the answer to an earlier request",
                    "An answer belongs to a message that was sent after its caller arrived.",
                    edit(
                            COORDINATOR,
                            "if (entry.isIn(AcquirePhase.REQUESTING) || entry.isIn(AcquirePhase.CANCELLING))"
                                    + " { resend(entry); } else if (entry.isIn(AcquirePhase.CONFIRMING))"
                                    + " { entry.granted.ifPresent(token -> confirm(entry, token)); } else",
                            "")),
            Mutant.of(
                    "a request overtakes the undoing of the last one",
                    "An earlier request under the same id is over before the next one asks.",
                    failing("LockCoordinatorTest#acquire_withAnotherModeWhileTheLastRequestIsUndone_holdsWhatItIsTold"),
                    edit(
                            COORDINATOR,
                            "beginAfterWithdrawal(entry, arrival);",
                            "entry.stop(); begin(arrival, connection);"),
                    edit(COORDINATOR, "|| entry.invocation != push.invocation().number()", "")),
            Mutant.of(
                    "a lapsed grant costs its place",
                    "A wait whose grant has lapsed goes back to its place.",
                    failing("LockCoordinatorTest#grantFromQueue_thatLapses_goesBackToItsPlaceThoughItsAnswerWasLost"),
                    edit(COORDINATOR, "entry.ticket = Optional.of(push.ticket());", "")),
            Mutant.of(
                    "forget to cancel",
                    "A coordinator that gave up on an unknown outcome repeats its cancel until an owner has acknowledged it.",
                    edit(
                            COORDINATOR,
                            "giveUp(entry, explained(entry, LockFailures.unavailable(",
                            "end(entry, explained(entry, LockFailures.unavailable(")),
            Mutant.of(
                    "time out without the owner's answer",
                    "Timeout is answered only when the owner has confirmed the cancel.",
                    edit(
                            COORDINATOR,
                            "withdrawUntil(entry, replyDeadline(entry));",
                            "end(entry, new OperationFailure(ErrorCode.TIMEOUT, \"in time\"));")),
            Mutant.of(
                    "a wait ends before its first reply",
                    "A wait, however short, gets a lock that a try would get.",
                    failing("LockCoordinatorTest#wait_shorterThanARoundTrip_getsAFreeLock"),
                    edit(COORDINATOR, "if (entry.awaitsFirstReply()) {", "if (entry.attempts < 0) {")),
            Mutant.of(
                    "a wait is answered before grants resume",
                    "A wait that ends in the reclaim period gets a lock that a try would get.",
                    failing("LockCoordinatorTest#wait_endsInTheReclaimPeriod_getsAFreeLockBeforeALaterTry"),
                    edit("Acquires", "HOLD_BACK_LIMIT_MILLIS = 2_500", "HOLD_BACK_LIMIT_MILLIS = -1")),
            Mutant.of(
                    "a wait with a ticket is answered before grants resume",
                    "A short wait whose grant has lapsed gets a lock that a try would get.",
                    failing("OwnershipTest#reclaimPeriod_aWaitWithTheTicketOfALapsedGrant_isNotToldThatTheLockIsHeld"),
                    edit("Acquires", "TICKET_HOLD_BACK_LIMIT_MILLIS = 1_500", "TICKET_HOLD_BACK_LIMIT_MILLIS = -1")),
            Mutant.of(
                    "the request of a caller that has gone stays",
                    "A request that its caller has abandoned is cancelled for it.",
                    edit(COORDINATOR, "giveUp(entry, gone);", "end(entry, gone);")),
            Mutant.of(
                    "a refused try leaves its other copies",
                    "When a request is refused, its other copies under way are withdrawn.",
                    edit(COORDINATOR, "entry.attempts > 1 && refused.reason() != Refusal.LOST", "entry.attempts < 0")),
            Mutant.of(
                    "all invocations have one number",
                    "A coordinator undoes one invocation, and not the next one under the same id.",
                    edit(
                            COORDINATOR,
                            "new PendingAcquire(++lastInvocation,",
                            "new PendingAcquire(lastInvocation == 0 ? ++lastInvocation : lastInvocation,")),
            Mutant.of(
                    "an ended wait ends a later invocation",
                    "The end of one invocation does not end the next.",
                    failing("LockCoordinatorTest#waitEnded_ofAnOlderInvocation_isIgnored"),
                    edit(COORDINATOR, "|| entry.invocation > push.invocation().number()", "")),
            Mutant.of(
                    "the coordinator drops the ticket",
                    "A wait carries the ticket of its first queueing.",
                    edit(COORDINATOR, "entry.ticket, entry.waitedMillis", "Optional.empty(), entry.waitedMillis")),
            Mutant.of(
                    "waits are never reclaimed",
                    "A coordinator reclaims all its waits every 2 s.",
                    edit("WaitReclaimer", "reclaimAll(); start();", "start();")),
            Mutant.of(
                    "attempts are not repeated",
                    "A lost message costs a moment: each request is sent again until its deadline.",
                    edit(
                            CALL,
                            "sendTo(lastOwner.get(), now); schedule(ATTEMPT_TIMEOUT, this::onTimeout);",
                            "sendTo(lastOwner.get(), now);")),
            Mutant.of(
                    "a closed router goes on asking",
                    "A request that comes after the end of its member is answered all the same.",
                    failing("LockRouterTest#close_endsCallsUnansweredAndThoseThatComeLater"),
                    edit(CALL, "route.closed || isOver(now)", "isOver(now)")),
            Mutant.of(
                    "no coordinator hears that a connection has closed",
                    "A request that was lost with its connection is sent again at once.",
                    failing("ClosedConnectionsTest#grantFromTheQueueLost_isPushedAgainSoon"),
                    edit("LockMember", "ports.bus().onClosed(this::connectionClosed);", "")));

    private CoordinatorMutants() {}
}
