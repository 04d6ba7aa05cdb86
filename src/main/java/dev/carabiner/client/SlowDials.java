package dev.carabiner.client;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The dials that go on while the client tries the next address, so that a silent host costs a caller
 * little time. None of them has carried a request. Owned by the context of the link.
 */
final class SlowDials {
    private final Timers timers;
    private final List<MemberSocket> sockets = new ArrayList<>();
    private Optional<Timers.Timer> timer = Optional.empty();

    SlowDials(Timers timers) {
        this.timers = timers;
    }

    /** Takes over this dial after the delay, and then runs {@code dialNext}. */
    void takeAfter(Duration delay, MemberSocket socket, Runnable dialNext) {
        timer = Optional.of(timers.after(delay, () -> {
            sockets.add(socket);
            dialNext.run();
        }));
    }

    /** Cancels {@link #takeAfter}, because that dial is over. */
    void cancelTaking() {
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.empty();
    }

    /** Gives a dial back. Returns false if it is not one of these. */
    boolean remove(MemberSocket socket) {
        return sockets.remove(socket);
    }

    void cutIf(Predicate<MemberSocket> unwanted) {
        List<MemberSocket> cut = sockets.stream().filter(unwanted).toList();
        sockets.removeAll(cut);
        cut.forEach(MemberSocket::cut);
    }

    void cutAll() {
        cancelTaking();
        cutIf(socket -> true);
    }
}
