package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.Member;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.membership.MembershipChange;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Reach;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The list of members as the watchers at this member have last heard it. It changes with each new
 * ring, and with what this member can reach. The quorum can lapse by time alone, so the reach is polled.
 */
public final class MemberListWatch {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final LockPorts ports;
    private final BiConsumer<MembershipChange, Reach> listener;

    // Owned by the coordination context.
    private RingView view;
    private Reach reach = Reach.NONE;
    private Optional<Timers.Timer> poll = Optional.empty();

    /** @param listener gets each change, with the reach after it */
    MemberListWatch(LockPorts ports, RingView view, BiConsumer<MembershipChange, Reach> listener) {
        this.ports = ports;
        this.view = view;
        this.listener = listener;
    }

    /** Returns the ring that the next change is compared with. */
    public RingView view() {
        return view;
    }

    /** Returns the present reach. Reports a change first, so that no reader knows more than the watchers. */
    public Reach reach() {
        Reach before = reach;
        Reach now = ports.reach().get();
        reach = now;
        List<Member> changed = view.members().stream()
                .filter(member -> before.includes(member) != now.includes(member))
                .toList();
        if (!changed.isEmpty() || before.quorum() != now.quorum()) {
            listener.accept(new MembershipChange(view, view, List.of(), List.of(), changed), now);
        }
        return now;
    }

    /** Takes a newer ring, and returns what it has changed. */
    MembershipChange ringChanged(RingView next) {
        Reach now = reach();
        MembershipChange change = MembershipChange.between(view, next);
        view = next;
        listener.accept(change, now);
        return change;
    }

    /** Polls the reach now, and until {@link #stopPolling}. Safe to repeat. */
    void startPolling() {
        stopPolling();
        poll = Optional.of(ports.timers().within(POLL_INTERVAL, this::startPolling));
        var _ = reach();
    }

    void stopPolling() {
        poll.ifPresent(Timers.Timer::cancel);
        poll = Optional.empty();
    }
}
