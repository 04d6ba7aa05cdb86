package dev.carabiner.internal.entities;

import dev.carabiner.internal.base.timing.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which messages a stopping partition still takes. It has no clock, thread or I/O.
 *
 * <p>The partition takes none, unless one of its steps may be waiting for one. Such a step is a
 * <b>blocker</b>. The partition then opens, until the blockers among the steps of that moment have
 * ended. The longer they take, the more it lets in:
 *
 * <ol>
 *   <li>A step has waited 100 ms for an entity: calls that are as deep as those of this step.
 *   <li>It has waited 200 ms: all calls of steps. Its callee may be busy with one of them.
 *   <li>A step is 5 s old: all messages of this member. The step may have called from another
 *       context, where we do not see it.
 *   <li>It is 5 s older: all messages. The step probably hangs, and the other keys must be served.
 * </ol>
 *
 * <p>Messages that get in begin new steps, which may become blockers in turn. The first rule lets
 * in ever deeper calls, so it comes to an end. The times of the other rules grow with each opening.
 */
final class Admission {
    /** The least depth while the partition takes no messages. */
    static final int CLOSED = Integer.MAX_VALUE;

    private static final long BLOCKED_NANOS = Duration.ofMillis(100).toNanos();
    private static final long OVERDUE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long OVERDUE_LIMIT_NANOS = Duration.ofSeconds(15).toNanos();

    /** The longest time for which blockers keep messages out. Their default time-out is 30 s. */
    private static final long SHUT_OUT_LIMIT_NANOS = OVERDUE_LIMIT_NANOS + OVERDUE_NANOS;

    private final Set<Step> blockers = new HashSet<>();
    private final Backoff waitLimits =
            new Backoff(Duration.ofNanos(2 * BLOCKED_NANOS), Duration.ofNanos(OVERDUE_LIMIT_NANOS));
    private int leastDepth = CLOSED;
    private boolean admitsThisMember;
    private long waitLimitNanos = waitLimits.next().toNanos();
    private long overdueNanos = OVERDUE_NANOS;
    private long openedNanos;
    private long admittedThisMemberNanos;
    private long shutOutSinceNanos;

    Admission(long nowNanos) {
        this.shutOutSinceNanos = nowNanos;
    }

    boolean isOpen() {
        return leastDepth != CLOSED;
    }

    /** Returns the least depth of the messages that a sender may send; 0 admits all. */
    int leastDepth(boolean ofThisMember) {
        return ofThisMember && admitsThisMember ? 0 : leastDepth;
    }

    /**
     * Opens, widens or closes.
     *
     * @param steps those of the partition that are in progress
     * @param closesAdvance whether other instances are finishing their closes. An old close is then
     *     more likely in the queue of a store than waiting for a message
     */
    void update(Stream<Step> steps, boolean closesAdvance, long nowNanos) {
        boolean wasOpen = isOpen();
        blockers.removeIf(Step::hasEnded);
        steps.filter(step -> !wasOpen || step.beganNanos - openedNanos < 0)
                .filter(step ->
                        step.waitedNanos(nowNanos) >= BLOCKED_NANOS || overrunNanos(step, closesAdvance, nowNanos) >= 0)
                .forEach(blockers::add);
        if (!wasOpen) {
            openedNanos = nowNanos;
        } else if (blockers.isEmpty()) {
            close(nowNanos);
        }
        blockers.forEach(step -> widenFor(step, overrunNanos(step, closesAdvance, nowNanos), nowNanos));
    }

    /** Returns for how long a step has been overdue; negative if it is not. */
    private long overrunNanos(Step step, boolean closesAdvance, long nowNanos) {
        boolean isQueued = closesAdvance && step.kind == Step.Kind.CLOSE;
        return nowNanos - step.beganNanos - (isQueued ? OVERDUE_LIMIT_NANOS : overdueNanos);
    }

    private void widenFor(Step blocker, long overrunNanos, long nowNanos) {
        boolean allCalls = overrunNanos >= 0 || blocker.waitedNanos(nowNanos) >= waitLimitNanos;
        leastDepth = Math.min(leastDepth, allCalls ? 1 : blocker.callDepth());
        if (overrunNanos >= 0 && !admitsThisMember) {
            admitsThisMember = true;
            admittedThisMemberNanos = nowNanos;
        }
        if (overrunNanos >= OVERDUE_NANOS || nowNanos - shutOutSinceNanos >= SHUT_OUT_LIMIT_NANOS) {
            leastDepth = 0;
        }
    }

    private void close(long nowNanos) {
        waitLimitNanos = waitLimits.next().toNanos();
        if (admitsThisMember) {
            overdueNanos = Math.min(OVERDUE_LIMIT_NANOS, overdueNanos + (nowNanos - admittedThisMemberNanos) * 3 / 2);
        }
        if (leastDepth == 0) {
            shutOutSinceNanos = nowNanos;
        }
        leastDepth = CLOSED;
        admitsThisMember = false;
    }
}
