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
 * Knows the latest generation that this member has reached, and decides which one it takes part in.
 * A member never goes back, and never has a second seat in one generation.
 */
public final class GenerationTracker {
    private final String self;
    /** The number of the latest generation that this member has reached, for each group. */
    private final Map<String, Long> reached = new HashMap<>();

    /** The groups that may have served with the help of this member, among those that it has left. */
    private final Set<String> served = new HashSet<>();
    /** What {@link #reached} said of a group when this member last gave up a seat in it. */
    private final Map<String, Long> givenUp = new HashMap<>();

    /** The group that this member left last; empty if there is none. */
    private String left = "";

    private Optional<Packet.Start> latest = Optional.empty();
    /** Whether this member has the registers with which that generation begins. */
    private boolean holds;

    private boolean committed;

    /** @param self the id of this life of the member */
    public GenerationTracker(String self) {
        this.self = self;
    }

    /** Goes on where an earlier process with the same id has stopped. */
    void restore(
            LeftGroups before, Optional<SeatState> seat, Optional<Packet.Start> copy, Optional<Generation> followed) {
        givenUp.putAll(before.reached());
        reached.putAll(givenUp);
        served.addAll(before.served());
        left = before.last();
        latest = seat.map(SeatState::start)
                .or(() -> copy)
                .or(() -> followed.map(generation -> new Packet.Start(generation, "", new Registers())));
        present().ifPresent(present -> reached.put(present.group(), present.number()));
        holds = seat.isPresent() || copy.isPresent();
        // A first generation gets its opening only when it has committed.
        committed = seat.filter(
                        state -> state.generation().isFirst() && state.entries().size() >= Generation.OPENING)
                .isPresent();
    }

    public LeftGroups leftGroups() {
        return new LeftGroups(givenUp, served, left);
    }

    /**
     * A generation begins, and this member has the registers for it.
     *
     * @return whether it is later than all that this member knew of its group, or this member knew
     *     no group. Then its present seat has to end, and it takes one in the new generation if it
     *     is a voter there
     */
    public boolean begins(Packet.Start start) {
        return reaches(start, true);
    }

    /**
     * A generation has begun in which this member has no part. It only needs to know the leader.
     *
     * @return whether it is later than all that this member knew of its group, or this member
     *     knew no group
     */
    public boolean follows(Generation generation) {
        return reaches(new Packet.Start(generation, "", new Registers()), false);
    }

    private boolean reaches(Packet.Start start, boolean withRegisters) {
        if (!isLater(start.generation())) {
            return false;
        }
        latest = Optional.of(start);
        holds = withRegisters;
        reached.put(start.generation().group(), start.generation().number());
        committed = false;
        return true;
    }

    /**
     * Another member knows this generation.
     *
     * @return whether it is later than all that this member has reached
     */
    public boolean hears(Generation generation, boolean hasCommitted) {
        committed |= hasCommitted && isPresent(generation);
        return isLater(generation);
    }

    /** Returns the group that this member left last; empty if there is none. */
    public String left() {
        return left;
    }

    /**
     * Returns the number of the latest generation of a group in which this member can take no
     * seat any more.
     */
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
     * Gives up the seat that a generation has for this member, unless this member is in its group.
     *
     * @param evenUntaken whether to do so also if this member could still take the seat
     * @return what to tell its members; empty if this member has the seat, or may take it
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
     * Forgets the present group, to join another one. This member can come back in a
     * later generation.
     *
     * @param mayHaveServed whether the group may have served with the help of this member
     */
    public void leave(boolean mayHaveServed) {
        present().filter(present -> mayHaveServed).ifPresent(present -> served.add(present.group()));
        // Only those that had a seat must not have another one in the same generation.
        latest.map(Packet.Start::generation)
                .filter(present -> !isVoter())
                .ifPresent(present -> reached.put(present.group(), present.number() - 1));
        present().ifPresent(present -> givenUp.put(present.group(), reached(present.group())));
        left = latest.map(start -> start.generation().group()).orElse(left);
        latest = Optional.empty();
        committed = false;
    }

    /** The present generation has committed an entry. */
    public void commits() {
        committed = true;
    }

    public boolean hasCommitted() {
        return committed;
    }

    /** Whether this member has the registers of a generation that has committed nothing, as far as it knows. */
    public boolean holdsLatest() {
        return holds && !committed;
    }

    public boolean isVoter() {
        return latest.filter(start -> start.generation().voters().contains(self))
                .isPresent();
    }

    public Optional<Generation> present() {
        return latest.map(Packet.Start::generation);
    }

    /**
     * Returns the present generation with the registers with which it began, if this member
     * has those.
     */
    public Optional<Packet.Start> start() {
        return latest.filter(start -> holds);
    }
}
