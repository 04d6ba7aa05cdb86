package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * A coordinator that knows the place of a wait always sends that place with its request, and an
 * owner that is told of a place never assigns a later one. No request gets a place ahead of a wait
 * that was queued before the request was made.
 */
public final class PlaceCheck implements LockCheck {
    private static Optional<String> givenALaterOne(LockHistory history) {

        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked != null
                    && asked.command instanceof LockCommand.Acquire acquire
                    && said.reply() instanceof LockReply.Queued queued
                    && acquire.ticket()
                            .filter(place -> place.compareTo(queued.ticket()) < 0)
                            .isPresent()) {
                return Optional.of(acquire + " was given " + queued.ticket() + " by " + said.owner() + " at "
                        + LockHistory.seconds(said.atNanos()));
            }
        }
        return Optional.empty();
    }

    private record Place(LeaseKey key, Ticket ticket) {}

    private static Optional<String> queuedAheadOfAnOlderWait(LockHistory history) {
        Map<Place, LongSummaryStatistics> reclaimedNanos = reclaimedNanos(history);
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked == null || !(said.reply() instanceof LockReply.Queued queued)) {
                continue;
            }
            LeaseKey key = asked.key().orElseThrow();
            long madeNanos =
                    history.commandsByKey().getOrDefault(key, List.of(asked)).get(0).sentNanos;
            for (Map.Entry<Place, LongSummaryStatistics> other : reclaimedNanos.entrySet()) {
                Place place = other.getKey();
                if (other.getValue().getMin() < madeNanos
                        && other.getValue().getMax() > said.atNanos()
                        && place.key().lock().equals(key.lock())
                        && queued.ticket().compareTo(place.ticket()) < 0) {
                    return Optional.of(key + " was given " + queued.ticket() + " at "
                            + LockHistory.seconds(said.atNanos()) + ", ahead of " + place);
                }
            }
        }
        return Optional.empty();
    }

    /** When each place was reclaimed. It was taken at least from the first time to the last. */
    private static Map<Place, LongSummaryStatistics> reclaimedNanos(LockHistory history) {
        Map<Place, LongSummaryStatistics> times = new LinkedHashMap<>();
        for (Asked asked : history.asked().values()) {
            if (asked.command instanceof LockCommand.Reclaim reclaim) {
                for (LockCommand.Wait wait : reclaim.waits()) {
                    times.computeIfAbsent(
                                    new Place(wait.request().key(), wait.ticket()),
                                    first -> new LongSummaryStatistics())
                            .accept(asked.sentNanos);
                }
            }
        }
        return times;
    }

    private record Invocation(LeaseKey key, String coordinator, long invocation) {}

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<Invocation, Long> knownNanos = new HashMap<>();
        for (Asked asked : history.asked().values()) {
            if (asked.command instanceof LockCommand.Reclaim reclaim) {
                reclaim.waits()
                        .forEach(wait -> knownNanos.putIfAbsent(
                                new Invocation(
                                        wait.request().key(), reclaim.origin().coordinator(), wait.invocation()),
                                asked.sentNanos));
            }
        }
        for (LockHistory.Heard heard : history.heard()) {
            // The answer with the place may have been lost; then the grant is the first to name it.
            if (heard.push() instanceof Push.GrantedFromQueue grant) {
                knownNanos.merge(
                        new Invocation(
                                grant.key(),
                                grant.coordinator(),
                                grant.invocation().number()),
                        heard.atNanos(),
                        Math::min);
            }
        }
        Optional<String> later = givenALaterOne(history).or(() -> queuedAheadOfAnOlderWait(history));
        if (later.isPresent()) {
            return later;
        }
        return history.asked().values().stream()
                .filter(asked -> asked.command instanceof LockCommand.Acquire acquire
                        && acquire.ticket().isEmpty()
                        && asked.sentNanos
                                > knownNanos.getOrDefault(
                                        new Invocation(
                                                acquire.request().key(),
                                                acquire.origin().coordinator(),
                                                acquire.invocation()),
                                        Long.MAX_VALUE))
                .map(asked -> asked.command + " at " + LockHistory.seconds(asked.sentNanos) + " lost its place")
                .findFirst();
    }
}
