package dev.carabiner.internal.mesh;

import dev.carabiner.internal.base.binary.Format;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The first frame that each end of a connection sends: who speaks. Each end sends it once more when
 * the connection opens, and again whenever its notices change.
 *
 * @param formats the oldest and the newest {@link Format} that this member can read and write
 * @param cluster the name of the cluster
 * @param name the stable name of the member
 * @param life the id of this start of the member, which no other has
 * @param number counts the connections that this life dials. Each has a greater one than all
 *     before, so a repeated copy of an old hello is refused
 * @param settings those that must be the same on all members
 * @param notices what the member wants the others to know, by name
 */
public record Hello(
        Formats formats,
        String cluster,
        String name,
        String life,
        long number,
        Map<String, String> settings,
        Map<String, String> notices) {
    /** The most bytes of a hello. */
    static final int MAX_BYTES = 4 << 10;

    private static final int MAX_TEXT = 300;
    private static final Formats CURRENT = new Formats(Format.OLDEST, Format.NEWEST);

    public Hello {
        settings = Map.copyOf(settings);
        notices = Map.copyOf(notices);
    }

    /** A range of formats, each end included. */
    public record Formats(int oldest, int newest) {
        boolean overlap(Formats other) {
            return oldest <= other.newest && other.oldest <= newest;
        }

        @Override
        public String toString() {
            return oldest == newest ? "" + oldest : oldest + " to " + newest;
        }
    }

    /** Creates the hello of a member of this release. */
    public static Hello of(String cluster, String name, String life, Map<String, String> settings) {
        return new Hello(CURRENT, cluster, name, life, 0, settings, Map.of());
    }

    Hello numbered(long next) {
        return new Hello(formats, cluster, name, life, next, settings, notices);
    }

    /** Returns this hello with one notice more, or with another text for it. */
    public Hello noticing(String notice, String text) {
        Map<String, String> changed = new TreeMap<>(notices);
        changed.put(notice, text);
        return new Hello(formats, cluster, name, life, number, settings, changed);
    }

    Buffer toBuffer() {
        return new JsonObject()
                .put("oldest", formats.oldest)
                .put("newest", formats.newest)
                .put("cluster", cluster)
                .put("name", name)
                .put("life", life)
                .put("number", number)
                .put("settings", json(settings))
                .put("notices", json(notices))
                .toBuffer();
    }

    private static JsonObject json(Map<String, String> texts) {
        JsonObject json = new JsonObject();
        texts.forEach(json::put);
        return json;
    }

    /**
     * Reads a hello, and ignores fields that it does not know: a newer release may send more.
     *
     * @throws IllegalArgumentException if it is none
     */
    static Hello of(Buffer bytes) {
        try {
            JsonObject json = bytes.toJsonObject();
            return new Hello(
                    new Formats(json.getInteger("oldest"), json.getInteger("newest")),
                    text(json, "cluster"),
                    text(json, "name"),
                    text(json, "life"),
                    json.getLong("number"),
                    texts(json, "settings"),
                    texts(json, "notices"));
        } catch (DecodeException | ClassCastException | NullPointerException other) {
            throw new IllegalArgumentException("not a greeting from a member", other);
        }
    }

    private static Map<String, String> texts(JsonObject json, String field) {
        JsonObject values = json.getJsonObject(field, new JsonObject());
        Map<String, String> texts = new TreeMap<>();
        for (String key : values.fieldNames()) {
            texts.put(key, values.getString(key));
        }
        return texts;
    }

    private static String text(JsonObject json, String field) {
        String text = json.getString(field);
        if (text.isEmpty() || text.length() > MAX_TEXT) {
            throw new IllegalArgumentException(field + ": unusable (expected: 1 to " + MAX_TEXT + " characters)");
        }
        return text;
    }

    /**
     * Returns why a member with this hello does not speak with the sender of the other one; empty
     * if it does. Does not look at the names, for another life of a member has the same.
     */
    Optional<String> refusal(Hello other) {
        if (!cluster.equals(other.cluster)) {
            return Optional.of(mismatch("cluster.name", cluster, other.cluster));
        }
        if (!formats.overlap(other.formats)) {
            return Optional.of("format of messages: " + formats + " here, " + other.formats
                    + " there (expected: one in common; upgrade members one release at a time)");
        }
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .filter(ours -> !ours.getValue().equals(other.settings.get(ours.getKey())))
                        .map(ours -> mismatch(
                                ours.getKey(), ours.getValue(), other.settings.getOrDefault(ours.getKey(), "none")))
                        .findFirst();
    }

    private static String mismatch(String what, Object ours, Object theirs) {
        return what + ": " + ours + " here, " + theirs + " there (expected: the same on all members)";
    }
}
