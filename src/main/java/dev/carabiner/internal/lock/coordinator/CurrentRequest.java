package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.base.trace.RequestId;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Holds the id of the request that the coordination context is serving, for logs. It works like a
 * thread-local, so the code between a session and the mesh needs no parameter for the id. Work that
 * continues later, after a reply or a timer, captures the id and restores it.
 */
public final class CurrentRequest {
    // Owned by the coordination context.
    private Optional<RequestId> id = Optional.empty();

    /** Returns the id of the current request; empty in background work. */
    public Optional<RequestId> id() {
        return id;
    }

    /** Runs work on behalf of the request. */
    public <T> T during(RequestId request, Supplier<T> work) {
        return new Captured(this, Optional.of(request)).resume(work);
    }

    /** Captures the current request, for work that comes later. */
    Captured capture() {
        return new Captured(this, id);
    }

    /** A captured request, under which later work can run. */
    record Captured(CurrentRequest current, Optional<RequestId> id) {
        /** Runs work that belongs to the request. */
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
