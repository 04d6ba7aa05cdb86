package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.Topic;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * Serves the reads whose results grow with the locks. Their JSON is built on the context of the
 * caller. That context carries renewals too, so it gets a few small documents at a time, and large
 * ones in a {@link DutyCycle}.
 *
 * <p>The size of a result is known only after the read. Small and large results then wait in
 * separate {@link FairQueue}s. A small result stays in memory while its queue has room. Any other
 * result that must wait is dropped and read again in its turn, because keeping it would fill the
 * heap. Used on the coordination context.
 */
public final class LockReads {
    /** A result up to this size costs no more than any other response, and is built at once. */
    private static final int TINY_LIMIT = 1 << 10;

    /** The size of some 400 holders, which take about a millisecond. */
    private static final int SMALL_LIMIT = 64 << 10;

    private static final FairQueue.Bounds SMALL = new FairQueue.Bounds("bytes of documents", 256 << 10, 16 << 20);
    private static final FairQueue.Bounds LARGE = new FairQueue.Bounds("large reads", 4, LockMember.CALL_LIMIT);

    private final LockOperations operations;
    private final LockListing listing;
    private final TopicStates states;
    private final LockMember locks;

    // Owned by the coordination context.
    /** Each context has its own, so one that is blocked or has ended delays only its own callers. */
    private final Map<Object, Queues> byContext = new WeakHashMap<>();

    /** Runs work on the context of a caller. */
    public interface Builder {
        /** Returns what {@code json} has built. Completes on the coordination context. */
        Future<JsonObject> build(Supplier<JsonObject> json);
    }

    /**
     * The caller of a read.
     *
     * @param connection identifies the caller's connection, so that the turns are fair to each
     * @param context identifies the context on which {@code builder} runs
     */
    public record Reader(Object connection, Object context, Principal principal, Builder builder) {}

    private static final class LargeQuery {
        int reads;
    }

    public LockReads(LockMember locks, LockOperations operations) {
        this.locks = locks;
        this.operations = operations;
        this.listing = new LockListing(locks, operations);
        this.states = new TopicStates(locks.watches().members(), operations, listing);
    }

    /** Returns the result of {@code lock.get}. */
    public Future<JsonObject> get(LockName lock, Reader reader) {
        return serve(lock, reader, () -> operations.snapshot(lock).map(UnencodedResult::of));
    }

    Future<JsonObject> list(ListArgs args, Reader reader) {
        return serve(
                args,
                reader,
                () -> listing.page(args, LockListing.ENTRY_LIMIT, reader.connection())
                        .map(UnencodedResult::of));
    }

    Future<JsonObject> names(ListArgs args, Reader reader) {
        return serve(
                List.of(Op.LOCK_NAMES, args),
                reader,
                () -> listing.names(args, reader.connection()).map(UnencodedResult::of));
    }

    /** Returns the states for {@code watch.start}. */
    Future<JsonObject> states(List<Topic> topics, Reader reader) {
        return serve(topics, reader, () -> states.read(topics, reader.connection()));
    }

    /** @param query is equal for reads that have the same result */
    private Future<JsonObject> serve(Object query, Reader reader, Supplier<Future<UnencodedResult>> read) {
        return byContext
                .computeIfAbsent(reader.context(), first -> new Queues())
                .serve(query, reader, read);
    }

    /** The reads whose JSON is built on one context. */
    private final class Queues {
        private final FairQueue small =
                new FairQueue(locks.timers(), SMALL, locks.coordinator().capacity()::refuse);
        private final FairQueue large =
                new FairQueue(locks.timers(), LARGE, locks.coordinator().capacity()::refuse);
        private final DutyCycle largeBuilds = new DutyCycle(locks.timers(), locks.ticker());
        /** The queries whose last result was large, kept while reads of them wait or run. */
        private final Map<Object, LargeQuery> largeQueries = new HashMap<>();

        Future<JsonObject> serve(Object query, Reader reader, Supplier<Future<UnencodedResult>> read) {
            if (largeQueries.containsKey(query)) {
                return serveLarge(query, reader, read);
            }
            return read.get().compose(result -> {
                if (result.bytes() <= TINY_LIMIT) {
                    return Future.succeededFuture(result.json().apply(reader.principal()));
                }
                if (result.bytes() <= SMALL_LIMIT && !small.isFull()) {
                    return small.take(reader.connection(), result.bytes(), () -> build(result, reader));
                }
                return serveLarge(query, reader, large.isFree() ? () -> Future.succeededFuture(result) : read);
            });
        }

        private Future<JsonObject> serveLarge(Object query, Reader reader, Supplier<Future<UnencodedResult>> read) {
            LargeQuery known = largeQueries.computeIfAbsent(query, first -> new LargeQuery());
            known.reads++;
            return large.take(
                            reader.connection(),
                            1,
                            () -> read.get().compose(result -> {
                                if (result.bytes() <= SMALL_LIMIT) {
                                    largeQueries.remove(query);
                                    return build(result, reader);
                                }
                                return largeBuilds.run(() -> build(result, reader));
                            }))
                    .andThen(outcome -> {
                        if (--known.reads == 0) {
                            largeQueries.remove(query, known);
                        }
                    });
        }
    }

    private static Future<JsonObject> build(UnencodedResult result, Reader reader) {
        return reader.builder().build(() -> result.json().apply(reader.principal()));
    }
}
