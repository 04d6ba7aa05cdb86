package dev.carabiner.internal.entities;

import dev.carabiner.EntityRefusal;
import dev.carabiner.ErrorCode;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** What the sender of a message learns of an entity's failure. */
public final class EntityFailures {
    /** The beginning of the text for a load that has failed. The cause follows. */
    public static final String NOT_LOADED = "the entity did not load";

    private static final int WRAPPER_LIMIT = 16;

    private EntityFailures() {}

    public static int codeOf(Throwable failure) {
        return (isRefusal(failure) ? ErrorCode.CONFLICT : ErrorCode.INTERNAL).status();
    }

    public static String textOf(Throwable failure) {
        return isRefusal(failure)
                ? String.valueOf(unwrapped(failure).getMessage())
                : "the entity failed with " + failure;
    }

    public static boolean isRefusal(@Nullable Throwable failure) {
        return failure != null && unwrapped(failure) instanceof EntityRefusal;
    }

    private static Throwable unwrapped(Throwable failure) {
        Throwable inner = failure;
        for (int depth = 0; depth < WRAPPER_LIMIT && inner.getCause() != null && isWrapper(inner); depth++) {
            inner = inner.getCause();
        }
        return inner;
    }

    /** An exception with its own message is no wrapper. It leaves the entity's state in doubt. */
    private static boolean isWrapper(Throwable failure) {
        return failure instanceof CompletionException
                || failure instanceof ExecutionException
                || failure.getMessage() == null
                || failure.getMessage().equals(String.valueOf(failure.getCause()));
    }
}
