package dev.carabiner.internal.tools.conform;

import dev.carabiner.internal.tools.conform.judge.Rule;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Whether a client keeps a rule.
 *
 * @param seen whether there was an occasion to break it
 * @param breaches empty if it is kept
 */
public record RuleVerdict(Rule rule, boolean seen, List<Breach> breaches) {
    public RuleVerdict {
        breaches = List.copyOf(breaches);
    }

    /** A broken rule: what was seen, and what was expected. */
    public record Breach(String scenario, String what) {
        /** {@code {"scenario", "what"}}. */
        public JsonObject toJson() {
            return new JsonObject().put("scenario", scenario).put("what", what);
        }
    }

    public boolean isBroken() {
        return !breaches.isEmpty();
    }

    /** {@code kept}, {@code broken} or {@code not seen}. */
    public String word() {
        return isBroken() ? "broken" : seen ? "kept" : "not seen";
    }

    /** {@code {"rule", "verdict", "breaches": [{"scenario", "what"}]}}. */
    public JsonObject toJson() {
        return new JsonObject()
                .put("rule", rule.name())
                .put("verdict", word())
                .put(
                        "breaches",
                        new JsonArray(breaches.stream().map(Breach::toJson).toList()));
    }
}
