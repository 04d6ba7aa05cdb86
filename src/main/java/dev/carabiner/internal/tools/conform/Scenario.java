package dev.carabiner.internal.tools.conform;

import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Impairment;
import dev.carabiner.internal.tools.conform.judge.Rule;
import dev.carabiner.internal.tools.conform.judge.Task;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A task, and how the member behaves meanwhile.
 *
 * @param about the rule that a client breaks if it does not come to one of {@code ends}
 * @param ends the last reports that a right client may make; empty if any will do
 * @param busy for how many milliseconds another client has the lock, from the first acquire on
 * @param longestWait the {@code wait.max} of the member
 * @param credential how many milliseconds a credential lasts that the program got from the kit
 * @param members how many members there are, 1 or 2; with 2, each tells the client of the other
 * @param strange whether messages have unknown fields, and unknown events come between them
 * @param impairment what the faults amount to, if they befall only the first of two members
 * @param otherCluster whether the second member belongs to another cluster of the same name,
 *     although the first one lists it
 */
record Scenario(
        String name,
        Rule about,
        Set<Report> ends,
        Task task,
        long busy,
        long longestWait,
        Optional<Long> credential,
        int members,
        boolean strange,
        Optional<Impairment> impairment,
        boolean otherCluster,
        List<Fault> faults) {
    private static final long WAIT_MAX = 3_600_000;

    Scenario {
        ends = Set.copyOf(ends);
        faults = List.copyOf(faults);
    }

    /** Whether its findings are warnings, which break no rule and fail no client. */
    boolean onlyWarns() {
        return impairment.isPresent() || otherCluster;
    }

    /** Whether this member belongs to another cluster than the one that the program knows. */
    boolean isForeign(String member) {
        return otherCluster && member.equals(ScriptedMember.SECOND_MEMBER);
    }

    /** Whether the faults pass this member by. */
    boolean spares(String member) {
        return (impairment.isPresent() || otherCluster) && member.equals(ScriptedMember.SECOND_MEMBER);
    }

    /** The names of all scenarios, in the order in which a client gets them. */
    static List<String> names() {
        return new JsonArray(read("index")).stream().map(String.class::cast).toList();
    }

    /** The scenario with this name, which must be one of {@link #names}. */
    static Scenario named(String name) {
        return parse(name, new JsonObject(read(name)));
    }

    private static String read(String name) {
        try (InputStream file = Scenario.class.getResourceAsStream(name + ".json")) {
            if (file == null) {
                throw new IllegalStateException(name + ".json: missing in the jar");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Scenario parse(String name, JsonObject json) {
        JsonObject task = json.getJsonObject("task");
        return new Scenario(
                name,
                Rule.valueOf(json.getString("about")),
                json.getJsonArray("ends", new JsonArray()).stream()
                        .map(end -> Report.valueOf(((String) end).toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet()),
                new Task(
                        "conform/" + name,
                        task.getLong("ttl"),
                        task.getLong("wait"),
                        task.getLong("hold"),
                        Optional.ofNullable(task.getLong("pause")),
                        Optional.ofNullable(task.getLong("close")),
                        Optional.ofNullable(task.getString("entity"))),
                json.getLong("busy", 0L),
                json.getLong("longestWait", WAIT_MAX),
                Optional.ofNullable(json.getLong("credential")),
                json.getInteger("members", 1),
                json.getBoolean("strange", false),
                Optional.ofNullable(json.getString("impairment"))
                        .map(word ->
                                Impairment.valueOf(word.toUpperCase(Locale.ROOT).replace(' ', '_'))),
                json.getBoolean("otherCluster", false),
                json.getJsonArray("faults", new JsonArray()).stream()
                        .map(fault -> Fault.parse((JsonObject) fault))
                        .toList());
    }
}
