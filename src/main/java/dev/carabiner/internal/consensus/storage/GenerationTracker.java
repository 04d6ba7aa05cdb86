package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the latest generation that this member has reached, and decides which one it takes part
 * in. A member never returns to an earlier generation, and never has two seats in one.
 */
public final class GenerationTracker {
    private final String self;
    /** The number of the latest generation that this member has reached, for each group. */
    private final Map<String, Long> reached = new HashMap<>();

    /** The groups that this member has left, and that may have served with it in their quorum. */
    private final Set<String> served = new HashSet<>();
    /** For each group, its value in {@link #reached} when this member last gave up a seat there. */
    private final Map<String, Long> givenUp = new HashMap<>();

    /** The group that this member left last; empty if there is none. */
    private String lastLeftGroup = "";

    private Optional<Packet.Start> latest = Optional.empty();
    /** Whether this member has the registers with which the latest generation begins. */
    private boolean hasRegisters;

    private boolean committed;

    /**
     * @param self the id of this member in the consensus
     */
    public GenerationTracker(String self) {
        this.self = self;
    }

    /** Restores the state that an earlier incarnation with the same data directory has stored. */
    void restore(
            LeftGroups before, Optional<SeatState> seat, Optional<Packet.Start> copy, Optional<Generation> followed) {
        givenUp.putAll(before.reached());
        reached.putAll(givenUp);
        served.addAll(before.served());
        lastLeftGroup = before.last();
        latest = seat.map(SeatState::start)
                .or(() -> copy)
                .or(() -> followed.map(generation -> new Packet.Start(generation, "", new Registers())));
        present().ifPresent(present -> reached.put(present.group(), present.number()));
        hasRegisters = seat.isPresent() || copy.isPresent();
        // The leader of a first generation appends the opening entry only after its first commit.
        committed = seat.filter(
                        state -> state.generation().isFirst() && state.entries().size() >= Generation.OPENING_INDEX)
                .isPresent();
    }

    public LeftGroups leftGroups() {
        return new LeftGroups(givenUp, served, lastLeftGroup);
    }

    /**
     * Moves to a generation for which this member has the initial registers.
     *
     * @return whether the generation {@linkplain #isLater is later}, and so became the present one.
     *     The caller then ends its seat, and takes a new one if it is a voter of this generation
     */
    public boolean begin(Packet.Start start) {
        return advanceTo(start, true);
    }

    /**
     * Moves to a generation in which this member does not vote, and only needs to know the leader.
     *
     * @return whether the generation {@linkplain #isLater is later}, and so became the present one
     */
    public boolean follow(Generation generation) {
        return advanceTo(new Packet.Start(generation, "", new Registers()), false);
    }

    private boolean advanceTo(Packet.Start start, boolean withRegisters) {
        if (!isLater(start.generation())) {
            return false;
        }
        latest = Optional.of(start);
        hasRegisters = withRegisters;
        reached.put(start.generation().group(), start.generation().number());
        committed = false;
        return true;
    }

    /**
     * Records an announcement that the present generation has committed.
     *
     * @return whether the announced generation {@linkplain #isLater is later}
     */
    public boolean onAnnounced(Generation generation, boolean hasCommitted) {
        committed |= hasCommitted && isPresent(generation);
        return isLater(generation);
    }

    /** Returns the group that this member left last; empty if there is none. */
    public String lastLeftGroup() {
        return lastLeftGroup;
    }

    /** Returns the latest generation of a group in which this member can take no new seat. */
    public long reached(String group) {
        return reached.getOrDefault(group, 0L);
    }

    /** Whether this member has not reached this generation yet, and belongs to no other group. */
    public boolean isLater(Generation generation) {
        return !isForeign(generation) && generation.number() > reached.getOrDefault(generation.group(), -1L);
    }

    public boolean isPresent(Generation generation) {
        return latest.filter(start -> start.generation().equals(generation)).isPresent();
    }

    /** Whether this generation belongs to another group than the present one. */
    public boolean isForeign(Generation generation) {
        return latest.filter(start -> !start.generation().group().equals(generation.group()))
                .isPresent();
    }

    /**
     * Gives up this member's seat in a generation of a group to which the member does not belong.
     *
     * @param evenUntaken whether to give up the seat even if this member could still take it
     * @return the packet for that group's members; empty if this member has no seat to give up
     *     there, or may still take it
     */
    public Optional<Packet.Left> renounce(Generation generation, boolean evenUntaken) {
        String group = generation.group();
        if ((latest.isPresent() && !isForeign(generation))
                || !generation.voters().contains(self)) {
            return Optional.empty();
        }
        if (evenUntaken) {
            givenUp.put(group, reached.merge(group, generation.number(), Math::max));
        }
        return reached(group) < generation.number()
                ? Optional.empty()
                : Optional.of(new Packet.Left(group, reached(group), served.contains(group)));
    }

    /**
     * Forgets the present group, to join another one. The member can return in a later generation.
     *
     * @param mayHaveServed whether the group may have served with this member in its quorum
     */
    public void leave(boolean mayHaveServed) {
        present().filter(present -> mayHaveServed).ifPresent(present -> served.add(present.group()));
        // Only a voter is barred from the generation that it leaves. Others may reach it again.
        latest.map(Packet.Start::generation)
                .filter(present -> !isVoter())
                .ifPresent(present -> reached.put(present.group(), present.number() - 1));
        present().ifPresent(present -> givenUp.put(present.group(), reached(present.group())));
        lastLeftGroup = latest.map(start -> start.generation().group()).orElse(lastLeftGroup);
        latest = Optional.empty();
        committed = false;
    }

    /** Records that the present generation has committed an entry. */
    public void markCommitted() {
        committed = true;
    }

    public boolean hasCommitted() {
        return committed;
    }

    public boolean isVoter() {
        return latest.filter(start -> start.generation().voters().contains(self))
                .isPresent();
    }

    public Optional<Generation> present() {
        return latest.map(Packet.Start::generation);
    }

    /** Returns the present generation with its initial registers, if this member has them. */
    public Optional<Packet.Start> start() {
        return latest.filter(start -> hasRegisters);
    }
}
