package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.documents.LockSnapshot;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.protocol.NamesPage;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/**
 * The result of a read, before its JSON is built.
 *
 * @param bytes about how large the JSON will be
 * @param json builds the JSON for a reader, on any thread
 */
record Draft(long bytes, Function<Principal, JsonObject> json) {
    static Draft of(LockSnapshot lock) {
        return new Draft(lock.bytes(), reader -> lock.document(reader).toJson());
    }

    static Draft of(NamesPage page) {
        return new Draft(page.names().stream().mapToLong(String::length).sum(), anybody -> page.toJson());
    }

    static Draft of(LockListing.Page page) {
        return new Draft(page.locks().stream().mapToLong(LockSnapshot::bytes).sum(), reader -> page.document(reader)
                .toJson());
    }
}
