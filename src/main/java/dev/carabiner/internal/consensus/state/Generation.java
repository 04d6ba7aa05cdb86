package dev.carabiner.internal.consensus.state;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One Raft group, whose voters never change.
 *
 * @param group the id of the group of registers; a new one each time registers are formed from
 *     nothing, or one member goes on with them alone
 * @param number greater than those of all generations before it, also of those of earlier groups
 * @param voters the ids of members, each of one life or one data directory, and of seats that are vacant; an odd number
 */
public record Generation(String group, long number, List<String> voters) {
    /**
     * The entry with which a new group begins to serve. A member that has it never takes part in
     * another group instead.
     */
    public static final long OPENING = 2;

    private static final String VACANT = "vacant-";
    private static final String CONTINUED = "/from/";
    private static final int FOUNDER_BITS = 16;
    private static final int BIRTH_DIGITS_LIMIT = 18;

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
     * Returns the first generation of a new group. It is numbered by the time and by its founder,
     * so that no version of a register occurs in two groups.
     */
    public static Generation first(long wallMillis, String founder, List<String> voters) {
        long number = (wallMillis << FOUNDER_BITS) + (founder.hashCode() & ((1 << FOUNDER_BITS) - 1));
        return new Generation(number + "/" + founder, number, voters);
    }

    /** Returns the first generation of a group that one member begins with the registers of another. */
    public static Generation continuing(long wallMillis, String founder) {
        Generation plain = first(wallMillis, founder, List.of(founder));
        return new Generation(plain.number + CONTINUED + founder, plain.number, plain.voters);
    }

    /** Whether this member has begun the group with the registers of another, and still votes alone. */
    public boolean isCarriedBy(String member) {
        return voters.equals(List.of(member)) && group.equals(birth() + CONTINUED + member);
    }

    /** Whether this group was formed from nothing while that one existed. Before format 5, only the founder tells. */
    public boolean isEmptyBeside(Generation other) {
        return birth() > other.birth()
                && !group.startsWith(birth() + CONTINUED)
                && other.members().noneMatch(voter -> group.equals(birth() + "/" + voter));
    }

    /** Returns these voters, and vacant seats up to the number given. A vacant seat never votes. */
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

    /** Whether a voter has a data directory, and so can come back without what it had not synced. */
    public boolean hasDurableVoter() {
        return voters.stream().anyMatch(VoterIds::isDurable);
    }

    public Generation after(Operation.Seal seal) {
        return new Generation(group, number + 1, seal.voters());
    }

    /** Whether this is that generation, or a later one of its group. */
    public boolean isAtLeast(String otherGroup, long otherNumber) {
        return group.equals(otherGroup) && number >= otherNumber;
    }

    /** Whether this generation was formed from nothing. */
    public boolean isFirst() {
        return birth() == number;
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** Returns how many generations of the group there were before this one. */
    public long age() {
        return number - birth();
    }

    /** Returns when the group began, in milliseconds since 1970. */
    public long bornMillis() {
        return birth() >> FOUNDER_BITS;
    }

    /**
     * Returns the time after which this generation began, at the latest, in milliseconds
     * since 1970.
     */
    public long millis() {
        return number >> FOUNDER_BITS;
    }

    /**
     * Whether this group goes on, and the other one ends, if members meet that know the one and the
     * other: the one with more voters does, then the older one.
     */
    public boolean outlasts(Generation other) {
        int bySize = Integer.compare(other.voters.size(), voters.size());
        int byAge = bySize == 0 ? Long.compare(birth(), other.birth()) : bySize;
        return byAge < 0 || (byAge == 0 && group.compareTo(other.group) < 0);
    }

    private long birth() {
        return birth(group);
    }

    /** Returns the number with which the id of a group begins; -1 if it is no such id. */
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
