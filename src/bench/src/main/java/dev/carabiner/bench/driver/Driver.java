package dev.carabiner.bench.driver;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Performs orders with a software that has started. */
public interface Driver {
    /** Returns the response to an order. Is called on no event loop, with one order at a time. */
    Future<JsonObject> perform(JsonObject order);

    /** Starts a software. */
    interface Starter {
        /** Blocks until the software is ready. */
        Driver start(JsonObject order) throws Exception;
    }
}
