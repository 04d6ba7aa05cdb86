package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.timing.Deadlines;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes the ring register, and finds out which writes were applied. A write may be applied even if
 * its response reports a failure or never arrives. It was applied if its commit id appears in the
 * register. It was lost if a value of the same or a newer version appears without that id.
 */
final class MembershipWrites {
    private static final System.Logger LOG = System.getLogger(MembershipWrites.class.getName());

    /**
     * How many writes of unknown outcome are remembered. If a forgotten write is applied later, it
     * is not announced.
     */
    private static final int MAX_OPEN = 32;

    private final String selfId;
    private final MembershipPorts ports;
    private final Deadlines deadlines;
    private final MembershipSettings settings;
    private final MembershipViews views;

    // Owned by the membership context.
    private final List<Consumer<MembershipChange>> listeners = new ArrayList<>();
    private final Deque<OpenWrite> open = new ArrayDeque<>();
    private long begun;

    private record OpenWrite(RingDescriptor before, RingDescriptor after) {}

    MembershipWrites(
            String selfId,
            MembershipPorts ports,
            Deadlines deadlines,
            MembershipSettings settings,
            MembershipViews views) {
        this.selfId = selfId;
        this.ports = ports;
        this.deadlines = deadlines;
        this.settings = settings;
        this.views = views;
    }

    /** Calls {@code listener} with each change that a write of this member made. */
    void onChange(Consumer<MembershipChange> listener) {
        listeners.add(listener);
    }

    /**
     * Creates the commit id of a write over this value. Unique even if a member ends its membership
     * and begins another in the same incarnation.
     */
    String commitId(RingDescriptor before) {
        begun++;
        return selfId + "/" + before.version() + "/" + begun;
    }

    /** Replaces the value that was read. Any result but true means that the outcome is unknown. */
    Future<Boolean> write(MembershipReads.Reading before, Buffer bytes, RingDescriptor after) {
        if (open.size() == MAX_OPEN) {
            open.removeFirst();
        }
        open.addLast(new OpenWrite(before.descriptor(), after));
        return deadlines.within(
                settings.callTimeout(),
                "write of the ring register",
                removesOthers(before.descriptor(), after) || takesLocks(before.descriptor(), after)
                        ? ports.register().compareAndSetAsLeader(before.bytes(), bytes)
                        : ports.register().compareAndSet(before.bytes(), bytes));
    }

    /** A member that wakes from a pause may believe for a moment that it still leads. */
    private boolean takesLocks(RingDescriptor before, RingDescriptor after) {
        return after.lockOwner().filter(selfId::equals).isPresent()
                && before.lockOwner()
                        .flatMap(after::memberById)
                        .filter(owner -> !owner.id().equals(selfId) && owner.state() == MemberState.ACTIVE)
                        .isPresent();
    }

    /** Ignores an earlier incarnation at this address: it has ended, so no leader is needed. */
    private boolean removesOthers(RingDescriptor before, RingDescriptor after) {
        Set<String> kept = after.members().stream().map(Member::id).collect(Collectors.toSet());
        Optional<Member> self = after.members().stream()
                .filter(member -> member.id().equals(selfId))
                .findAny();
        return before.members().stream()
                .filter(member -> !member.id().equals(selfId) && !kept.contains(member.id()))
                .anyMatch(gone -> self.filter(own -> MembershipReconciler.hasSameNameAndAddress(own, gone))
                        .isEmpty());
    }

    /**
     * Announces the writes that were applied, as {@code found} proves. The register holds or held
     * that value.
     */
    void settle(RingDescriptor found) {
        List<OpenWrite> applied = open.stream()
                .filter(write -> found.follows(write.after().commitId()))
                .toList();
        // All other writes of this version or an older one have lost.
        open.removeIf(write -> applied.contains(write) || write.after().version() <= found.version());
        applied.forEach(this::announce);
    }

    private void announce(OpenWrite write) {
        ports.announcer().announce(write.after().version());
        if (listeners.isEmpty()) {
            return; // Skip drawing two rings that no listener would see.
        }
        MembershipChange change = MembershipChange.between(views.viewOf(write.before()), views.viewOf(write.after()));
        for (Consumer<MembershipChange> listener : listeners) {
            try {
                listener.accept(change);
            } catch (RuntimeException bug) {
                LOG.log(System.Logger.Level.ERROR, "a listener for local membership changes failed", bug);
            }
        }
    }
}
