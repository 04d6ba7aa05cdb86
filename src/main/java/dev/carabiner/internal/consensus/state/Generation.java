package dev.carabiner.internal.consensus.state;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A stretch of a group's history with a fixed set of voters, and a Raft log of its own.
 *
 * @param group the id of the group; a new one each time members form a group from nothing, or one
 *     member continues alone with the registers
 * @param number greater than those of all generations before it, also of those of earlier groups
 * @param voters the ids of incarnations, data directories and vacant seats; an odd number
 */
public record Generation(String group, long number, List<String> voters) {
    /**
     * The index of the entry with which a new group begins to serve. A member that has this entry
     * never abandons the forming for another group.
     */
    public static final long OPENING_INDEX = 2;

    private static final String VACANT = "vacant-";
    private static final String CONTINUED = "/from/";
    private static final int FOUNDER_BITS = 16;
    private static final int BIRTH_DIGITS_LIMIT = 18;

    /** Timelines skip multiples of this, 256 ms, so that {@link #age} can leave them out. */
    private static final long SKIP_UNIT = 1 << 24;

    public Generation {
        if (voters.size() % 2 == 0) {
            throw new IllegalArgumentException("voters: " + voters.size() + " (expected: an odd number)");
        }
        if (birth(group) < 0) {
            throw new IllegalArgumentException("group: " + group + " (expected: the time of its begin, and a member)");
        }
        voters = List.copyOf(voters);
    }

    /**
     * Returns the first generation of a new group. Its number derives from the time and the
     * founder, so that no version of a register occurs in two groups.
     */
    public static Generation first(long wallMillis, String founder, List<String> voters) {
        long number = (wallMillis << FOUNDER_BITS) + (founder.hashCode() & ((1 << FOUNDER_BITS) - 1));
        return new Generation(number + "/" + founder, number, voters);
    }

    /** Returns the first generation of a group that continues an older group's registers. */
    public static Generation continuing(long wallMillis, String founder) {
        Generation plain = first(wallMillis, founder, List.of(founder));
        return new Generation(plain.number + CONTINUED + founder, plain.number, plain.voters);
    }

    /** Whether a member began this group with an older one's registers, and still votes alone. */
    public boolean isContinuedAloneBy(String member) {
        return voters.equals(List.of(member)) && group.equals(birth() + CONTINUED + member);
    }

    /** Whether this group began with the registers of one member of an older group. */
    public boolean isContinued() {
        return group.startsWith(birth() + CONTINUED);
    }

    /**
     * Whether this group was formed from nothing, later than the other one. Before format 5, an id
     * does not mark a continued group, so a founder that votes in {@code other} counts as that
     * mark.
     */
    public boolean wasFormedEmptyAfter(Generation other) {
        return birth() > other.birth()
                && !isContinued()
                && other.members().noneMatch(voter -> group.equals(birth() + "/" + voter));
    }

    /** Pads the voters with vacant seats, up to {@code seats}. A vacant seat never votes. */
    public static List<String> withVacant(List<String> voters, int seats) {
        List<String> all = new ArrayList<>(voters);
        for (int i = 1; all.size() < seats; i++) {
            all.add(VACANT + i);
        }
        return all;
    }

    public static boolean isVacant(String voter) {
        return voter.startsWith(VACANT);
    }

    /** Returns the voters without the vacant seats. */
    public Stream<String> members() {
        return voters.stream().filter(voter -> !isVacant(voter));
    }

    public Generation after(Operation.Seal seal) {
        return new Generation(group, seal.timeline().map(Timeline::first).orElse(number + 1), seal.voters());
    }

    /**
     * Returns the number for a next generation that begins a {@link Timeline} at this time. Numbers
     * otherwise rise far more slowly than the clock, so it is above those of any other history.
     */
    public long numberAt(long wallMillis) {
        long behind = Math.max(0, wallMillis - numberMillis()) << FOUNDER_BITS;
        return number + 1 + behind - behind % SKIP_UNIT;
    }

    /** Whether this is the given generation, or a later one of the same group. */
    public boolean isAtLeast(String otherGroup, long otherNumber) {
        return group.equals(otherGroup) && number >= otherNumber;
    }

    /** Whether this is the first generation of its group. */
    public boolean isFirst() {
        return birth() == number;
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** Returns how many generations of the group there were before this one. */
    public long age() {
        return (number - birth()) % SKIP_UNIT;
    }

    /** Returns when the group began, in milliseconds since 1970. */
    public long bornMillis() {
        return birth() >> FOUNDER_BITS;
    }

    /**
     * Returns the time that the number encodes, in milliseconds since 1970. A new group must begin
     * at a later time, to get higher numbers.
     */
    public long numberMillis() {
        return number >> FOUNDER_BITS;
    }

    /** Whether this group survives if it meets the other: the larger one does, then the older. */
    public boolean winsOver(Generation other) {
        int bySize = Integer.compare(other.voters.size(), voters.size());
        int byAge = bySize == 0 ? Long.compare(birth(), other.birth()) : bySize;
        return byAge < 0 || (byAge == 0 && group.compareTo(other.group) < 0);
    }

    private long birth() {
        return birth(group);
    }

    /** Returns the number with which the id of a group begins; -1 if the id is malformed. */
    private static long birth(String group) {
        int slash = group.indexOf('/');
        if (slash < 1 || slash > BIRTH_DIGITS_LIMIT || slash == group.length() - 1) {
            return -1;
        }
        long birth = 0;
        for (int at = 0; at < slash; at++) {
            char digit = group.charAt(at);
            if (digit < '0' || digit > '9') {
                return -1;
            }
            birth = birth * 10 + (digit - '0');
        }
        return birth;
    }

    @Override
    public String toString() {
        return group + "/" + number;
    }
}
