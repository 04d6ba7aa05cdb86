package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.Member;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.protocol.HistoryArgs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Merges all members' histories of a lock, and lists the reasons why leases may be missing. */
final class HistoryDocument {
    private final HistoryArgs args;
    private final Principal reader;
    // One lease of each kind beyond the count shows that more exist.
    private final NavigableSet<PastLease> released = new TreeSet<>(PastLease.BY_END);
    private final NavigableSet<PastLease> lost = new TreeSet<>(PastLease.BY_END);
    private final Map<Member, JsonObject> responses = new LinkedHashMap<>();
    private final JsonArray gaps = new JsonArray();

    HistoryDocument(HistoryArgs args, Principal reader) {
        this.args = args;
        this.reader = reader;
    }

    void add(Member member, JsonObject response) {
        responses.put(member, response);
        for (Object row : response.getJsonArray("leases")) {
            PastLease lease = PastLease.from((JsonArray) row);
            NavigableSet<PastLease> kind = lease.isReleased() ? released : lost;
            if (lease.note().isPresent()) {
                kind.remove(lease); // Another member's copy may lack the note.
            }
            kind.add(lease);
            if (kind.size() > args.count() + 1) {
                kind.pollFirst();
            }
        }
    }

    /** Completes the document. Call it once, with the names of the members that did not respond. */
    JsonObject toJson(List<String> silent) {
        List<JsonObject> leases = Stream.concat(newest(released, "released"), newest(lost, "expired or broken"))
                .sorted(Comparator.comparingLong(PastLease::token).reversed())
                .map(lease -> reader.admin() ? lease : lease.with(Optional.empty()))
                .map(PastLease::toJson)
                .toList();
        addGaps(silent);
        return JsonObject.of("lock", args.lock().value(), "leases", new JsonArray(leases), "incomplete", gaps);
    }

    private Stream<PastLease> newest(NavigableSet<PastLease> kind, String label) {
        gapUntil(
                kind.descendingSet().stream()
                        .skip(args.count())
                        .mapToLong(PastLease::endedMillis)
                        .max(),
                "count",
                "only the last " + args.count() + " " + label + " leases are shown");
        return kind.descendingSet().stream().limit(args.count());
    }

    private void addGaps(List<String> silent) {
        silent.forEach(name -> gaps.add(gap("silent", "the member " + name + " did not respond")));
        responses.forEach((member, response) -> {
            if (!response.getBoolean("on")) {
                gaps.add(gap("off", "the member " + member.name() + " keeps no history"));
            }
        });
        gapUntil(times("dropped").max(), "dropped", "older leases had to make room");
        gapUntil(
                times("missed").max(),
                "left",
                "a member left or lost its locks, and may not have passed on all that it knew");
        gapUntil(times("started").min(), "started", "no member that responded has run for longer");
    }

    private LongStream times(String field) {
        return responses.values().stream()
                .mapToLong(response -> response.getLong(field))
                .filter(millis -> millis > 0);
    }

    private void gapUntil(OptionalLong millis, String reason, String message) {
        millis.ifPresent(until -> gaps.add(
                gap(reason, message).put("until", Instant.ofEpochMilli(until).toString())));
    }

    private static JsonObject gap(String reason, String message) {
        return JsonObject.of("reason", reason, "message", message);
    }
}
