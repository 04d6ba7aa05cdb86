package dev.carabiner.internal.access;

/** A kind of operation; {@link Access} says which right each operation needs. */
public enum Right {
    LOCK_READ("lock:read"),
    LOCK_WRITE("lock:write"),
    RING_READ("ring:read"),
    /** On the names of entities, each followed by a slash and a key. */
    ENTITY_SEND("entity:send"),
    COUNTER_READ("counter:read"),
    COUNTER_WRITE("counter:write"),
    /** Every operation, and on every subject's leases. */
    ADMIN("admin");

    private final String label;

    Right(String label) {
        this.label = label;
    }

    /** The written form, such as {@code lock:read}. */
    public String label() {
        return label;
    }

    /** Returns whether the right can be limited to some names. */
    boolean isOnNames() {
        return this != RING_READ && this != ADMIN;
    }
}
