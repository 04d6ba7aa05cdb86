package dev.carabiner.internal.protocol;

import dev.carabiner.OperationFailure;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The names of locks that are acquired together. */
public final class LockNames {
    /** How many locks one caller may acquire together. */
    public static final int LIMIT = 100;

    /** Clients in all languages use this order. That of {@link String#compareTo} differs beyond U+FFFF. */
    public static final Comparator<String> BY_UTF_8 =
            Comparator.comparing(name -> name.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private LockNames() {}

    /**
     * Returns the names in the order in which they must be acquired.
     *
     * @throws OperationFailure {@code bad_request} if there are none, too many, an invalid one, or one twice
     */
    public static List<String> inOrder(Collection<String> names) {
        if (names.isEmpty() || names.size() > LIMIT) {
            throw BadRequests.because("names", names.size() + " names", "1 to " + LIMIT);
        }
        Set<String> sorted = new TreeSet<>(BY_UTF_8);
        for (String name : names) {
            if (!sorted.add(Arguments.lock(name).value())) {
                throw BadRequests.because("names", '"' + BadRequests.printable(name) + "\" twice", "each name once");
            }
        }
        return List.copyOf(sorted);
    }
}
