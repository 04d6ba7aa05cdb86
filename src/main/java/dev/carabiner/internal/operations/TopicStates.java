package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.coordinator.MemberListWatch;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.MemberDocuments;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.protocol.RingDocuments;
import dev.carabiner.internal.protocol.Topic;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Reads the present state of the topics that can be watched. */
final class TopicStates {
    private final MemberListWatch members;
    private final LockOperations operations;
    private final LockListing listing;

    TopicStates(MemberListWatch members, LockOperations operations, LockListing listing) {
        this.members = members;
        this.operations = operations;
        this.listing = listing;
    }

    /**
     * Reads the state of each topic, by its label: {@code members.list},
     * {@code ring.get}, the lock, or the first page of locks. Fails if one of them cannot be
     * read.
     */
    Future<UnencodedResult> read(List<Topic> topics, Object connection) {
        long lists =
                topics.stream().filter(topic -> topic instanceof Topic.Locks).count();
        // All pages of one response together may be as long as a single page.
        int entries = LockListing.ENTRY_LIMIT / (int) Math.max(1, lists);
        Map<String, Future<UnencodedResult>> read = new LinkedHashMap<>();
        topics.forEach(topic -> read.put(topic.label(), state(topic, entries, connection)));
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

    private Future<UnencodedResult> state(Topic topic, int entries, Object connection) {
        return switch (topic) {
            case Topic.Members _ ->
                ofRing((view, reach) -> MemberDocuments.list(view.version(), view.members(), reach));
            case Topic.Ring _ ->
                ofRing((view, reach) -> RingDocuments.ring(view.version(), view.ring(), reach.quorum()));
            case Topic.Lock lock -> operations.snapshot(lock.name()).map(UnencodedResult::of);
            case Topic.Locks locks ->
                listing.page(ListArgs.first(locks.prefix()), entries, connection)
                        .map(UnencodedResult::of);
        };
    }

    private Future<UnencodedResult> ofRing(BiFunction<RingView, Reach, JsonObject> document) {
        RingView view = members.view();
        Reach reach = members.reach();
        return Future.succeededFuture(new UnencodedResult(0, anybody -> document.apply(view, reach)));
    }
}
