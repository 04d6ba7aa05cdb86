package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockDocument;
import dev.carabiner.internal.protocol.LockPage;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists the locks of all shards by name, page by page. It first queries every shard for names, and
 * then reads a document for each name of the page. A page is not a snapshot: each document is read
 * at a different moment.
 *
 * <p>A lock that is free when it is read is left out, and a search examines a bounded number of
 * names. So a page may be short or empty, and yet not be the last. If the whole page is not read by
 * one deadline, the request fails: the locks of a shard that did not reply would seem free.
 */
final class LockListing {
    /** How many holders and waiters the documents of one page may have in total. */
    static final int ENTRY_LIMIT = 10_000;
    /** How many documents are read in parallel. Those that do not fit the page are discarded. */
    private static final int PARALLEL_READ_LIMIT = 100;

    private final LockOperations operations;
    private final Shards shards;
    private final Ticker ticker;

    LockListing(LockOperations operations, Shards shards, Ticker ticker) {
        this.operations = operations;
        this.shards = shards;
        this.ticker = ticker;
    }

    Future<LockPage> page(ListArgs args, Principal reader) {
        return page(args, ENTRY_LIMIT, reader);
    }

    /** Reads a page of at most {@code entries} holders and waiters, or one larger document. */
    Future<LockPage> page(ListArgs args, int entryLimit, Principal reader) {
        long deadlineNanos = ticker.nanoTime() + LockCoordinator.REPLY_TIMEOUT.toNanos();
        return select(args).compose(names -> new PageReader(names, entryLimit, deadlineNanos, reader).readFrom(0));
    }

    Future<NamesPage> names(ListArgs args) {
        return select(args)
                .map(page -> new NamesPage(
                        page.names().stream().map(LockName::value).toList(),
                        page.next().map(LockName::value)));
    }

    private Future<NameSelection> select(ListArgs args) {
        int count = NameSelection.countPerShard(args, shards.count());
        List<Future<LockReply.Names>> replies = new ArrayList<>();
        for (int shard = 0; shard < shards.count(); shard++) {
            replies.add(operations.send(
                    shard,
                    LockCoordinator.REPLY_TIMEOUT,
                    origin -> new LockCommand.Names(
                            origin, args.prefix(), args.after().orElse(""), count),
                    LockReply.Names.class,
                    Function.identity()));
        }
        return Future.all(replies).map(all -> NameSelection.of(args, all.list()));
    }

    /** One page while it is being read. */
    private final class PageReader {
        private final List<LockName> names;
        private final Optional<LockName> next;
        private final int entryLimit;
        private final long deadlineNanos;
        private final Principal reader;
        private final List<LockDocument> documents = new ArrayList<>();
        private int entries;

        PageReader(NameSelection selection, int entryLimit, long deadlineNanos, Principal reader) {
            this.names = selection.names();
            this.next = selection.next();
            this.entryLimit = entryLimit;
            this.deadlineNanos = deadlineNanos;
            this.reader = reader;
        }

        Future<LockPage> readFrom(int first) {
            if (first == names.size()) {
                return pageUpTo(next);
            }
            int last = Math.min(first + PARALLEL_READ_LIMIT, names.size());
            Duration remaining = Duration.ofNanos(Math.max(0, deadlineNanos - ticker.nanoTime()));
            List<Future<LockDocument>> reads = names.subList(first, last).stream()
                    .map(name -> operations.get(name, remaining, reader))
                    .toList();
            return Future.all(reads).compose(all -> {
                List<LockDocument> read = all.list();
                for (int i = 0; i < read.size(); i++) {
                    if (!tryAdd(read.get(i))) {
                        return pageUpTo(Optional.of(names.get(first + i - 1)));
                    }
                }
                return readFrom(last);
            });
        }

        /** Adds a document unless its lock is free. Returns false if it does not fit. */
        private boolean tryAdd(LockDocument document) {
            int size = document.holders().size() + document.waiters().size();
            if (size == 0) {
                return true;
            }
            if (!documents.isEmpty() && entries + size > entryLimit) {
                return false;
            }
            documents.add(document);
            entries += size;
            return true;
        }

        /** Returns the page. {@code last} is the last name that it covers; empty if no page follows. */
        private Future<LockPage> pageUpTo(Optional<LockName> last) {
            return Future.succeededFuture(new LockPage(documents, last.map(LockName::value)));
        }
    }
}
