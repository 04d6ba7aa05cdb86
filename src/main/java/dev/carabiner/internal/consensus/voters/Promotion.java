package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.voters.VoterSelection.Candidate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives a spare the seat of a voter with a lower {@code cluster.priority}. Pure.
 *
 * <p>{@link VoterSelection} displaces a sound voter only to gain a founder, and a promotion loses
 * none. So it never undoes a promotion. Each promotion raises the sum of the voters' priorities,
 * so promotions come to an end.
 *
 * @param priorities by member; 0 for those that are left out
 * @param fit the voters that keep up, and the spares that have been healthy for long enough
 */
public record Promotion(String leader, Map<String, Integer> priorities, Set<String> fit) {
    public Promotion {
        priorities = Map.copyOf(priorities);
        fit = Set.copyOf(fit);
    }

    private record Swap(Candidate spare, Candidate voter, List<Candidate> staying) {
        boolean keepsSafety() {
            return (spare.founder() || !voter.founder())
                    && crowding(Location::host) <= 0
                    && crowding(Location::zone) <= 0;
        }

        /** Returns how many more pairs of voters would share a host, or a zone. */
        long crowding(Function<Location, String> part) {
            return spare.neighbors(staying, part) - voter.neighbors(staying, part);
        }
    }

    /** Returns the voters after the best promotion, if there is one. All seats must have reachable voters. */
    public Optional<List<String>> next(List<String> present, Collection<Candidate> members) {
        List<Candidate> voters =
                members.stream().filter(member -> present.contains(member.id())).toList();
        return members.stream()
                .filter(spare -> spare.mayBecomeVoter() && fit.contains(spare.id()) && !voters.contains(spare))
                .flatMap(spare -> swaps(spare, voters))
                .filter(Swap::keepsSafety)
                .min(bestFirst())
                // Those that stay have to commit alone while the spare downloads the registers.
                .filter(swap -> swap.staying().stream().map(Candidate::id).allMatch(fit::contains))
                .map(swap -> present.stream()
                        .map(id -> id.equals(swap.voter().id()) ? swap.spare().id() : id)
                        .toList());
    }

    private Stream<Swap> swaps(Candidate spare, List<Candidate> voters) {
        return voters.stream()
                .filter(voter -> priority(voter) < priority(spare))
                .map(voter -> new Swap(
                        spare,
                        voter,
                        voters.stream().filter(other -> !other.equals(voter)).toList()));
    }

    private Comparator<Swap> bestFirst() {
        return Comparator.comparingInt((Swap swap) -> -priority(swap.spare()))
                .thenComparing(Swap::voter, VoterSelection.RANK.reversed())
                .thenComparingLong(swap -> swap.crowding(Location::host))
                .thenComparingLong(swap -> swap.crowding(Location::zone))
                .thenComparingInt(swap -> priority(swap.voter()))
                .thenComparing(swap -> fit.contains(swap.voter().id()))
                .thenComparing(swap -> swap.voter().id().equals(leader));
    }

    private int priority(Candidate member) {
        return priorities.getOrDefault(member.id(), 0);
    }
}
