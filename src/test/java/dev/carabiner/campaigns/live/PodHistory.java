package dev.carabiner.campaigns.live;

import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one pod has printed, in order.
 *
 * @param endNanos when it was killed or has ended; for a running pod, a time up to which its events are complete
 */
record PodHistory(String host, List<PodEvent> events, long endNanos) {
    PodHistory {
        events = List.copyOf(events);
    }

    /** The time for which an event was in force in a pod. */
    record Span(String host, PodEvent start, long endNanos) {
        boolean covers(Span other) {
            return !host.equals(other.host) && start.nanos() <= other.start.nanos() && other.start.nanos() < endNanos;
        }
    }

    Stream<PodEvent> all(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind);
    }

    /** Returns the spans from each event of one kind to the next of another, or else to the pod's end. */
    Stream<Span> spans(Kind from, Kind to) {
        return IntStream.range(0, events.size())
                .filter(i -> events.get(i).kind() == from)
                .mapToObj(i -> new Span(
                        host,
                        events.get(i),
                        events.subList(i + 1, events.size()).stream()
                                .filter(next -> next.kind() == to)
                                .mapToLong(PodEvent::nanos)
                                .findFirst()
                                .orElse(endNanos)));
    }
}
