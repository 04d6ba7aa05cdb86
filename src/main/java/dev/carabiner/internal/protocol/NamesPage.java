package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@code lock.names}.
 *
 * @param next the value of {@code after} for the next page; empty on the last page
 */
public record NamesPage(List<String> names, Optional<String> next) {
    public NamesPage {
        names = List.copyOf(names);
    }

    public static NamesPage parse(JsonObject json) {
        List<String> names =
                json.getJsonArray("names").stream().map(String.class::cast).toList();
        return new NamesPage(names, Optional.ofNullable(json.getString("next")));
    }

    public JsonObject toJson() {
        JsonObject json = JsonObject.of("names", new JsonArray(names));
        next.ifPresent(name -> json.put("next", name));
        return json;
    }
}
