package dev.carabiner.internal.mapping;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A value that does not fit its type. Each enclosing value adds its part to the path of the field. */
final class Misfit extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int PATH_LIMIT = 54;

    private final transient Function<String, OperationFailure> failure;
    private String path = "";

    private Misfit(Function<String, OperationFailure> failure) {
        super(null, null, false, false);
        this.failure = failure;
    }

    static Misfit of(@Nullable Object value, String expected) {
        return new Misfit(
                field -> value == null ? BadRequests.missing(field, expected) : BadRequests.of(field, value, expected));
    }

    static Misfit because(String what, String expected) {
        return new Misfit(field -> BadRequests.because(field, what, expected));
    }

    static Misfit unknown(String expected) {
        return new Misfit(field -> BadRequests.unknown(field, "field", expected));
    }

    Misfit inField(String name) {
        path = "." + BadRequests.printable(name) + path;
        return this;
    }

    Misfit atIndex(int index) {
        path = "[" + index + "]" + path;
        return this;
    }

    OperationFailure toFailure(String root) {
        // An error shows only the beginning of a long name, but the end of a path says more.
        return failure.apply(
                root + (path.length() > PATH_LIMIT ? "…" + path.substring(path.length() - PATH_LIMIT) : path));
    }
}
