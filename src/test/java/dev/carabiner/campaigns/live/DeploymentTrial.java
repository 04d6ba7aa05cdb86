package dev.carabiner.campaigns.live;

import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Plays one event on a deployment whose history is clean so far, and describes it as a row of a table. */
final class DeploymentTrial {
    static final String TABLE_HEAD = """
            D counts grants beside another holder, and R repeated counts, also those after a reset. L counts the \
            entries that the shared map has lost, also in earlier rows with the same logs. Waits are the \
            longest of any pod that was not cut off. The lines `VIEW` in a pod's output list its members of Hazelcast.

            | mode | event | D | R | L | wait for a free lock, s | for the common lock, s | counter \
            | works without an operator | Hazelcast | began | took, s | logs |
            |---|---|--:|--:|--:|--:|--:|---|---|---|---|--:|---|
            """;

    private final Deployment deployment;
    private final DeploymentEvent event;

    // Owned by the thread of the test.
    private long beganNanos = System.nanoTime();
    private Optional<String> cutOffHost = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private boolean commonView;
    private DeploymentCheck check = new DeploymentCheck(List.of());

    DeploymentTrial(Deployment deployment, DeploymentEvent event) {
        this.deployment = deployment;
        this.event = event;
    }

    /** Lets every pod work before the event, and after it. */
    void play() throws IOException {
        String phase = "before the event, ";
        try {
            deployment.startNodes();
            deployment.scaleTo(event.podsBefore());
            phase = "";
            beganNanos = System.nanoTime();
            cutOffHost = event.cutOff(deployment.pods()).map(Pod::host);
            event.play(deployment);
            commonView = deployment.awaitCommonView();
            deployment.awaitWork();
        } catch (AssertionError stalled) {
            failure = Optional.of(phase + stalled.getMessage());
        }
        check = new DeploymentCheck(deployment.histories());
    }

    /** Whether every pod has worked before the event, and after it. */
    boolean hasWorked() {
        return failure.isEmpty();
    }

    boolean isClean() {
        return check.isClean();
    }

    long lostEntries() {
        return check.lostEntries();
    }

    /** Whether something has happened that would show in the next row too. */
    boolean leavesTraces() {
        return !hasWorked() || !commonView || !isClean() || check.hazelcastWasSplit();
    }

    String row() {
        Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
        return String.format(
                Locale.ROOT,
                "| %s | %s | %d | %d | %d | %.1f | %.1f | %s | %s | %s | %tT | %d | %s |%n",
                deployment.mode().name().toLowerCase(Locale.ROOT),
                event.description(),
                check.doubleGrants(),
                check.repeatedCounts(),
                check.lostEntries(),
                longestWaitNanos(Kind.GRANTED_FREE) / 1e9,
                longestWaitNanos(Kind.GRANTED) / 1e9,
                counter(),
                failure.map(reason -> "**no:** " + reason).orElse("yes"),
                hazelcast(),
                LocalTime.now(ZoneId.systemDefault()).minus(took),
                took.toSeconds(),
                deployment.directory().getFileName());
    }

    private long longestWaitNanos(Kind kind) {
        return check.pods().stream()
                .filter(pod -> !cutOffHost.equals(Optional.of(pod.host())))
                .flatMap(pod -> pod.all(kind))
                .filter(grant -> grant.nanos() > beganNanos)
                .mapToLong(grant -> grant.nanos() - grant.dueNanos())
                .max()
                .orElse(0);
    }

    private String counter() {
        if (check.counterWasReset()) {
            return "reset";
        }
        return check.counterFall() == 0 ? "kept" : "fell by " + check.counterFall();
    }

    private String hazelcast() {
        if (check.hazelcastWasSplit()) {
            return check.hazelcastStartedSplit() ? "**started as several clusters**" : "**split**";
        }
        return commonView ? "one cluster" : "not settled";
    }
}
