package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.values.LockName;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The locks that a watcher wants events for, given by name or by prefix.
 *
 * @param prefixes the empty prefix means all locks
 */
public record Interest(Set<LockName> names, Set<String> prefixes) {
    /**
     * The most names and prefixes that an interest distinguishes; beyond that it covers all locks.
     */
    public static final int SIZE_LIMIT = 256;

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
     * An interest in at least these locks; in all locks if the names and prefixes exceed
     * {@link #SIZE_LIMIT}.
     */
    public static Interest of(Collection<LockName> names, Collection<String> prefixes) {
        if (prefixes.contains("") || names.size() + prefixes.size() > SIZE_LIMIT) {
            return ALL;
        }
        return new Interest(new LinkedHashSet<>(names), new LinkedHashSet<>(prefixes));
    }

    public boolean isEmpty() {
        return names.isEmpty() && prefixes.isEmpty();
    }

    /** Returns whether this interest includes the lock. */
    public boolean includes(LockName lock) {
        if (names.contains(lock)) {
            return true;
        }
        for (String prefix : prefixes) {
            if (lock.value().startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether this interest includes every lock of the other. May return false for some
     * that it does include.
     */
    public boolean covers(Interest other) {
        return equals(ALL) || (names.containsAll(other.names) && prefixes.containsAll(other.prefixes));
    }
}
