package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.consensus.ConsensusStatus;
import dev.carabiner.internal.consensus.Generation;
import dev.carabiner.internal.consensus.VoterPlan;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Tells people how the registers stand. */
final class RaftReport {
    private final VoterPlan plan;
    private final Generation generation;
    private final ConsensusStatus status;
    private final List<String> missing;
    private final List<RaftStatus.Survivor> survivors;

    private RaftReport(
            VoterPlan plan, Generation generation, ConsensusStatus status, List<RaftStatus.Survivor> survivors) {
        this.plan = plan;
        this.generation = generation;
        this.status = status;
        this.survivors = survivors;
        this.missing =
                addresses(generation.members().filter(voter -> !status.present().contains(voter)));
    }

    /** Describes the state, with the members by the names that {@code names} has for their lives. */
    static RaftStatus of(ConsensusStatus status, VoterPlan plan, JoinList joinList, UnaryOperator<String> names) {
        List<RaftStatus.Survivor> survivors = status.survivors().stream()
                .map(voter -> new RaftStatus.Survivor(id(voter), names.apply(voter)))
                .toList();
        if (status.generation().isPresent()) {
            return new RaftReport(plan, status.generation().get(), status, survivors).status();
        }
        Optional<String> loss = survivors.stream()
                .findFirst()
                .map(RaftReport::waiting)
                .or(() -> status.lastVoter().map(names).map(RaftReport::hearsay));
        return new RaftStatus(
                loss.isPresent() ? State.LOST : State.FORMING,
                survivors.size(),
                plan.seats(),
                0,
                loss.orElseGet(() -> forming(status, plan, joinList)),
                Optional.empty(),
                survivors);
    }

    private static List<String> addresses(Stream<String> voters) {
        return voters.map(voter -> Life.of(voter).address()).sorted().toList();
    }

    private static String waiting(RaftStatus.Survivor survivor) {
        return "waiting for an operator: most voters have lost their state, so nothing is granted, renewed or"
                + " released. The voter " + survivor.name() + " still has the leases and counters, except perhaps"
                + " for their latest changes. To go on with them, run: carabiner cluster --begin-anew "
                + ShellWords.quote(survivor.name());
    }

    private static String hearsay(String voter) {
        return "no quorum: nothing is granted, renewed or released. The voter " + voter + " still has the leases."
                + " Start the other voters again, if they are down; this message then names the next step. If it"
                + " does not, run carabiner cluster with the --url of " + voter;
    }

    private static String forming(ConsensusStatus status, VoterPlan plan, JoinList joinList) {
        if (!plan.strict()) {
            return "looking for other members";
        }
        if (joinList == JoinList.TOO_SHORT) {
            return "waiting for a cluster to join; to form one, list " + plan.seats() + " members in cluster.join,"
                    + " or start exactly one member with --form (cluster.form)";
        }
        return joinList == JoinList.WITHOUT_THIS_MEMBER
                ? "waiting for the members listed in cluster.join, because this member is not one of them"
                : "waiting for " + status.needed() + " members, " + status.ready() + " here"
                        + (status.strangers() == 0 ? "" : ", " + status.strangers() + " with a different cluster.join");
    }

    private RaftStatus status() {
        State state = state();
        int present = status.present().size();
        int survives = state == State.WHOLE || state == State.DEGRADED ? survivable(present) : 0;
        return new RaftStatus(
                state,
                present,
                plan.strict() ? plan.seats() : (int) generation.members().count(),
                survives,
                explanation(state),
                Optional.of(new RaftStatus.Group(
                        generation.group(),
                        generation.age(),
                        Instant.ofEpochMilli(generation.bornMillis()),
                        generation.members().map(RaftReport::id).toList(),
                        missing,
                        status.leader().map(RaftReport::id))),
                survivors);
    }

    private int survivable(int present) {
        // Two members that are not bound to be three go on when one has ended.
        return !plan.strict() && present == 2 ? 1 : Math.max(0, present - generation.majority());
    }

    private State state() {
        if (!survivors.isEmpty()) {
            return State.LOST;
        }
        if (plan.strict() && generation.voters().size() < plan.seats()) {
            return State.PARKED;
        }
        if (status.leader().isEmpty()) {
            return status.hasMajority() ? State.SILENT : State.LOST;
        }
        boolean whole = plan.strict() ? status.present().size() >= plan.seats() : missing.isEmpty();
        return whole ? State.WHOLE : State.DEGRADED;
    }

    private String explanation(State state) {
        int present = status.present().size();
        String here = present + " of " + plan.seats() + " voters are present"
                + (missing.isEmpty() ? "" : ", missing " + String.join(", ", missing));
        return switch (state) {
            case FORMING -> throw new AssertionError("a group that has formed");
            case WHOLE -> whole(present);
            case DEGRADED -> here + "; the next member to join or return fills the vacancy";
            case PARKED ->
                "too few members: " + here + "; nothing is granted until " + plan.majority()
                        + " are present. Leases are kept";
            case SILENT -> "no leader at the moment, " + here + ": an election is in progress";
            case LOST ->
                survivors.isEmpty() ? "no quorum, " + here + ": " + withoutQuorum() : waiting(survivors.get(0));
        };
    }

    private String withoutQuorum() {
        List<String> awaited = addresses(generation
                .members()
                .filter(voter ->
                        !status.present().contains(voter) && !status.out().contains(voter)));
        String out = status.out().isEmpty()
                ? ""
                : "The state of " + String.join(", ", addresses(status.out().stream())) + " is lost. ";
        String step = awaited.isEmpty()
                // Beside a member of format 3, only the voters themselves find out.
                ? "The next step follows in a moment. If it does not, run carabiner cluster with the --url of a"
                        + " voter that is present"
                : "Waiting for " + String.join(", ", awaited) + ". If a member still runs there, reconnect it, and"
                        + " service resumes by itself. If not, start it again, at that address or under its name in"
                        + " cluster.join; this message then names the next step. As a last resort, stop all"
                        + " members, then start them: that loses all leases";
        return "nothing is granted, renewed or released. " + out + step;
    }

    private String whole(int present) {
        return switch (present) {
            case 1 -> "one member keeps the registers; if it dies, all leases are lost. Run three members";
            case 2 ->
                "two members keep the registers; a partition between them can grant a lock twice. Run three members";
            default -> "all " + present + " voters are present";
        };
    }

    private static String id(String voter) {
        return Life.of(voter).id();
    }
}
