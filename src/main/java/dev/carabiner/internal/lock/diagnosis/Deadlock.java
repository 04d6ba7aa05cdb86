package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.protocol.LogValues;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A set of waits that block each other in a cycle.
 *
 * @param toBreak the leases that an operator can break to end all cycles among these waits
 */
record Deadlock(List<WaitGraph.Blocked> waits, List<HeldLease> toBreak) {
    /** After this many leases, the search stops choosing, and names all that still block a wait. */
    private static final int CHOICE_LIMIT = 4;

    private static final int SHOWN_LIMIT = 20;

    /**
     * Chooses the leases to break, one at a time. Prefers the lease that blocks the most waits, and
     * then the youngest, whose holder has the least work to lose.
     *
     * @param without returns the graph as it would be without the given leases
     */
    static Deadlock of(List<WaitGraph.Blocked> cycle, Function<Set<GrantId>, WaitGraph> without) {
        Set<LeaseKey> own = cycle.stream().map(wait -> wait.request().key()).collect(Collectors.toSet());
        Map<GrantId, HeldLease> chosen = new LinkedHashMap<>();
        List<WaitGraph.Blocked> left = cycle;
        while (!left.isEmpty()) {
            List<HeldLease> blocking =
                    left.stream().flatMap(wait -> wait.by().stream()).toList();
            Map<GrantId, Long> waiting =
                    blocking.stream().collect(Collectors.groupingBy(HeldLease::id, Collectors.counting()));
            blocking.stream()
                    .distinct()
                    .sorted(Comparator.comparingLong((HeldLease lease) -> waiting.getOrDefault(lease.id(), 0L))
                            .thenComparingLong(HeldLease::acquiredMillis)
                            .reversed())
                    .limit(chosen.size() < CHOICE_LIMIT ? 1 : Long.MAX_VALUE)
                    .forEach(lease -> chosen.put(lease.id(), lease));
            left = without.apply(chosen.keySet()).cycles().stream()
                    .filter(rest -> rest.stream()
                            .anyMatch(wait -> own.contains(wait.request().key())))
                    .flatMap(List::stream)
                    .toList();
        }
        return new Deadlock(cycle, List.copyOf(chosen.values()));
    }

    JsonObject toJson() {
        return JsonObject.of(
                "waits",
                new JsonArray(waits.stream().map(Deadlock::document).toList()),
                "commands",
                new JsonArray(commands()));
    }

    /** Returns one line for the log. */
    String describe() {
        return waits.stream().limit(SHOWN_LIMIT).map(Deadlock::sentence).collect(Collectors.joining("; "))
                + "; to end it: "
                + (toBreak.size() > SHOWN_LIMIT
                        ? "run the " + toBreak.size() + " commands that carabiner deadlocks shows"
                        : commands().stream().map(LogValues::plain).collect(Collectors.joining(" && ")));
    }

    private List<String> commands() {
        return toBreak.stream()
                .map(lease -> "carabiner break --token " + lease.token().value() + " --reason deadlock -- "
                        + ShellWords.quote(lease.key().lock().value()))
                .toList();
    }

    private static JsonObject document(WaitGraph.Blocked wait) {
        LeaseRequest request = wait.request();
        List<JsonObject> holders = wait.by().stream()
                .limit(SHOWN_LIMIT)
                .map(lease -> JsonObject.of(
                        "holder",
                        wait.holders().get(lease.id()),
                        "token",
                        lease.token().value()))
                .toList();
        return JsonObject.of(
                "holder",
                request.holder(),
                "lock",
                request.key().lock().value(),
                "mode",
                request.mode().label(),
                "waited",
                wait.waitedMillis(),
                "heldBy",
                new JsonArray(holders));
    }

    private static String sentence(WaitGraph.Blocked wait) {
        String holders = wait.by().stream()
                .limit(SHOWN_LIMIT)
                .map(lease ->
                        LogValues.quote(Objects.requireNonNull(wait.holders().get(lease.id()))))
                .collect(Collectors.joining(", "));
        return LogValues.quote(wait.request().holder()) + " waits for "
                + LogValues.quote(wait.request().key().lock().value())
                + (holders.isEmpty() ? ", behind another waiter" : ", held by " + holders);
    }
}
