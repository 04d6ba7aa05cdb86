package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Preserves a quorum of durable voters, once there is one. If all members stop gracefully, durable
 * ones would otherwise hand their seats to others, and the registers would end with the last of
 * those. A durable voter comes back with its seat, so it can keep the seat while it is away.
 */
final class DurableQuorum {
    private DurableQuorum() {}

    /**
     * Returns the next voters, with as many of the present durable ones as a quorum needs.
     *
     * @param out voters that will never take part again
     */
    static List<String> preservedIn(List<String> next, Generation present, Set<String> out) {
        List<String> durable = present.members()
                .filter(id -> VoterIds.isDurable(id) && !out.contains(id))
                .toList();
        if (durable.size() < present.majority() || next.isEmpty() || hasDurableMajority(next)) {
            return next;
        }
        if (next.size() < present.voters().size()) {
            return present.voters();
        }
        List<String> voters = new ArrayList<>(next);
        Iterator<String> spare =
                durable.stream().filter(id -> !next.contains(id)).iterator();
        // Replace from the end of the list: first vacant seats, then new voters.
        for (int seat = voters.size() - 1; seat >= 0 && spare.hasNext() && !hasDurableMajority(voters); seat--) {
            if (!VoterIds.isDurable(voters.get(seat))) {
                voters.set(seat, spare.next());
            }
        }
        return voters;
    }

    private static boolean hasDurableMajority(List<String> voters) {
        return voters.stream().filter(VoterIds::isDurable).count() > voters.size() / 2;
    }
}
