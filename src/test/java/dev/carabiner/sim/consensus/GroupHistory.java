package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.voters.MemberLiveness;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupHosts.Member;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sees how groups begin and end in a {@link GroupSimulation}, and checks:
 *
 * <ul>
 *   <li><b>Dissolved</b>: a group dissolves, and a voter gives up its registers, only for a group that
 *       has committed after the two met.
 *   <li><b>LostWrite</b>: a member that goes on alone keeps all that it has applied. Without an
 *       operator, it keeps all that its group has committed, and ever will. The only voter keeps all
 *       that it has confirmed.
 *   <li><b>EmptyGroup</b>: no member begins an empty group while it hears a voter.
 *   <li><b>SecondGroup</b>: once the only voter has confirmed a write, no other group begins.
 *   <li><b>SecondQuorum</b>: no group begins to serve while another one can, where that is promised.
 * </ul>
 */
final class GroupHistory implements ConsensusListener {
    static final String REGISTER = "count";

    private final Setup setup;
    private final SimScheduler scheduler;
    private final GroupHosts hosts;
    private final Map<String, Group> groups = new HashMap<>();
    private final Map<String, Part> parts = new HashMap<>();
    private final Set<Generation> served = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> reached = new TreeMap<>();
    private long confirmed;

    private static final class Group {
        /** When a member of this group first heard one of each other group. */
        final Map<String, Long> metNanos = new HashMap<>();

        Version lastCommit = Version.NONE;
        long lastCommitNanos;
        long lastGeneration;
        long count;
        /** The count with which a member has gone on alone that must have had everything. */
        long finalCount = Long.MAX_VALUE;
    }

    /** What one process has done in its present group. */
    private static final class Part {
        long count;
        Version applied = Version.NONE;
        /** When it has applied the seal that ends its group. */
        long mustLeaveNanos = -1;

        /** What it has just given up, unless it goes on alone with that. */
        Optional<String> givenUp = Optional.empty();

        /** The group from which an operator has asked it to begin anew. */
        String chosenIn = "";

        String leftGroup = "";
        /** When it left that group with its registers. A group that it begins at that moment goes on with them. */
        long leftNanos = -1;

        /** Until when it knows of a voter that keeps registers. */
        long hearsVoterUntilNanos;
    }

    GroupHistory(Setup setup, SimScheduler scheduler, GroupHosts hosts) {
        this.setup = setup;
        this.scheduler = scheduler;
        this.hosts = hosts;
    }

    static long count(OperationResult.Applied read) {
        return read.value().map(value -> value.getLong(0)).orElse(0L);
    }

    /** Returns each violation, with the name of its check in front. */
    List<String> violations() {
        return violations;
    }

    /** Returns how often the run has met each rare event. */
    Map<String, Integer> reached() {
        return reached;
    }

    void reach(String event) {
        reached.merge(event, 1, Integer::sum);
    }

    void violate(String check, String what) {
        scheduler.note(check + ": " + what);
        violations.add(check + ": " + what);
    }

    /** Returns the highest count whose write was answered. */
    long confirmed() {
        return confirmed;
    }

    void confirms(long count) {
        confirmed = Math.max(confirmed, count);
    }

    /** @param least what was {@linkplain #confirmed confirmed} when the read began */
    void reads(String member, long count, long least) {
        if (setup.hasOneVoter() && count < least) {
            violate("LostWrite", member + " reads " + count + " after " + least + " was confirmed");
        }
    }

    /** A process starts. It may lack entries that the last one with this id has applied. */
    void starts(String member) {
        parts.remove(member);
    }

    /** An operator asks a voter to begin anew from its present group. */
    void operatorChooses(String voter) {
        part(voter).chosenIn = hosts.life(voter).group();
    }

    /** Whether no later generation of its group has begun. */
    boolean isLast(Generation generation) {
        return group(generation.group()).lastGeneration == generation.number();
    }

    /** Whether so many living members have a seat in one generation that they can serve. */
    boolean hasQuorum() {
        return served.stream().anyMatch(this::hasQuorum);
    }

    /** A member of one group gets a packet from a member of another one, or the same. Empty stands for no group. */
    void hears(String receiving, String sending) {
        if (!receiving.equals(sending) && !receiving.isEmpty() && !sending.isEmpty()) {
            group(receiving).metNanos.putIfAbsent(sending, scheduler.nowNanos());
        }
    }

    void hearsWhileFresh(String member, String from, Packet.Announcement news) {
        if (news.committed() && news.generation().voters().contains(from)) {
            part(member).hearsVoterUntilNanos = scheduler.nowNanos() + MemberLiveness.SILENCE_TIMEOUT.toNanos();
        }
    }

    private Group group(String id) {
        return groups.computeIfAbsent(id, first -> new Group());
    }

    private Part part(String member) {
        return parts.computeIfAbsent(member, first -> new Part());
    }

    @Override
    public void onGeneration(String member, Generation generation, Object registers) {
        scheduler.note(member + " begins " + generation + " " + generation.voters());
        long count = count(
                (OperationResult.Applied) ((Registers) registers).apply(Version.NONE, new Operation.Read(REGISTER)));
        Group group = group(generation.group());
        Part part = part(member);
        if (group.lastGeneration == 0 && setup.hasOneVoter() && confirmed > 0) {
            violate("SecondGroup", member + " begins " + generation);
        } else if (group.lastGeneration == 0 && part.leftNanos == scheduler.nowNanos()) {
            goesOnAlone(member, part, count);
        } else if (group.lastGeneration == 0 && scheduler.nowNanos() < part.hearsVoterUntilNanos) {
            violate("EmptyGroup", member + " begins " + generation + " beside a voter");
        }

        part.count = count;
        group.count = Math.max(group.count, count);
        group.lastGeneration = Math.max(group.lastGeneration, generation.number());
    }

    private void goesOnAlone(String member, Part part, long count) {
        part.givenUp = Optional.empty();
        boolean told = part.chosenIn.equals(part.leftGroup);
        reach(told ? "begun anew" : "gone on alone");
        Group before = group(part.leftGroup);
        if (!told) {
            before.finalCount = count;
        }
        if (count < part.count || before.finalCount < before.count) {
            violate("LostWrite", member + " goes on with " + count + ", and its group has " + before.count);
        }
    }

    @Override
    public void onLeave(String member, Generation generation) {
        scheduler.note(member + " leaves " + generation);
        Part part = part(member);
        boolean open = part.applied.compareTo(new Version(generation.number(), Generation.OPENING_INDEX)) >= 0;
        boolean keeps = hosts.life(member).consensus().hasSeat() && (open || !generation.isFirst());
        boolean freely = part.mustLeaveNanos != scheduler.nowNanos();
        if (keeps && freely) {
            boolean outlived = isOutlived(generation.group());
            part.givenUp = Optional.of(member + " gives up its seat in " + generation);
            scheduler.world().run(() -> part.givenUp.ifPresent(what -> givesWay(outlived, what)));
        }
        part.applied = Version.NONE;
        part.leftGroup = generation.group();
        part.leftNanos = freely ? scheduler.nowNanos() : -1;
    }

    private boolean isOutlived(String id) {
        return group(id).metNanos.entrySet().stream()
                .anyMatch(met -> group(met.getKey()).lastCommitNanos >= met.getValue());
    }

    private void givesWay(boolean outlived, String what) {
        reach("given way");
        if (!outlived) {
            violate("Dissolved", what + ", though no other group has committed since they met");
        }
    }

    @Override
    public void onApplied(String id, Version at, Operation operation, OperationResult answer) {
        Member member = hosts.life(id);
        Generation generation = member.consensus().generation().orElseThrow();
        Group group = group(generation.group());
        Part part = part(id);
        boolean first = at.compareTo(group.lastCommit) > 0;
        if (first) {
            group.lastCommit = at;
            group.lastCommitNanos = scheduler.nowNanos();
            commits(generation, at);
        }
        if (operation instanceof Operation.Seal seal
                && seal.voters().isEmpty()
                && answer instanceof OperationResult.Applied) {
            part.mustLeaveNanos = scheduler.nowNanos();
            if (first) {
                givesWay(isOutlived(generation.group()), generation + " dissolves");
            }
        }
        if (member.failing) {
            member.failing = false;
            scheduler.note(id + " fails to apply " + at);
            reach("failed applies");
            throw new OutOfMemoryError("simulated");
        }
        part.applied = at;
        if (operation instanceof Operation.Write write
                && write.register().equals(REGISTER)
                && answer instanceof OperationResult.Applied done
                && done.version().equals(at)) {
            part.count = write.next().getLong(0);
            group.count = Math.max(group.count, part.count);
            if (part.count > group.finalCount) {
                violate("LostWrite", generation + " writes " + part.count + " after a member has gone on alone");
            }
        }
    }

    private void commits(Generation generation, Version at) {
        boolean open = !generation.isFirst() || at.index() >= Generation.OPENING_INDEX;
        if (!open || setup.plan().parks(generation) || !served.add(generation)) {
            return;
        }
        scheduler.note(generation + " serves with " + generation.voters());
        Optional<Generation> other = served.stream()
                .filter(each -> !each.group().equals(generation.group()) && hasQuorum(each))
                .findAny();
        if (other.isPresent()) {
            reach("second quorums");
            if (setup.promisesOneQuorum()) {
                violate("SecondQuorum", generation + " beside " + other.get());
            }
        }
    }

    private boolean hasQuorum(Generation generation) {
        long seated = hosts.living().stream()
                .map(member -> member.consensus())
                .filter(one -> one.hasSeat() && one.generation().equals(Optional.of(generation)))
                .count();
        return seated >= generation.majority();
    }
}
