package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Programs;
import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts pods whose connection to one other pod is slow: a firewall drops its packets for a while.
 * Skipped where network namespaces are not allowed.
 */
@Tag("alone")
@SuppressWarnings("NullAway.Init")
final class SlowLinkIT {
    /** Longer than Hazelcast itself waits for connections. */
    private static final Duration LONG_DELAY = Duration.ofSeconds(12);

    /** Longer than Hazelcast keeps a message that has no connection. */
    private static final Duration SHORT_DELAY = Duration.ofSeconds(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private Deployment deployment;

    @BeforeEach
    void makeNetwork() {
        Programs.require("ip");
        Programs.require("nft");
        try {
            Namespaces.make(1).close();
        } catch (RuntimeException notAllowed) {
            Assumptions.abort("no network namespaces here: " + notAllowed.getMessage());
        }
        deployment = new Deployment(PodMode.REMOTE, directory);
        deployment.startNodes();
    }

    @Test
    void newPod_withOneSlowLink_startsAndHoldsUpNoCallOfTheMap() throws IOException {
        deployment.scaleTo(2);
        List<Pod> old = awaitOldPods();
        deployment.start(List.of(cutOffFrom(youngest(old).host())));
        awaitJoin(old);

        long joinedNanos = System.nanoTime();
        deployment.awaitEach(
                "write to each entry",
                pod -> !old.contains(pod)
                        || pod.callsSince(Kind.FOUND, joinedNanos + SHORT_DELAY.toNanos())
                                >= PodApplication.CALLS_FOR_ALL_ENTRIES);
        Recovery.sleep(Math.max(
                0, LONG_DELAY.minusNanos(System.nanoTime() - joinedNanos).toMillis()));
        deployment.network().heal();

        deployment.awaitWork();
        Pod.terminate(old);
        assertNoEntryLost();
    }

    @ParameterizedTest(name = "without a shutdown hook: {0}")
    @ValueSource(booleans = {true, false})
    void oldPods_terminatedWhileTheirLinkToANewOneIsSlow_handOverEveryEntry(boolean noHook) throws IOException {
        deployment.start(
                List.of(deployment.network().add(), deployment.network().add()),
                "-D" + PodApplication.NO_HOOK + "=" + noHook);
        List<Pod> old = awaitOldPods();
        deployment.start(List.of(cutOffFrom(youngest(old).host())));
        awaitJoin(old);

        Pod.terminate(old, () -> {
            Recovery.sleep(SHORT_DELAY.toMillis());
            deployment.network().heal();
        });

        assertNoEntryLost();
    }

    @Test
    void oldPods_terminatedWhileTheLinkBetweenNewOnesIsSlow_handOverEveryEntry() throws IOException {
        deployment.scaleTo(2);
        List<Pod> old = awaitOldPods();
        int first = deployment.network().add();
        deployment.start(List.of(first, cutOffFrom(deployment.network().host(first))));
        awaitJoin(old);

        Pod.terminate(old, () -> {
            Recovery.sleep(SHORT_DELAY.toMillis());
            deployment.network().heal();
        });

        assertNoEntryLost();
    }

    private List<Pod> awaitOldPods() {
        awaitJoin(deployment.pods());
        deployment.awaitMap();
        return deployment.pods();
    }

    /** A new pod joins through the oldest member of Hazelcast, so that link must work. */
    private static Pod youngest(List<Pod> pods) {
        String view = pods.get(0)
                .history()
                .all(Kind.VIEW)
                .reduce((older, newer) -> newer)
                .orElseThrow()
                .value();
        return pods.stream()
                .filter(pod -> view.endsWith("," + pod.host()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a new namespace, which gets no packets from that host. */
    private int cutOffFrom(String host) {
        int namespace = deployment.network().add();
        deployment.network().filter(namespace, "ip saddr " + host + " drop");
        return namespace;
    }

    /** Waits until these pods list all pods as members of Hazelcast. */
    private void awaitJoin(List<Pod> witnesses) {
        int all = deployment.pods().size();
        deployment.awaitEach(
                "view of all pods",
                pod -> !witnesses.contains(pod) || pod.view().size() == all);
    }

    private void assertNoEntryLost() {
        deployment.awaitMap();
        assertThat(new DeploymentCheck(deployment.histories()).lostEntries())
                .as("lost entries")
                .isZero();
    }
}
