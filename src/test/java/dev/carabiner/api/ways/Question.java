package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Outcome.CANCELLED;
import static dev.carabiner.api.ways.Outcome.DENIED;
import static dev.carabiner.api.ways.Outcome.FREE;
import static dev.carabiner.api.ways.Outcome.GRANTED;
import static dev.carabiner.api.ways.Outcome.HELD;
import static dev.carabiner.api.ways.Outcome.KEPT;
import static dev.carabiner.api.ways.Outcome.LOST;
import static dev.carabiner.api.ways.Outcome.NOT_ACQUIRED;
import static dev.carabiner.api.ways.Outcome.NO_CONNECTION;
import static dev.carabiner.api.ways.Outcome.RELEASED;
import static dev.carabiner.api.ways.Outcome.TIMEOUT;
import static dev.carabiner.api.ways.Outcome.UNAVAILABLE;
import static dev.carabiner.api.ways.Way.AS_LOCK;
import static dev.carabiner.api.ways.Way.COMMAND;
import static dev.carabiner.api.ways.Way.EVENT_BUS;
import static dev.carabiner.api.ways.Way.HTTP;
import static dev.carabiner.api.ways.Way.MEMBER_GET_LOCK;
import static dev.carabiner.api.ways.Way.MEMBER_LOCKS;
import static dev.carabiner.api.ways.Way.PYTHON;
import static dev.carabiner.api.ways.Way.REMOTE_GET_LOCK;
import static dev.carabiner.api.ways.Way.WEB_SOCKET;
import static dev.carabiner.api.ways.Way.WITH_LOCK;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** The table of behavior: what every way answers to each question, and which ways differ, and why. */
enum Question {
    FIRST_CALL(GRANTED),
    FIRST_CALL_WHILE_CONNECTING_TAKES_2_S(GRANTED, Difference.NO_TIME_TO_START),

    FREE_NO_WAIT(GRANTED),
    FREE_TINY_WAIT(GRANTED),
    FREE_TINY_WAIT_AT_A_DISTANCE(GRANTED),
    FREE_LONG_WAIT(GRANTED),

    HELD_NO_WAIT(HELD, Difference.ONE_REFUSAL, Difference.ONLY_TIMEOUTS),
    HELD_TINY_WAIT(TIMEOUT, Difference.ONE_REFUSAL),
    HELD_SHORT_WAIT(TIMEOUT, Difference.ONE_REFUSAL),
    HELD_LONG_WAIT_UNTIL_THE_RELEASE(GRANTED),

    CANCELLATION(CANCELLED, Difference.NO_CANCEL),

    DROPPED_LEASE(KEPT, Difference.NO_HANDLE),

    BROKEN_LEASE(LOST),
    END_OF_WORK_AFTER_A_LOSS(LOST, Difference.RELEASE_HAS_NO_OUTCOME),
    RENEWAL_AFTER_A_SECOND_GRANT(LOST),
    RELEASE_AFTER_A_SECOND_GRANT(KEPT),

    NO_QUORUM_SOON_AFTER_THE_START(UNAVAILABLE),
    NO_QUORUM(UNAVAILABLE),
    NO_QUORUM_FOR_SEVERAL_LOCKS(UNAVAILABLE, Difference.ONE_LOCK_A_CALL),
    LOCKS_WHEN_THE_QUORUM_IS_BACK(FREE, Difference.CALLER_CANCELS),

    NO_MEMBER_ANY_MORE(UNAVAILABLE, Difference.IN_A_MEMBER, Difference.CALLER_CONNECTS, Difference.ALWAYS_NEW),
    NO_MEMBER_AT_THE_START(UNAVAILABLE, Difference.IN_A_MEMBER, Difference.CALLER_CONNECTS),
    REFUSED_TOKEN(DENIED, Difference.IN_A_MEMBER, Difference.AWAITS_A_VALID_TOKEN);

    /** What some ways answer instead, or that they cannot be asked. */
    @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
    private enum Difference {
        /** {@code tryLock} returns false, and the command exits with 1. */
        ONE_REFUSAL(NOT_ACQUIRED, AS_LOCK, COMMAND),
        /** Vert.x knows no other refusal. */
        ONLY_TIMEOUTS(TIMEOUT, MEMBER_GET_LOCK, REMOTE_GET_LOCK),
        /** No code of Carabiner runs at the caller. */
        CALLER_CONNECTS(NO_CONNECTION, HTTP, WEB_SOCKET),
        /** These clients last as long as their application, so they treat a refusal as an outage. */
        AWAITS_A_VALID_TOKEN(UNAVAILABLE, WITH_LOCK, REMOTE_GET_LOCK),
        /** The release of Vert.x's {@code Lock} cannot fail, so only the log tells of a loss. */
        RELEASE_HAS_NO_OUTCOME(RELEASED, MEMBER_GET_LOCK, REMOTE_GET_LOCK),

        /** Not asked: the caller renews by itself, or the lease belongs to a method or a process. */
        NO_HANDLE(HTTP, WEB_SOCKET, EVENT_BUS, WITH_LOCK, COMMAND),
        /** Not asked: a member has no connection to itself, and no token. */
        IN_A_MEMBER(EVENT_BUS, MEMBER_LOCKS, MEMBER_GET_LOCK),
        /** Not asked: only a pod leaves the time for connecting out of a wait that has begun. */
        NO_TIME_TO_START(EnumSet.complementOf(EnumSet.of(REMOTE_GET_LOCK)).toArray(Way[]::new)),
        /** Not asked: Vert.x has no method for it. */
        NO_CANCEL(MEMBER_GET_LOCK, REMOTE_GET_LOCK),
        /** Not asked: these have no {@code acquireAll}. */
        ONE_LOCK_A_CALL(HTTP, WEB_SOCKET, EVENT_BUS, MEMBER_GET_LOCK, REMOTE_GET_LOCK, AS_LOCK, WITH_LOCK, PYTHON),
        /** Not asked: after {@code unavailable}, the protocol leaves the cancel to the caller. */
        CALLER_CANCELS(HTTP, WEB_SOCKET, EVENT_BUS),
        /** Not asked: each call is a new process. */
        ALWAYS_NEW(COMMAND);

        private final Optional<Outcome> outcome;
        private final List<Way> ways;

        Difference(Outcome outcome, Way... ways) {
            this.outcome = Optional.of(outcome);
            this.ways = List.of(ways);
        }

        Difference(Way... ways) {
            this.outcome = Optional.empty();
            this.ways = List.of(ways);
        }
    }

    private final Outcome usual;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Difference> differences;

    Question(Outcome usual, Difference... differences) {
        this.usual = usual;
        this.differences = List.of(differences);
    }

    /** The right answer of this way; empty if it cannot be asked. */
    Optional<Outcome> expectedOf(Way way) {
        return differences.stream()
                .filter(difference -> difference.ways.contains(way))
                .findFirst()
                .map(difference -> difference.outcome)
                .orElse(Optional.of(usual));
    }
}
