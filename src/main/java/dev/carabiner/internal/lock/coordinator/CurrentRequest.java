package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.base.trace.RequestId;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks which request is being carried out right now. The id travels beside the work and not
 * through it: the rules of locks know nothing of requests, and most of the code between a session
 * and the member bus need not either. Work that starts later, in an answer or by a timer, takes the
 * id along.
 */
public final class CurrentRequest {
    // Owned by the coordination context.
    private Optional<RequestId> id = Optional.empty();

    /** Returns the id of the current request; empty in work that no request has asked for. */
    public Optional<RequestId> id() {
        return id;
    }

    /** Carries out work on behalf of the request. */
    public <T> T during(RequestId request, Supplier<T> work) {
        return new Captured(this, Optional.of(request)).resume(work);
    }

    /** Captures the current request, for work that comes later. */
    Captured capture() {
        return new Captured(this, id);
    }

    /** A captured request, under which later work can run. */
    record Captured(CurrentRequest current, Optional<RequestId> id) {
        /** Carries out work that belongs to the request. */
        <T> T resume(Supplier<T> work) {
            Optional<RequestId> before = current.id;
            current.id = id;
            try {
                return work.get();
            } finally {
                current.id = before;
            }
        }
    }
}
