package dev.carabiner;

import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.ports.StopReason.Remedy;

/**
 * Why a member cannot continue.
 *
 * @param reason the reason, as text for people
 * @param mayJoinAnew true if the remedy is to join again, at the same addresses and under the same
 *     name. If false, an operator must look into the reason, and the process should exit.
 */
public record Stopped(String reason, boolean mayJoinAnew) {
    static Stopped of(StopReason end) {
        return new Stopped(end.reason(), end.remedy() == Remedy.NEW_INCARNATION);
    }

    @Override
    public String toString() {
        return reason;
    }
}
