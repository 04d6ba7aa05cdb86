package dev.carabiner.campaigns.live;

import dev.carabiner.campaigns.live.PodEvent.Kind;
import dev.carabiner.campaigns.live.PodHistory.Span;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Judges the histories of all pods that a deployment has had. It excuses nothing. */
record DeploymentCheck(List<PodHistory> pods) {
    DeploymentCheck {
        pods = List.copyOf(pods);
    }

    boolean isClean() {
        return doubleGrants() == 0 && repeatedCounts() == 0 && counterFall() == 0;
    }

    /** Counts the grants of the common lock while another pod held it. */
    long doubleGrants() {
        List<Span> holds = spans(Kind.GRANTED, Kind.RELEASING);
        return holds.stream()
                .filter(hold -> holds.stream().anyMatch(other -> other.covers(hold)))
                .count();
    }

    /** Counts the increments whose result an earlier one had too. */
    long repeatedCounts() {
        return counts().count() - counts().map(PodEvent::count).distinct().count();
    }

    /** Returns how far at most an increment found the counter below a result from before its call. */
    long counterFall() {
        List<PodEvent> results =
                counts().sorted(Comparator.comparingLong(PodEvent::nanos)).toList();
        int known = 0;
        long highest = 0;
        long fall = 0;
        for (PodEvent call :
                counts().sorted(Comparator.comparingLong(PodEvent::dueNanos)).toList()) {
            while (results.get(known).nanos() < call.dueNanos()) {
                highest = Math.max(highest, results.get(known++).count());
            }
            fall = Math.max(fall, highest - (call.count() - 1));
        }
        return fall;
    }

    /** Whether the counter has begun at zero more than once. */
    boolean counterWasReset() {
        return counts().filter(event -> event.count() == 1).count() > 1;
    }

    /** Returns how many entries the latest count of the shared map lacked, of those stored before its call. */
    long lostEntries() {
        return all(Kind.FOUND)
                .max(Comparator.comparingLong(PodEvent::dueNanos))
                .map(found -> Math.max(0, storedBefore(found.dueNanos()) - found.count()))
                .orElse(0L);
    }

    private long storedBefore(long nanos) {
        return all(Kind.STORED)
                .filter(stored -> stored.nanos() < nanos)
                .mapToLong(PodEvent::count)
                .sum();
    }

    /** Whether two pods ever had views of Hazelcast at once in which neither listed the other. */
    boolean hazelcastWasSplit() {
        return spans(Kind.VIEW, Kind.VIEW).stream().anyMatch(this::isApart);
    }

    /** Whether that was so from the first view of a pod. */
    boolean hazelcastStartedSplit() {
        return pods.stream()
                .flatMap(pod -> pod.spans(Kind.VIEW, Kind.VIEW).limit(1))
                .anyMatch(this::isApart);
    }

    private boolean isApart(Span view) {
        return spans(Kind.VIEW, Kind.VIEW).stream()
                .anyMatch(other -> other.covers(view)
                        && !other.start().members().contains(view.host())
                        && !view.start().members().contains(other.host()));
    }

    private List<Span> spans(Kind from, Kind to) {
        return pods.stream().flatMap(pod -> pod.spans(from, to)).toList();
    }

    private Stream<PodEvent> counts() {
        return all(Kind.COUNTED);
    }

    private Stream<PodEvent> all(Kind kind) {
        return pods.stream().flatMap(pod -> pod.all(kind));
    }
}
