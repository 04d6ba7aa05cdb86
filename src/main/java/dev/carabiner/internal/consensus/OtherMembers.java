package dev.carabiner.internal.consensus;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one member knows of the others: who is here, who has no group, who has another one, and who
 * has ended.
 */
final class OtherMembers {
    /** How long a voter of the first generation may take until it knows that. */
    private static final Duration SEATING_TIMEOUT = Duration.ofSeconds(1);

    private final String self;
    private final Contacts contacts;
    private final MemberLiveness liveness = new MemberLiveness();
    /** The members that know of no group. */
    private final Map<String, Fresh> fresh = new HashMap<>();
    /**
     * Members that were heard to belong to another group than this one, and so have no seat here.
     */
    private final Set<String> elsewhere = new HashSet<>();

    /** @param partner whether it may form a group with this member */
    private record Fresh(boolean partner, long heardNanos) {}

    OtherMembers(String self, Contacts contacts) {
        this.self = self;
        this.contacts = contacts;
    }

    MemberLiveness liveness() {
        return liveness;
    }

    /**
     * A member has said that it knows of no group.
     *
     * @param partner whether it may form one with this member
     */
    void isFresh(String id, boolean partner, long nowNanos) {
        fresh.put(id, new Fresh(partner, nowNanos));
    }

    /** A member has a group, or its connection has closed. */
    void isNotFresh(String id) {
        fresh.remove(id);
    }

    /** Returns the members that know of no group. */
    Collection<String> fresh() {
        return fresh.keySet();
    }

    /** Returns those of them that may form one with this member. */
    List<String> partners() {
        return fresh.entrySet().stream()
                .filter(each -> each.getValue().partner())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A member belongs to another group, or to the present one. */
    void isElsewhere(String id, boolean other) {
        boolean unused = other ? elsewhere.add(id) : elsewhere.remove(id);
    }

    /** Forgets what was about the group that this member leaves. */
    void leaveGroup() {
        elsewhere.clear();
        liveness.clear();
    }

    /** Returns all members that the leader can choose voters from, and all present voters. */
    List<VoterSelection.Candidate> candidates(long nowNanos) {
        boolean open = contacts.founders() == 0;
        return liveness.candidates(nowNanos, id -> open || contacts.isFounder(id));
    }

    /** @param voters of the present generation */
    void look(List<String> voters, long nowNanos) {
        liveness.look(voters, nowNanos);
        liveness.locate(contacts);
        long silence = MemberLiveness.SILENCE_TIMEOUT.toNanos();
        fresh.values().removeIf(each -> nowNanos - each.heardNanos() >= silence);
    }

    /**
     * Whether a voter has lost its seat before the group served, for it still knows of no group.
     */
    boolean isUnseated(Generation present, String id, long begunNanos) {
        Fresh said = fresh.get(id);
        return present.isFirst() && said != null && said.heardNanos() - begunNanos >= SEATING_TIMEOUT.toNanos();
    }

    boolean isReplaced(String id) {
        return contacts.isReplaced(id);
    }

    boolean hasEnded(String id) {
        return contacts.hasEnded(id);
    }

    /** Whether a voter can take no part in this group any more, as far as this member knows. */
    boolean isGone(String id) {
        return contacts.hasEnded(id) || elsewhere.contains(id);
    }

    /**
     * Returns the members that may still need the registers: all that have not said that they
     * leave, also those that are silent, and those that have only just connected.
     */
    Stream<String> staying() {
        return Stream.concat(liveness.staying(), contacts.connected().stream().filter(id -> !liveness.isKnown(id)));
    }

    /**
     * Counts the seats of a generation, without that of this member, that are vacant or whose
     * voter is so.
     */
    long count(Generation generation, Predicate<String> isSo) {
        return generation.voters().stream()
                .filter(id -> !id.equals(self) && (Generation.isVacant(id) || isSo.test(id)))
                .count();
    }

    /** Whether so many voters have ended that the others can never commit anything again. */
    boolean isLost(Generation generation) {
        return count(generation, this::hasEnded) >= generation.majority();
    }
}
