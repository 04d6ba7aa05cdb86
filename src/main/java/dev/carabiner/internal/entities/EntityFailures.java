package dev.carabiner.internal.entities;

import dev.carabiner.EntityRefusal;
import dev.carabiner.ErrorCode;

/** What the sender of a message learns of an entity's failure. */
public final class EntityFailures {
    /** The beginning of the text for a load that has failed. The cause follows. */
    public static final String NOT_LOADED = "the entity did not load";

    private EntityFailures() {}

    public static int codeOf(Throwable failure) {
        return (failure instanceof EntityRefusal ? ErrorCode.CONFLICT : ErrorCode.INTERNAL).status();
    }

    public static String textOf(Throwable failure) {
        return failure instanceof EntityRefusal
                ? String.valueOf(failure.getMessage())
                : "the entity failed with " + failure;
    }
}
