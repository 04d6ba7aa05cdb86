package dev.carabiner.internal.ports;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A ring that a test sets. One member sees a change at once, or when the test says so. Each
 * member's name is its id.
 */
public final class ManualRing implements SharedRing {
    private final List<Consumer<RingView>> listeners = new ArrayList<>();
    private RingView view = viewOf(0, List.of(), List.of());
    private Optional<RingView> unheard = Optional.empty();
    private Future<?> readsReturn = Future.succeededFuture();

    /**
     * A view in which {@code owners} own everything, and {@code others} are members that
     * own nothing.
     */
    public static RingView viewOf(long version, List<String> owners, List<String> others) {
        List<Member> members = new ArrayList<>();
        owners.forEach(id -> members.add(member(id, MemberState.ACTIVE)));
        others.forEach(id -> members.add(member(id, MemberState.LEAVING)));
        HashRing ring = HashRing.of(
                RingHash.XXH3, 64, owners.stream().map(RingMember::of).toList());
        return new RingView(version, members, ring);
    }

    /** A view in which {@code owner} owns everything. Of the two others, only one is leaving. */
    public static RingView viewBesideALeave(long version, String owner, String staying, String leaving) {
        RingView without = viewOf(version, List.of(owner), List.of(leaving));
        List<Member> members = new ArrayList<>(without.members());
        members.add(member(staying, MemberState.ACTIVE));
        return new RingView(version, members, without.ring());
    }

    private static Member member(String id, MemberState state) {
        return new Member(
                id, id, state, Optional.empty(), 1, "127.0.0.1:5801", Optional.empty(), 0, 1, 1, "", true, true);
    }

    public void show(RingView next) {
        unheard = Optional.empty();
        view = next;
        List.copyOf(listeners).forEach(listener -> listener.accept(next));
    }

    /** Changes the register of the ring, of which this member has not heard yet. */
    public void changeUnheard(RingView next) {
        unheard = Optional.of(next);
    }

    /** Lets no refresh return before this has succeeded. */
    public void holdRefreshesUntil(Future<?> end) {
        readsReturn = end;
    }

    @Override
    public RingView view() {
        return view;
    }

    @Override
    public Future<RingView> refresh() {
        unheard.ifPresent(this::show);
        return readsReturn.map(view);
    }

    @Override
    public void hint(long version) {}

    @Override
    public Runnable onChange(Consumer<RingView> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
