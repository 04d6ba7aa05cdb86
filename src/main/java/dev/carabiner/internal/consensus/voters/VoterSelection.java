package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides who should vote in the next generation. */
public final class VoterSelection {
    /** How long a voter may be away before another member takes its place. */
    static final Duration REPLACEMENT_DELAY = Duration.ofSeconds(3);
    /** How long a member must be reachable before it becomes a voter. */
    private static final Duration VOTE_DELAY = Duration.ofSeconds(1);
    /** How long a founder must be reachable before it displaces a sound voter. */
    private static final Duration DISPLACEMENT_DELAY = Duration.ofSeconds(30);
    /** How long a reachable voter may lack its seat before a new generation gives it one. */
    private static final Duration UNSEATED_TIMEOUT = Duration.ofSeconds(1);

    /** Founders first, because they keep a second group from forming. */
    static final Comparator<Candidate> RANK = Comparator.comparing(member -> !member.founder());

    private VoterSelection() {}

    /**
     * A member, as the leader sees it.
     *
     * @param founder whether it may form a group. Only while founders vote is it certain that no
     *     second group can form beside this one
     * @param reachable whether it has announced itself within the last second
     * @param since how long it has been reachable, or away
     * @param unseated how long it has been reachable without a seat that it should have
     */
    public record Candidate(
            String id,
            boolean founder,
            boolean reachable,
            Duration since,
            VotingStatus votingStatus,
            Duration unseated,
            Location location) {
        static Candidate unknown(String id) {
            return new Candidate(
                    id, true, false, Duration.ZERO, VotingStatus.ELIGIBLE, Duration.ZERO, Location.UNKNOWN);
        }

        /** Hides that a voter is stopping, so that it is replaced only once it is gone. */
        Candidate asIfItCrashed() {
            return votingStatus == VotingStatus.STOPPING
                    ? new Candidate(id, founder, reachable, since, VotingStatus.ELIGIBLE, unseated, location)
                    : this;
        }

        /** Counts the others that are known to share this part of its location. */
        long neighbors(List<Candidate> others, Function<Location, String> part) {
            String own = part.apply(location);
            return others.stream()
                    .filter(other -> !own.isEmpty() && own.equals(part.apply(other.location())))
                    .count();
        }

        boolean isGone() {
            return !reachable && since.compareTo(REPLACEMENT_DELAY) >= 0;
        }

        boolean lacksSeat() {
            return reachable && votingStatus != VotingStatus.NON_VOTING && unseated.compareTo(UNSEATED_TIMEOUT) >= 0;
        }

        boolean mayBecomeVoter() {
            return reachable && votingStatus == VotingStatus.ELIGIBLE && since.compareTo(VOTE_DELAY) >= 0;
        }
    }

    /**
     * Returns the voters of the next generation, if one should start.
     *
     * <p>Members that stay rank before those that leave. Present voters rank before new ones,
     * unless all voters are reachable and only the new one is a founder. If
     * candidates are lacking but a majority is reachable, seats stay with voters that are gone, or
     * become vacant. With less than a majority, the generation shrinks to an odd number of those
     * that remain. A voter that {@linkplain VotingStatus#STOPPING stops} beside a quorum gives its seat only
     * to a spare.
     *
     * @param members all that the leader knows, itself included
     */
    public static Optional<List<String>> next(Generation present, Collection<Candidate> members, VoterPlan plan) {
        if (isSettled(present, members, plan)) {
            return Optional.empty();
        }
        Map<String, Candidate> known =
                members.stream().collect(Collectors.toMap(Candidate::id, Function.identity(), (one, other) -> one));
        List<Candidate> voters = present.members()
                .map(id -> known.getOrDefault(id, Candidate.unknown(id)))
                .toList();
        long reachableVoters = voters.stream().filter(Candidate::reachable).count();
        if (reachableVoters < present.majority()) {
            return Optional.empty();
        }
        List<Candidate> newcomers = newcomers(present, voters, members, plan);
        boolean seatsStay =
                quorumStays(present, members) && present.voters().size() == plan.seats() && newcomers.isEmpty();
        List<Candidate> seen =
                seatsStay ? voters.stream().map(Candidate::asIfItCrashed).toList() : voters;
        List<String> next = choose(present, seen, newcomers, plan);
        boolean hasQuorum = next.stream()
                        .filter(id -> known.containsKey(id) && known.get(id).reachable())
                        .count()
                > next.size() / 2;
        boolean unseated = voters.stream().anyMatch(Candidate::lacksSeat);
        boolean same = new HashSet<>(next).equals(new HashSet<>(present.voters()));
        return !hasQuorum || (same && !unseated) ? Optional.empty() : Optional.of(next);
    }

    /** Whether a majority of the voters is reachable, can vote, and is not shutting down. */
    public static boolean quorumStays(Generation present, Collection<Candidate> members) {
        return members.stream()
                        .filter(member -> member.reachable()
                                && !member.lacksSeat()
                                && present.voters().contains(member.id()))
                        .filter(voter -> voter.votingStatus() == VotingStatus.ELIGIBLE
                                || voter.votingStatus() == VotingStatus.PREPARING_TO_LEAVE)
                        .count()
                >= present.majority();
    }

    private static List<Candidate> newcomers(
            Generation present, List<Candidate> voters, Collection<Candidate> members, VoterPlan plan) {
        // Most voters of the next generation should have the registers already. A single voter has
        // to hand them over in any case.
        int most =
                present.voters().size() == 1 ? plan.seats() : present.voters().size() - present.majority();
        List<Candidate> rest = new ArrayList<>(members);
        rest.removeIf(member -> !member.mayBecomeVoter() || present.voters().contains(member.id()));
        List<Candidate> seated = new ArrayList<>(voters);
        seated.removeIf(voter -> !stays(voter));
        List<Candidate> chosen = new ArrayList<>();
        while (chosen.size() < most && !rest.isEmpty()) {
            Candidate best = Collections.min(rest, preference(voters, seated));
            rest.remove(best);
            seated.add(best);
            chosen.add(best);
        }
        return chosen;
    }

    /** By rank, then a restarted voter, a host without a voter, a zone without one, the oldest. */
    private static Comparator<Candidate> preference(List<Candidate> voters, List<Candidate> seated) {
        return RANK.thenComparing((Candidate member) -> !shares(member, voters, Location::name))
                .thenComparing(member -> shares(member, seated, Location::host))
                .thenComparing(member -> shares(member, seated, Location::zone))
                .thenComparing(Candidate::since, Comparator.reverseOrder())
                .thenComparing(Candidate::id);
    }

    private static boolean shares(Candidate member, List<Candidate> others, Function<Location, String> part) {
        return member.neighbors(others, part) > 0;
    }

    /** Whether each seat has a voter that no other member would replace. This is the usual case. */
    private static boolean isSettled(Generation present, Collection<Candidate> members, VoterPlan plan) {
        long healthy = members.stream()
                .filter(member -> present.voters().contains(member.id()))
                .filter(voter -> voter.founder() && stays(voter) && !voter.lacksSeat())
                .count();
        return healthy == plan.seats() && present.voters().size() == healthy;
    }

    private static List<String> choose(
            Generation present, List<Candidate> voters, List<Candidate> newcomers, VoterPlan plan) {
        boolean allReachable = voters.stream().allMatch(Candidate::reachable);
        Stream<Candidate> ranked = Stream.concat(
                        voters.stream().filter(VoterSelection::stays),
                        newcomers.stream().filter(newcomer -> allReachable && mayDisplace(newcomer)))
                .sorted(RANK);
        List<String> reachable = Stream.of(
                        ranked.map(Candidate::id),
                        ids(newcomers, newcomer -> !allReachable || !mayDisplace(newcomer)),
                        ids(
                                voters,
                                voter -> !voter.isGone() && voter.votingStatus() == VotingStatus.PREPARING_TO_LEAVE))
                .flatMap(Function.identity())
                .toList();
        int seats = plan.seats();
        if (reachable.size() <= seats / 2) {
            return reachable.subList(0, reachable.isEmpty() ? 0 : (reachable.size() - 1) / 2 * 2 + 1);
        }
        List<String> next = new ArrayList<>(reachable.subList(0, Math.min(seats, reachable.size())));
        ids(
                        voters,
                        voter -> voter.votingStatus() == VotingStatus.STOPPING
                                || (voter.isGone() && voter.votingStatus() != VotingStatus.LEAVING))
                .limit(seats - next.size())
                .forEach(next::add);
        return Generation.withVacant(inPresentOrder(present, next), seats);
    }

    private static boolean mayDisplace(Candidate newcomer) {
        return newcomer.founder() && newcomer.since().compareTo(DISPLACEMENT_DELAY) >= 0;
    }

    private static boolean stays(Candidate voter) {
        return !voter.isGone() && voter.votingStatus() == VotingStatus.ELIGIBLE;
    }

    private static Stream<String> ids(List<Candidate> voters, Predicate<Candidate> filter) {
        return voters.stream().filter(filter).map(Candidate::id);
    }

    /** Leaves voters at their places, so that generations are easy to compare. */
    private static List<String> inPresentOrder(Generation present, List<String> next) {
        return Stream.concat(
                        present.voters().stream().filter(next::contains),
                        next.stream().filter(id -> !present.voters().contains(id)))
                .toList();
    }
}
