package dev.carabiner.campaigns.live;

import java.time.Duration;
import java.util.Set;

/**
 * A fault that has been caused.
 *
 * @param what describes the fault and its victims, for people
 * @param struck members that can no longer serve, or soon cannot
 * @param minority members that are running but certainly cut off from the majority of Raft members
 * @param lasts how long to leave the fault in place
 * @param mend undoes the fault, as far as an operator or a supervisor would
 */
record Blow(String what, Set<LiveMember> struck, Set<LiveMember> minority, Duration lasts, Runnable mend) {
    Blow {
        struck = Set.copyOf(struck);
        minority = Set.copyOf(minority);
    }

    static Blow on(LiveMember struck, String what, Duration lasts, Runnable mend) {
        return new Blow(what + " " + struck, Set.of(struck), Set.of(), lasts, mend);
    }
}
