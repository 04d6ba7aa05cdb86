package dev.carabiner.internal.consensus.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.VoterSelection.Candidate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PromotionTest {
    private static final Map<String, Integer> PREFERRED = Map.of("p", 9);

    @Test
    void spare_replacesTheLowestPriority_andRatherAFollower() {
        assertThat(next(PREFERRED, "a b c p")).contains("a p c");
        assertThat(next(Map.of("p", 5, "a", 9, "b", 1), "a b c p")).contains("a b p");
        assertThat(next(Map.of("p", 5, "a", 5, "b", 5, "c", 5), "a b c p")).isEmpty();
    }

    @Test
    void spare_neverNarrowsTheSpreadOverZones() {
        assertThat(next(PREFERRED, "a1 b2 c3 p1")).contains("p b c");
        assertThat(next(PREFERRED, "a1 b2 c1 p3")).contains("a b p");
        assertThat(next(Map.of("p", 9, "a", 9), "a1 b2 c3 p1")).isEmpty();
        assertThat(next(Map.of("p", 9, "a", 9, "b", 9), "a1 b1 c2 d2 e3 p1")).isEmpty();
    }

    @Test
    void spare_onTheHostOfAVoter_replacesThatOne() {
        Location shared = new Location("", "host", "");
        List<Candidate> members = new ArrayList<>(members("a b"));
        members.addAll(List.of(member("c", true, shared), member("p", true, shared)));

        assertThat(next(PREFERRED, members, ids(members))).contains("a b p");
    }

    @Test
    void promotion_needsAFitSpare_andFitVotersThatStay() {
        List<Candidate> members = members("a b c p");

        assertThat(next(PREFERRED, members, List.of("a", "b", "c"))).isEmpty();
        assertThat(next(PREFERRED, members, List.of("a", "p"))).isEmpty();
        assertThat(next(PREFERRED, members, List.of("a", "b", "p"))).contains("a b p");
    }

    @Test
    void spare_thatMustNotVote_isNotPromoted() {
        List<Candidate> members = new ArrayList<>(members("a b c"));
        members.add(new Candidate(
                "p", true, true, Duration.ofMinutes(1), VotingStatus.NON_VOTING, Duration.ZERO, Location.UNKNOWN));

        assertThat(next(PREFERRED, members, ids(members))).isEmpty();
    }

    @Test
    void promotions_end_andTheSelectionOfVotersUndoesNone() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            List<Candidate> members = new ArrayList<>();
            Map<String, Integer> priorities = new HashMap<>();
            for (int i = 0; i < 7; i++) {
                String id = "n" + i;
                members.add(member(
                        id, random.nextBoolean(), new Location(id, "h" + random.nextInt(7), "z" + random.nextInt(3))));
                priorities.put(id, random.nextInt(3));
            }
            VoterPlan plan = new VoterPlan(random.nextBoolean() ? 3 : 5);
            List<Set<String>> chosen = new ArrayList<>();
            Optional<List<String>> next = Optional.of(ids(members).subList(0, plan.seats()));
            while (next.isPresent()) {
                List<String> voters = next.get();
                assertThat(chosen).as("run %d", run).doesNotContain(Set.copyOf(voters));
                chosen.add(Set.copyOf(voters));
                Promotion promotion = new Promotion(voters.get(0), priorities, priorities.keySet());
                next = VoterSelection.next(new Generation("0/g", 1, voters), members, plan)
                        .or(() -> promotion.next(voters, members));
            }
        }
    }

    private static Optional<String> next(Map<String, Integer> priorities, String members) {
        return next(priorities, members(members), ids(members(members)));
    }

    /** The first member leads, and the last is the spare. */
    private static Optional<String> next(Map<String, Integer> priorities, List<Candidate> members, List<String> fit) {
        return new Promotion("a", priorities, Set.copyOf(fit))
                .next(ids(members).subList(0, members.size() - 1), members)
                .map(voters -> String.join(" ", voters));
    }

    /** Each word is a letter for the id, and perhaps a digit for the zone. */
    private static List<Candidate> members(String words) {
        return Stream.of(words.split(" ", -1))
                .map(word -> member(word.substring(0, 1), true, new Location("", "", word.substring(1))))
                .toList();
    }

    private static Candidate member(String id, boolean founder, Location location) {
        return new Candidate(id, founder, true, Duration.ofMinutes(1), VotingStatus.ELIGIBLE, Duration.ZERO, location);
    }

    private static List<String> ids(List<Candidate> members) {
        return members.stream().map(Candidate::id).toList();
    }
}
