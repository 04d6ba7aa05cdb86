package dev.carabiner.internal.keyed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that were sent and are not settled, oldest first. A linked list whose links are in the
 * messages: they are settled in any order, and each must be found at once. Owned by the context of
 * the lane.
 */
final class InFlightMessages<R> {
    private @Nullable InFlightMessage<R> first;
    private @Nullable InFlightMessage<R> last;

    boolean isEmpty() {
        return first == null;
    }

    /** Adds a message that is in no such list. */
    void add(InFlightMessage<R> call) {
        InFlightMessage<R> youngest = last;
        call.before = youngest;
        if (youngest == null) {
            first = call;
        } else {
            youngest.after = call;
        }
        last = call;
    }

    /** Removes a message that is in this list. */
    void remove(InFlightMessage<R> call) {
        InFlightMessage<R> before = call.before;
        InFlightMessage<R> after = call.after;
        if (before == null) {
            first = after;
        } else {
            before.after = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.before = before;
        }
        // Clear the links, so that an old message does not keep younger ones in memory.
        call.before = null;
        call.after = null;
    }

    /** Returns a copy of the list. */
    List<InFlightMessage<R>> all() {
        List<InFlightMessage<R>> all = new ArrayList<>();
        for (InFlightMessage<R> call = first; call != null; call = call.after) {
            all.add(call);
        }
        return all;
    }

    List<InFlightMessage<R>> removeAll() {
        List<InFlightMessage<R>> all = all();
        all.forEach(this::remove);
        return all;
    }
}
