package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.values.LockName;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The locks that a watcher wants events for, given by name or by prefix.
 *
 * @param prefixes the empty prefix means all locks
 */
public record Interest(Set<LockName> names, Set<String> prefixes) {
    /** The most names and prefixes that an interest distinguishes. */
    public static final int SIZE_LIMIT = 256;

    /** More names and prefixes than this would take too long to cut, and stand for all locks. */
    private static final int CUT_LIMIT = 10_000;

    /** No name of a lock is longer. */
    private static final int CUT_LENGTH_LIMIT = 512;

    public static final Interest NONE = new Interest(Set.of(), Set.of());
    public static final Interest ALL = new Interest(Set.of(), Set.of(""));

    public Interest {
        // Not Set.copyOf: its order differs between runs, and simulations must be repeatable.
        names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
        prefixes = Collections.unmodifiableSet(new LinkedHashSet<>(prefixes));
        if (names.size() + prefixes.size() > SIZE_LIMIT) {
            throw new IllegalArgumentException("interest: " + (names.size() + prefixes.size())
                    + " names and prefixes (expected: at most " + SIZE_LIMIT + ")");
        }
    }

    /**
     * An interest in at least these locks. If the names and prefixes exceed {@link #SIZE_LIMIT},
     * it cuts the long ones to prefixes, as little as it can.
     */
    public static Interest of(Collection<LockName> names, Collection<String> prefixes) {
        int size = names.size() + prefixes.size();
        if (prefixes.contains("") || size > CUT_LIMIT) {
            return ALL;
        }
        if (size <= SIZE_LIMIT) {
            return new Interest(new LinkedHashSet<>(names), new LinkedHashSet<>(prefixes));
        }
        Interest narrowest = ALL;
        int length = 0;
        for (int step = CUT_LENGTH_LIMIT / 2; step > 0; step /= 2) { // A binary search.
            Optional<Interest> longer = cutTo(length + step, names, prefixes);
            if (longer.isPresent()) {
                narrowest = longer.get();
                length += step;
            }
        }
        return narrowest;
    }

    /** Empty if too many names and prefixes remain. */
    private static Optional<Interest> cutTo(int length, Collection<LockName> names, Collection<String> prefixes) {
        Set<LockName> whole = new LinkedHashSet<>();
        Set<String> cut = new LinkedHashSet<>();
        prefixes.forEach(prefix -> cut.add(head(prefix, length)));
        for (Iterator<LockName> each = names.iterator(); each.hasNext() && whole.size() + cut.size() <= SIZE_LIMIT; ) {
            LockName name = each.next();
            if (name.value().length() < length) {
                whole.add(name);
            } else {
                cut.add(head(name.value(), length));
            }
        }
        return whole.size() + cut.size() <= SIZE_LIMIT ? Optional.of(new Interest(whole, cut)) : Optional.empty();
    }

    /** Never splits a surrogate pair, whose halves no message can carry. */
    private static String head(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length + 1 : length);
    }

    public boolean isEmpty() {
        return names.isEmpty() && prefixes.isEmpty();
    }

    /** Returns whether this interest includes the lock. */
    public boolean includes(LockName lock) {
        return names.contains(lock) || includesAllWith(lock.value());
    }

    /** Returns whether this interest includes every lock whose name begins with the text. */
    public boolean includesAllWith(String beginning) {
        for (String prefix : prefixes) {
            if (beginning.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
