package dev.carabiner.internal.ports;

/**
 * Why a member cannot continue.
 *
 * @param reason the reason, for people
 * @param remedy what to do about it
 */
public record StopReason(String reason, Remedy remedy) {
    /** What to do after a member has stopped. */
    public enum Remedy {
        /**
         * Close the member, and join again at the same addresses: in a new Vert.x of the same
         * process, or in a new process.
         */
        NEW_INCARNATION,
        /**
         * End the process. An operator has to investigate, or a supervisor has to start a new
         * process.
         */
        NEW_PROCESS
    }

    public static StopReason needsNewIncarnation(String reason) {
        return new StopReason(reason, Remedy.NEW_INCARNATION);
    }

    public static StopReason needsNewProcess(String reason) {
        return new StopReason(reason, Remedy.NEW_PROCESS);
    }

    @Override
    public String toString() {
        return reason;
    }
}
