package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.state.Generation;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a group which grows again leaves no seat vacant while a voter is only absent. Had all
 * members crashed instead of stopping, that voter would still count toward a quorum.
 */
final class VacancyCheck {
    private final PowerHosts hosts;

    /** The voters that lost their seats only because the group shrank. */
    private final Set<String> absent = new TreeSet<>();

    /** The setting when the previous generation began. Its seal may be older than a change of the setting. */
    private int previousSeats;

    VacancyCheck(PowerHosts hosts) {
        this.hosts = hosts;
        this.previousSeats = hosts.setup.plan().seats();
    }

    /** A drained member gives up its claim, even if it starts again. */
    void drains(String voter) {
        absent.remove(voter);
    }

    /** Returns what is wrong with a generation, which follows {@code previous} in time. */
    Optional<String> violation(Generation previous, Generation next) {
        boolean shrunk = next.voters().size()
                < Math.min(previousSeats, hosts.setup.plan().seats());
        previousSeats = hosts.setup.plan().seats();
        if (shrunk) {
            previous.members().forEach(absent::add);
        }
        absent.removeIf(id -> next.isFirst() || next.voters().contains(id) || !mayReturn(id));
        if (next.voters().size() < hosts.setup.plan().seats()) {
            return Optional.empty();
        }
        Optional<String> forgotten = absent.stream()
                .filter(id -> next.members().count() < next.voters().size())
                .findFirst();
        absent.clear();
        return forgotten.map(id -> id + " is not in " + next.voters());
    }

    private boolean mayReturn(String voter) {
        PowerHosts.Incarnation last = hosts.processOf(voter);
        return !last.drained
                && last.host
                        .journal()
                        .head()
                        .filter(head -> head.voter().equals(voter))
                        .isPresent();
    }
}
