package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the first names that follow a given one. It reads only as many held locks as the page
 * has room for. Locks with waiters come in no order, so it checks the name of each.
 */
final class NamePage {
    private final LockCommand.Names query;
    // Holds one name more than requested, which shows that there are more.
    private final TreeSet<LockName> least = new TreeSet<>();

    private NamePage(LockCommand.Names query) {
        this.query = query;
    }

    static LockReply.Names of(LockCommand.Names query, NavigableSet<LockName> held, Set<LockName> waitedFor) {
        NamePage page = new NamePage(query);
        String start = query.after().compareTo(query.prefix()) > 0 ? query.after() : query.prefix();
        for (LockName name : from(start, held)) {
            if (page.isFull()
                    || (name.value().compareTo(start) > 0 && !name.value().startsWith(query.prefix()))) {
                break;
            }
            page.offer(name);
        }
        waitedFor.forEach(page::offer);
        return page.toReply();
    }

    /** Skips the names before this text, if the text is a valid lock name. */
    private static NavigableSet<LockName> from(String start, NavigableSet<LockName> held) {
        try {
            return start.isEmpty() ? held : held.tailSet(new LockName(start), true);
        } catch (IllegalArgumentException noName) {
            return held;
        }
    }

    private boolean isFull() {
        return least.size() > query.count();
    }

    private void offer(LockName name) {
        if (!name.value().startsWith(query.prefix())
                || name.value().compareTo(query.after()) <= 0
                || (isFull() && name.compareTo(least.last()) >= 0)) {
            return;
        }
        least.add(name);
        if (least.size() > query.count() + 1) {
            least.remove(least.last());
        }
    }

    private LockReply.Names toReply() {
        List<LockName> names = List.copyOf(least);
        return new LockReply.Names(isFull() ? names.subList(0, query.count()) : names, isFull());
    }
}
