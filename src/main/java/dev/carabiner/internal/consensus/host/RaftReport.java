package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.RaftStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the state of the consensus to operators, with the next step if one is needed. */
final class RaftReport {
    private final VoterPlan plan;
    private final Generation generation;
    private final ConsensusStatus status;
    private final List<String> missing;
    private final List<RaftStatus.Survivor> survivors;
    private final Function<String, Incarnation> incarnations;
    private final List<String> durable;
    private final UnaryOperator<String> names;

    private RaftReport(
            VoterPlan plan,
            Generation generation,
            ConsensusStatus status,
            List<RaftStatus.Survivor> survivors,
            UnaryOperator<String> names,
            Function<String, Incarnation> incarnations) {
        this.plan = plan;
        this.incarnations = incarnations;
        // A voter that is proven out has lost its directory, or the journal in it.
        this.durable = generation
                .members()
                .filter(voter -> VoterIds.isDurable(voter) && !status.out().contains(voter))
                .toList();
        this.generation = generation;
        this.status = status;
        this.survivors = survivors;
        this.names = names;
        this.missing =
                labels(generation.members().filter(voter -> !status.present().contains(voter)));
    }

    /**
     * Returns the status for {@code cluster.get}.
     *
     * @param names returns the name of a member
     * @param processes returns a member's incarnation; empty for a disconnected durable one
     */
    static RaftStatus of(
            ConsensusStatus status,
            VoterPlan plan,
            JoinList joinList,
            UnaryOperator<String> names,
            Function<String, Optional<Incarnation>> processes) {
        Function<String, Incarnation> incarnations =
                id -> processes.apply(id).orElseGet(() -> new Incarnation(names.apply(id), names.apply(id)));
        List<RaftStatus.Survivor> survivors = status.survivors().stream()
                .map(voter -> new RaftStatus.Survivor(incarnations.apply(voter).id(), names.apply(voter)))
                .toList();
        if (status.generation().isPresent()) {
            return new RaftReport(plan, status.generation().get(), status, survivors, names, incarnations).status();
        }
        Optional<String> loss = survivors.stream()
                .findFirst()
                .map(RaftReport::waiting)
                .or(() -> status.lastVoter().map(names).map(RaftReport::reportedSurvivor));
        return new RaftStatus(
                loss.isPresent() ? State.LOST : State.FORMING,
                survivors.size(),
                plan.seats(),
                0,
                loss.orElseGet(() -> forming(status, plan, joinList)),
                Optional.empty(),
                survivors,
                Optional.empty());
    }

    /** Returns the status of a member that cannot write its journal. */
    static RaftStatus withFailedDisk(RaftStatus plain, String failure) {
        String disk = failure + ". This member does not vote, and retries every 5 s";
        boolean alone =
                plain.group().filter(group -> group.voters().size() == 1).isPresent() && plain.isLost();
        return new RaftStatus(
                plain.state(),
                plain.members(),
                plain.required(),
                plain.survives(),
                (alone ? "nothing is granted, renewed or released" : plain.explanation()) + ". " + disk,
                plain.group(),
                plain.survivors(),
                Optional.of(failure));
    }

    /** A durable voter may return at any address. Of any other, which an old journal can name, only the address is kept. */
    private List<String> labels(Stream<String> voters) {
        return voters.map(voter -> VoterIds.isDurable(voter)
                        ? names.apply(voter)
                        : incarnations.apply(voter).address())
                .sorted()
                .toList();
    }

    private static String waiting(RaftStatus.Survivor survivor) {
        return "waiting for an operator: most voters have lost their state, so nothing is granted, renewed or"
                + " released. The voter " + survivor.name() + " still has the leases and counters, except perhaps"
                + " for their latest changes. Start all members that may have more. To go on with them, run: carabiner cluster --begin-anew "
                + ShellWords.quote(survivor.name());
    }

    private static String reportedSurvivor(String voter) {
        return "no quorum: nothing is granted, renewed or released. The voter " + voter + " still has the leases."
                + " Start the other voters again, if they are down; this message then names the next step. If it"
                + " does not, run carabiner cluster with the --url of " + voter;
    }

    private static String forming(ConsensusStatus status, VoterPlan plan, JoinList joinList) {
        return switch (joinList) {
            case NON_VOTER ->
                "waiting for the voters; this member does not vote, because it has no data.dir, or cluster.vote is false."
                        + " It looks for them at cluster.join, or else near the default ports of its cluster.host";
            case TOO_SHORT ->
                "waiting for a cluster to join; to form one, list " + plan.seats() + " members in cluster.join,"
                        + " or start exactly one member with --form (cluster.form)";
            case WITHOUT_THIS_MEMBER ->
                "waiting for the members listed in cluster.join, because this member is not one of them";
            case SUFFICIENT ->
                plan.seats() == 1
                        ? "looking for other members"
                        : "waiting for " + status.needed() + " members, " + status.ready() + " here"
                                + (status.incompatible() == 0
                                        ? ""
                                        : ", " + status.incompatible() + " with a different cluster.join or no vote");
        };
    }

    private RaftStatus status() {
        List<String> slow = status.slow().stream().map(names).sorted().toList();
        List<String> starved = status.starved().stream().map(names).sorted().toList();
        State state = state();
        int present = status.present().size();
        int survives =
                state == State.WHOLE || state == State.DEGRADED ? Math.max(0, present - generation.majority()) : 0;
        return new RaftStatus(
                state,
                present,
                plan.seats(),
                survives,
                explanation(state) + (state == State.LOST ? "" : slowDisks(slow) + starvation(starved)),
                Optional.of(new RaftStatus.Group(
                        generation.group(),
                        generation.age(),
                        Instant.ofEpochMilli(generation.bornMillis()),
                        generation.members().map(this::id).toList(),
                        durable.stream().map(this::id).toList(),
                        missing,
                        generation.members().map(names).toList(),
                        slow,
                        starved,
                        status.priorities().entrySet().stream()
                                .collect(Collectors.toMap(
                                        each -> names.apply(each.getKey()), Map.Entry::getValue, Math::max)),
                        status.leader().map(this::id))),
                survivors,
                Optional.empty());
    }

    private State state() {
        if (!survivors.isEmpty()) {
            return State.LOST;
        }
        if (plan.parks(generation)) {
            return State.PARKED;
        }
        if (status.leader().isEmpty()) {
            return status.hasMajority() ? State.SILENT : State.LOST;
        }
        if (generation.voters().size() > plan.seats()) {
            return State.DEGRADED;
        }
        return plan.seats() == 1 || status.present().size() >= plan.seats() ? State.WHOLE : State.DEGRADED;
    }

    private String explanation(State state) {
        int present = status.present().size();
        String here = present + " of "
                + Math.max(plan.seats(), generation.voters().size()) + " voters are present"
                + (missing.isEmpty() ? "" : ", missing " + String.join(", ", missing));
        return switch (state) {
            case FORMING -> throw new AssertionError("a group that has formed");
            case WHOLE ->
                plan.seats() == 1
                        ? "the only voter is present; leases survive its restart, but not the loss of its disk"
                        : "all " + present + " voters are present";
            case DEGRADED ->
                here
                        + (generation.voters().size() > plan.seats()
                                ? "; going down to " + plan.seats() + " voters: stop no member yet"
                                : "; the next member to join or return fills the vacancy");
            case PARKED ->
                !status.hasMajority() && !durable.isEmpty()
                        ? "nothing is granted, renewed or released. " + awaitingDirectories(missing)
                        : "too few members: " + here + "; nothing is granted until " + plan.majority()
                                + " are present. Leases are kept";
            case SILENT -> "no leader at the moment, " + here + ": an election is in progress";
            case LOST ->
                survivors.isEmpty() ? "no quorum, " + here + ": " + withoutQuorum() : waiting(survivors.get(0));
        };
    }

    private static String slowDisks(List<String> slow) {
        return slow.isEmpty()
                ? ""
                : slow.size() == 1
                        ? ". The disk of " + slow.get(0) + " is slow"
                        : ". The disks of " + String.join(", ", slow) + " are slow";
    }

    private static String starvation(List<String> starved) {
        return starved.isEmpty() ? "" : ". Processor time is short at " + String.join(", ", starved);
    }

    private String withoutQuorum() {
        List<String> awaited = labels(generation
                .members()
                .filter(voter ->
                        !status.present().contains(voter) && !status.out().contains(voter)));
        String out = status.out().isEmpty()
                ? ""
                : "The state of " + String.join(", ", labels(status.out().stream())) + " is lost. ";
        List<String> stored =
                labels(durable.stream().filter(voter -> !status.present().contains(voter)));
        if (!stored.isEmpty() && status.present().size() + stored.size() >= generation.majority()) {
            return "nothing is granted, renewed or released. " + out + awaitingDirectories(stored);
        }
        String lost = stored.isEmpty()
                ? ""
                : "If the directory of " + String.join(" or ", stored)
                        + " is lost for good, start that member with an empty one. ";
        String step = awaited.isEmpty()
                ? "The next step follows in a moment. If it does not, run carabiner cluster with the --url of a"
                        + " voter that is present"
                : "Waiting for " + String.join(", ", awaited) + ". If a member still runs there, reconnect it, and"
                        + " service resumes by itself. If not, start it again, at that address or under its name in"
                        + " cluster.join; this message then names the next step. As a last resort, stop all"
                        + " members, then start them"
                        + (durable.isEmpty() ? "" : " with empty data directories")
                        + ": that loses all leases";
        return "nothing is granted, renewed or released. " + out + lost + step;
    }

    private static String awaitingDirectories(List<String> awaited) {
        return "The leases are on disk. Start or reconnect " + String.join(", ", awaited)
                + (awaited.size() == 1 ? " with its data directory" : " with their data directories")
                + ", and service resumes by itself. If a directory is lost for good, start its member under the"
                + " same name with an empty one";
    }

    private String id(String voter) {
        return incarnations.apply(voter).id();
    }
}
