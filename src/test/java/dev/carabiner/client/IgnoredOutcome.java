package dev.carabiner.client;

import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;

/** For a request whose caller does not matter to the test. */
final class IgnoredOutcome implements Request.Outcome {
    @Override
    public void succeeded(JsonObject result) {}

    @Override
    public void failed(OperationFailure failure) {}
}
