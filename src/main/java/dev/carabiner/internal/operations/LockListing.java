package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.LockSnapshot;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockPage;
import dev.carabiner.internal.protocol.NamesPage;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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

    /** A listing asks every shard for up to a thousand names, so only a few run at once. */
    static final FairQueue.Bounds LISTINGS = new FairQueue.Bounds("listings", 16, LockMember.CALL_LIMIT);

    private final LockMember locks;
    private final LockOperations operations;

    // Owned by the coordination context.
    private final FairQueue turns;
    private final SharedReads<PageQuery, Page> pages;
    private final SharedReads<ListArgs, NamesPage> namePages;

    /** @param next the last name that the page covers; empty if no page follows */
    record Page(List<LockSnapshot> locks, Optional<LockName> next) {
        Page {
            locks = List.copyOf(locks);
        }

        LockPage document(Principal reader) {
            return new LockPage(
                    locks.stream().map(lock -> lock.document(reader)).toList(), next.map(LockName::value));
        }
    }

    private record PageQuery(ListArgs args, int entryLimit) {}

    LockListing(LockMember locks, LockOperations operations) {
        this.locks = locks;
        this.operations = operations;
        this.turns = new FairQueue(locks.timers(), LISTINGS, locks.coordinator().capacity()::refuse);
        this.pages = new SharedReads<>(locks);
        this.namePages = new SharedReads<>(locks);
    }

    /** Reads a page of at most {@code entryLimit} holders and waiters, or one larger document. */
    Future<Page> page(ListArgs args, int entryLimit, Object connection) {
        return pages.read(
                new PageQuery(args, entryLimit),
                () -> turns.take(connection, 1, () -> new PageReader(entryLimit).read(args)));
    }

    Future<NamesPage> names(ListArgs args, Object connection) {
        return namePages.read(
                args,
                () -> turns.take(connection, 1, () -> select(args))
                        .map(page -> new NamesPage(
                                page.names().stream().map(LockName::value).toList(),
                                page.next().map(LockName::value))));
    }

    private Future<NameSelection> select(ListArgs args) {
        int count = NameSelection.countPerShard(args, locks.shards().count());
        List<Future<LockReply.Names>> replies = new ArrayList<>();
        for (int shard = 0; shard < locks.shards().count(); shard++) {
            replies.add(operations.read(
                    shard,
                    origin -> new LockCommand.Names(
                            origin, args.prefix(), args.after().orElse(""), count),
                    LockReply.Names.class));
        }
        return Future.all(replies).map(all -> NameSelection.of(args, all.list()));
    }

    private final class PageReader {
        private final int entryLimit;
        private final Promise<Page> page = Promise.promise();
        private final List<LockSnapshot> snapshots = new ArrayList<>();
        private int entries;

        PageReader(int entryLimit) {
            this.entryLimit = entryLimit;
        }

        Future<Page> read(ListArgs args) {
            Timers.Timer deadline =
                    locks.timers().after(LockCoordinator.REPLY_TIMEOUT, () -> page.tryFail(LockOperations.noReply()));
            select(args).onSuccess(selection -> readFrom(selection, 0)).onFailure(page::tryFail);
            return page.future().onComplete(outcome -> deadline.cancel());
        }

        private void readFrom(NameSelection selection, int first) {
            List<LockName> names = selection.names();
            if (first == names.size() || page.future().isComplete()) {
                page.tryComplete(new Page(snapshots, selection.next()));
                return;
            }
            int last = Math.min(first + PARALLEL_READ_LIMIT, names.size());
            List<Future<LockSnapshot>> reads = names.subList(first, last).stream()
                    .map(operations::snapshot)
                    .toList();
            Future.all(reads).onFailure(page::tryFail).onSuccess(all -> {
                for (int i = 0; i < reads.size(); i++) {
                    if (!tryAdd(reads.get(i).result())) {
                        page.tryComplete(new Page(snapshots, Optional.of(names.get(first + i - 1))));
                        return;
                    }
                }
                readFrom(selection, last);
            });
        }

        /** Adds a lock unless it is free. Returns false if it does not fit. */
        private boolean tryAdd(LockSnapshot lock) {
            int size = lock.view().holders().size() + lock.view().waiters().size();
            if (size == 0) {
                return true;
            }
            if (!snapshots.isEmpty() && entries + size > entryLimit) {
                return false;
            }
            snapshots.add(lock);
            entries += size;
            return true;
        }
    }
}
