package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.values.LeaseKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A coordinator that knows the place of a wait always sends that place with its request, and an
 * owner that is told of a place never assigns a later one.
 */
public final class PlaceCheck implements LockCheck {
    private static Optional<String> givenALaterOne(LockHistory history) {

        for (LockHistory.Said said : history.said()) {
            if (said.atNanos() >= history.firstLossNanos()) {
                break; // Two waits may bring the same ticket, from two lives of the register.
            }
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
        Optional<String> later = givenALaterOne(history);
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
