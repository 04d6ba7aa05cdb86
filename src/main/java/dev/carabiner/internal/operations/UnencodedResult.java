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
record UnencodedResult(long bytes, Function<Principal, JsonObject> json) {
    static UnencodedResult of(LockSnapshot lock) {
        return new UnencodedResult(lock.bytes(), reader -> lock.document(reader).toJson());
    }

    static UnencodedResult of(NamesPage page) {
        return new UnencodedResult(
                page.names().stream().mapToLong(String::length).sum(), anybody -> page.toJson());
    }

    static UnencodedResult of(LockListing.Page page) {
        return new UnencodedResult(
                page.locks().stream().mapToLong(LockSnapshot::bytes).sum(),
                reader -> page.document(reader).toJson());
    }
}
