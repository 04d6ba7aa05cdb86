package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The names for one page of {@code lock.list}, chosen from the first names of each shard.
 *
 * <p>The coordinator applies the filter {@code contains}, and the owners do not receive it. So a
 * search works in every format, and costs an owner no more than any other page.
 *
 * @param next the name after which the next page begins; in a search, it need not be a match
 */
record NameSelection(List<LockName> names, Optional<LockName> next) {
    /** How many names one page of a search examines, over all shards. */
    static final int SEARCH_LIMIT = 8_192;

    NameSelection {
        names = List.copyOf(names);
    }

    /** Returns how many names to request from each shard. */
    static int countPerShard(ListArgs args, int shards) {
        return args.contains().isEmpty() ? args.count() : Math.min(SEARCH_LIMIT / shards, LockName.LIST_LIMIT);
    }

    static NameSelection of(ListArgs args, List<LockReply.Names> replies) {
        // If a shard has more names than it sent, the page must end at the last one that it sent.
        Optional<LockName> end = replies.stream()
                .filter(LockReply.Names::more)
                .map(reply -> reply.names().get(reply.names().size() - 1))
                .min(Comparator.naturalOrder());
        String part = foldCase(args.contains());
        List<LockName> found = new ArrayList<>();
        for (LockReply.Names reply : replies) {
            reply.names().stream()
                    .takeWhile(name -> end.isEmpty() || name.compareTo(end.get()) <= 0)
                    .filter(name -> part.isEmpty() || foldCase(name.value()).contains(part))
                    .forEach(found::add);
        }
        Collections.sort(found); // Each reply is sorted already, so this merges them.
        return found.size() > args.count()
                ? new NameSelection(found.subList(0, args.count()), Optional.of(found.get(args.count() - 1)))
                : new NameSelection(found, end);
    }

    /** Folds to upper case, because the lower case of a Greek sigma depends on the next letter. */
    private static String foldCase(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
