package dev.carabiner.internal.cli;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.JournalContent;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes a journal to people and to scripts. Of a damaged one it tells only whose it is, because a
 * member uses none of its state.
 *
 * @param bytes the size of the file
 * @param damagedBytes the size of the damaged journal that a member has moved aside, if there is one
 * @param supersededBytes the same for the journal that gave way to another group
 */
record JournalReport(JournalContent content, long bytes, Optional<Long> damagedBytes, Optional<Long> supersededBytes) {
    /** Returns the text for people, which is not escaped yet. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        content.head().ifPresent(head -> {
            lines.add("id: " + head.id());
            lines.add("name: " + head.name());
            new TreeMap<>(head.settings()).forEach((key, value) -> lines.add(key + ": " + value));
        });
        lines.add("format: " + format().map(String::valueOf).orElse("unknown"));
        lines.add("size: " + bytes + " bytes");
        lines.addAll(content.damage().map(JournalReport::damaged).orElseGet(this::intact));
        damagedBytes.ifPresent(size -> lines.add(JournalFile.DAMAGED_NAME + ": " + size
                + " bytes, moved aside at an earlier start. No member reads it; check the disk, then delete it"));
        supersededBytes.ifPresent(size -> lines.add(JournalFile.SUPERSEDED_NAME + ": " + size
                + " bytes, a state that gave way to another group. Pass that file to this command to see it"));
        return lines;
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject();
        content.head()
                .ifPresent(head -> json.put("id", head.id())
                        .put("name", head.name())
                        .put("settings", new JsonObject(new TreeMap<String, Object>(head.settings()))));
        format().ifPresent(format -> json.put("format", format));
        json.put("bytes", bytes);
        content.damage().ifPresentOrElse(damage -> json.put("damage", damage), () -> addState(json));
        damagedBytes.ifPresent(size -> json.put("damagedFileBytes", size));
        supersededBytes.ifPresent(size -> json.put("supersededFileBytes", size));
        return json;
    }

    private Optional<Integer> format() {
        return Optional.of(content.file().format()).filter(stated -> stated != 0);
    }

    private static List<String> damaged(String damage) {
        return List.of("state: damaged: " + damage + ". At its next start, the member moves the file to "
                + JournalFile.DAMAGED_NAME + " and begins with an empty journal");
    }

    private List<String> intact() {
        List<String> lines = new ArrayList<>();
        content.generation().ifPresent(generation -> {
            lines.add("group: " + generation.group());
            lines.add("generation: " + generation.age());
            lines.add(
                    "voters: " + generation.members().map(JournalReport::voter).collect(Collectors.joining(", ")));
        });
        if (content.hasSeat()) {
            lines.add("seat: yes; this journal holds the leases and counters");
            lines.add("term: " + content.term());
            lines.add("entries: " + content.entries());
        } else if (content.hasCopy()) {
            lines.add("seat: no; this journal holds a copy of the leases and counters, for --begin-anew");
        } else {
            lines.add("seat: no; this journal holds no leases or counters");
        }
        if (content.file().tornBytes() > 0) {
            lines.add("torn tail: " + content.file().tornBytes()
                    + " bytes of a write that is under way or was interrupted; a start drops them");
        }
        lines.add("state: intact");
        return lines;
    }

    private static String voter(String id) {
        return VoterIds.nameOf(id)
                .map(name -> name + " (directory " + VoterIds.directoryOf(id) + ")")
                .orElseGet(() -> id + " (no directory)");
    }

    private void addState(JsonObject json) {
        content.generation()
                .ifPresent(generation -> json.put("group", generation.group())
                        .put("generation", generation.age())
                        .put("voters", voters(generation)));
        json.put("seat", content.hasSeat());
        if (content.hasSeat()) {
            json.put("term", content.term()).put("entries", content.entries());
        }
        if (content.hasCopy()) {
            json.put("copy", true);
        }
        json.put("tornBytes", content.file().tornBytes());
    }

    private static JsonArray voters(Generation generation) {
        return new JsonArray(generation
                .members()
                .map(id -> VoterIds.nameOf(id)
                        .map(name -> JsonObject.of("name", name, "directory", VoterIds.directoryOf(id)))
                        .orElseGet(() -> JsonObject.of("process", id)))
                .toList());
    }
}
