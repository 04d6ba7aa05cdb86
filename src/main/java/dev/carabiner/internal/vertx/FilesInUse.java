package dev.carabiner.internal.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a member has taken from its certificate and token files. Kept as {@link UnusableFiles} are; may be used from any thread. */
public record FilesInUse(Vertx vertx) {
    private static final String TOKENS = "auth.tokens";

    public void setCertificates(String setting, JsonArray certificates) {
        certificatesBySetting().put(setting, certificates);
    }

    public List<JsonObject> certificates() {
        return new TreeMap<>(certificatesBySetting())
                .values().stream()
                        .flatMap(JsonArray::stream)
                        .map(JsonObject.class::cast)
                        .toList();
    }

    public void setTokenDigest(String digest) {
        digests().put(TOKENS, digest);
    }

    /** Returns the digest of the token file. Members compare it; never show it to a client. */
    public Optional<String> tokenDigest() {
        return Optional.ofNullable(digests().get(TOKENS));
    }

    private Map<String, JsonArray> certificatesBySetting() {
        return vertx.sharedData().getLocalMap("carabiner.certificates");
    }

    private Map<String, String> digests() {
        return vertx.sharedData().getLocalMap("carabiner.digests");
    }
}
