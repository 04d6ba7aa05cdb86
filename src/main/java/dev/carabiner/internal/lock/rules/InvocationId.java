package dev.carabiner.internal.lock.rules;

/**
 * Identifies an invocation: one acquire at one coordinator, until the coordinator has delivered the
 * grant or given up. Later invocations of a coordinator have greater numbers. A coordinator either
 * delivers or withdraws an invocation, never both.
 */
public record InvocationId(String coordinator, long number) {
    /**
     * An attempt id older than every real one, for when the invocation is known and its attempts
     * are not.
     */
    AttemptId toAttemptId() {
        return new AttemptId(coordinator, 0);
    }

    boolean isSameCoordinatorNoLaterThan(InvocationId other) {
        return coordinator.equals(other.coordinator) && number <= other.number;
    }
}
