package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.protocol.HistoryArgs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Merges all members' histories of a lock, and lists the reasons why leases may be missing. */
final class HistoryDocument {
    private static final Comparator<PastLease> NEWEST_FIRST =
            Comparator.comparingLong(PastLease::token).reversed();

    private final Surveys.Responses responses;
    private final JsonArray gaps = new JsonArray();

    private HistoryDocument(Surveys.Responses responses) {
        this.responses = responses;
    }

    static JsonObject of(HistoryArgs args, Surveys.Responses responses) {
        HistoryDocument document = new HistoryDocument(responses);
        List<JsonObject> leases = Stream.concat(
                        document.newest(args.count(), PastLease::isReleased, "released"),
                        document.newest(args.count(), lease -> !lease.isReleased(), "expired or broken"))
                .sorted(NEWEST_FIRST)
                .map(PastLease::toJson)
                .toList();
        document.addGaps();
        return JsonObject.of("lock", args.lock().value(), "leases", new JsonArray(leases), "incomplete", document.gaps);
    }

    private Stream<PastLease> newest(int count, Predicate<PastLease> kind, String label) {
        List<PastLease> all = responses.byMember().values().stream()
                .flatMap(response -> response.getJsonArray("leases").stream())
                .map(row -> PastLease.from((JsonArray) row))
                .filter(kind)
                .distinct()
                .sorted(Comparator.comparingLong(PastLease::endedMillis)
                        .reversed()
                        .thenComparing(NEWEST_FIRST))
                .toList();
        gapUntil(
                all.stream().skip(count).mapToLong(PastLease::endedMillis).max(),
                "count",
                "only the last " + count + " " + label + " leases are shown");
        return all.stream().limit(count);
    }

    private void addGaps() {
        responses.silent().forEach(name -> gaps.add(gap("silent", "the member " + name + " did not respond")));
        responses.byMember().forEach((member, response) -> {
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
        return responses.byMember().values().stream()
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
