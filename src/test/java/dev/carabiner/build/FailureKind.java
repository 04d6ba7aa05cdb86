package dev.carabiner.build;

import java.net.BindException;

/** Why a test failed. Only a failure that the machine can cause may be made good by a retry. */
enum FailureKind {
    TAKEN_PORT("a taken port"),
    SLOW_START("a slow start"),
    FAULT("a fault");

    private final String words;

    FailureKind(String words) {
        this.words = words;
    }

    /**
     * Looks through wrappers, but not through a failed assertion, which may be about such an exception.
     * What fails in the clean-up after the first failure follows from it, and does not count.
     */
    static FailureKind of(Throwable failure) {
        if (failure instanceof StartTimeout) {
            return SLOW_START;
        }
        if (failure instanceof BindException) {
            return TAKEN_PORT;
        }
        Throwable cause = failure.getCause();
        return cause == null || failure instanceof AssertionError ? FAULT : of(cause);
    }

    String words() {
        return words;
    }
}
