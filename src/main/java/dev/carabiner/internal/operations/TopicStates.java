package dev.carabiner.internal.operations;

import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.MemberDocuments;
import dev.carabiner.internal.protocol.RingDocuments;
import dev.carabiner.internal.protocol.Topic;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Reads the present state of the topics that can be watched. */
final class TopicStates {
    private final Supplier<RingView> ring;
    private final LockOperations operations;
    private final LockListing listing;

    TopicStates(Supplier<RingView> ring, LockOperations operations, LockListing listing) {
        this.ring = ring;
        this.operations = operations;
        this.listing = listing;
    }

    /**
     * Reads the state of each topic, by its label: {@code members.list} with a version,
     * {@code ring.get}, the lock, or the first page of locks. Fails if one of them cannot be
     * read.
     */
    Future<UnencodedResult> read(List<Topic> topics, Object connection) {
        long lists =
                topics.stream().filter(topic -> topic instanceof Topic.Locks).count();
        // All pages of one response together may be as long as a single page.
        TopicReader topicReader = new TopicReader(LockListing.ENTRY_LIMIT / (int) Math.max(1, lists), connection);
        Map<String, Future<UnencodedResult>> read = new LinkedHashMap<>();
        topics.forEach(topic -> read.put(topic.label(), topic.match(topicReader)));
        return Future.all(List.copyOf(read.values())).map(all -> {
            long bytes = all.<UnencodedResult>list().stream()
                    .mapToLong(UnencodedResult::bytes)
                    .sum();
            return new UnencodedResult(bytes, reader -> {
                JsonObject state = new JsonObject();
                read.forEach(
                        (label, done) -> state.put(label, done.result().json().apply(reader)));
                return state;
            });
        });
    }

    private final class TopicReader implements Topic.Cases<Future<UnencodedResult>> {
        private final int entries;
        private final Object connection;

        private TopicReader(int entries, Object connection) {
            this.entries = entries;
            this.connection = connection;
        }

        @Override
        public Future<UnencodedResult> members(Topic.Members topic) {
            RingView view = ring.get();
            return Future.succeededFuture(
                    new UnencodedResult(0, anybody -> MemberDocuments.listAt(view.version(), view.members())));
        }

        @Override
        public Future<UnencodedResult> ring(Topic.Ring topic) {
            RingView view = ring.get();
            return Future.succeededFuture(
                    new UnencodedResult(0, anybody -> RingDocuments.ring(view.version(), view.ring())));
        }

        @Override
        public Future<UnencodedResult> lock(Topic.Lock topic) {
            return operations.snapshot(topic.name()).map(UnencodedResult::of);
        }

        @Override
        public Future<UnencodedResult> locks(Topic.Locks topic) {
            return listing.page(ListArgs.first(topic.prefix()), entries, connection)
                    .map(UnencodedResult::of);
        }
    }
}
