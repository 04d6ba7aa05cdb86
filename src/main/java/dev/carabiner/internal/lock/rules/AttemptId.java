package dev.carabiner.internal.lock.rules;

/**
 * Identifies one attempt: the coordinator that sent it, by member id, and the coordinator's number
 * for it. Later attempts of a coordinator have greater numbers.
 */
public record AttemptId(String coordinator, long number) {

    // Written out, because a record's own methods are slow until the JIT has optimized them.
    @Override
    public boolean equals(Object other) {
        return other instanceof AttemptId that && number == that.number && coordinator.equals(that.coordinator);
    }

    @Override
    public int hashCode() {
        return 31 * coordinator.hashCode() + Long.hashCode(number);
    }
}
