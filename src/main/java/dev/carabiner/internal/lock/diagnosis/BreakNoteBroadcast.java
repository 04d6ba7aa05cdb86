package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Brings each {@link BreakNote} to the histories of all members. It is sent after the owner's
 * reply, so the owner has recorded the leases, and no command or commit needs to carry it.
 */
public final class BreakNoteBroadcast {
    private static final String TOPIC = "broken";

    private final Surveys surveys;
    private final LeaseHistory history;

    BreakNoteBroadcast(Surveys surveys, LeaseHistory history) {

        this.surveys = surveys;
        this.history = history;
        surveys.register(TOPIC, this::onNote);
    }

    /** Tells all members who has broken these leases. Nothing is retried: the audit log has it too. */
    public void announce(Broken broken, BreakNote note) {
        if (!broken.leases().isEmpty()) {
            List<Long> tokens =
                    broken.leases().stream().map(Broken.Lease::token).toList();
            surveys.tellAll(
                    TOPIC, note.toJson().put("lock", broken.lock().value()).put("tokens", new JsonArray(tokens)));
        }
    }

    private JsonObject onNote(JsonObject message) {
        Set<Long> tokens = message.getJsonArray("tokens").stream()
                .map(token -> ((Number) token).longValue())
                .collect(Collectors.toSet());
        history.addNote(new LockName(message.getString("lock")), tokens, BreakNote.parse(message));
        return new JsonObject();
    }
}
