package dev.carabiner.campaigns.live;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What happens to a deployment in one row of the report, in the order of the rows. */
enum DeploymentEvent {
    START("start of three"),
    ROLL("rolling update"),
    RESCALE("3, 5, 2, 3 pods"),
    KILL_ONE("one is killed, and restarts"),
    KILL_TWO("two are killed, and restart"),
    KILL_NODE("the leading node is killed, and restarts"),
    CUT_24("the newest is cut off for 24 s"),
    CUT_30("the oldest is cut off for 30 s"),
    LOSE_HOST("two are lost with their host"),
    TO_NONE("to none, and back"),
    TO_TEN("3, 10, 3 pods");

    private final String description;

    DeploymentEvent(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    boolean isInTableOf(PodMode mode) {
        return switch (this) {
            case START, ROLL, TO_TEN -> true;
            default -> mode == PodMode.REMOTE;
        };
    }

    /** Whether the shared map must lose no entry. */
    boolean mustKeepEntries() {
        return this == ROLL;
    }

    int podsBefore() {
        return this == START ? 0 : 3;
    }

    /** Returns which of these pods the event cuts off. */
    Optional<Pod> cutOff(List<Pod> pods) {
        return switch (this) {
            case CUT_24 -> Optional.of(pods.get(pods.size() - 1));
            case CUT_30 -> Optional.of(pods.get(0));
            default -> Optional.empty();
        };
    }

    /** Kills strike the oldest pods, which are the likeliest to lead. */
    void play(Deployment deployment) throws IOException {
        List<Pod> pods = deployment.pods();
        switch (this) {
            case START -> scale(deployment, 3);
            case ROLL -> {
                deployment.awaitMap();
                if (deployment.mode() == PodMode.STATEFUL) {
                    rollInPlace(deployment);
                } else {
                    rollWithSurge(deployment);
                }
                deployment.awaitMap();
            }
            case RESCALE -> scale(deployment, 5, 2, 3);
            case KILL_ONE -> restart(deployment, pods.subList(0, 1));
            case KILL_TWO -> restart(deployment, pods.subList(0, 2));
            case KILL_NODE -> restartLeader(deployment);
            case CUT_24 -> cut(deployment, cutOff(pods).orElseThrow(), Duration.ofSeconds(24));
            case CUT_30 -> cut(deployment, cutOff(pods).orElseThrow(), Duration.ofSeconds(30));
            case LOSE_HOST -> lose(deployment, pods.subList(0, 2));
            case TO_NONE -> scale(deployment, 0, 3);
            case TO_TEN -> {
                scale(deployment, 10);
                deployment.awaitMap();
                scale(deployment, 3);
            }
        }
    }

    private static void scale(Deployment deployment, int... steps) throws IOException {
        for (int replicas : steps) {
            deployment.scaleTo(replicas);
        }
    }

    private static void rollWithSurge(Deployment deployment) throws IOException {
        for (Pod old : deployment.pods()) {
            deployment.scaleTo(4);
            Pod.terminate(List.of(old));
        }
    }

    /** A StatefulSet begins with its last pod. The fourth is there to take the vote of an absent one, if it could. */
    private static void rollInPlace(Deployment deployment) throws IOException {
        deployment.scaleTo(4);
        for (int ordinal = 3; ordinal >= 0; ordinal--) {
            Pod.terminate(List.of(deployment.pods().get(ordinal)));
            deployment.checkVoters();
            deployment.start(List.of(deployment.network().add()));
            deployment.awaitReadiness();
        }
        deployment.checkVoters();
        deployment.scaleTo(3);
    }

    private static void restart(Deployment deployment, List<Pod> victims) throws IOException {
        victims.forEach(Pod::kill);
        deployment.scaleTo(3);
    }

    private static void restartLeader(Deployment deployment) {
        new SlowStatus(deployment.nodes(), new MemberGateway()).awaitCalm().kill();
        deployment.awaitWork();
        deployment.startNodes();
    }

    private static void cut(Deployment deployment, Pod victim, Duration length) {
        String fromVictim = "ip saddr " + victim.host() + " drop";
        deployment.network().filter(victim.number(), "drop");
        deployment.pods().forEach(pod -> deployment.network().filter(pod.number(), fromVictim));
        deployment.nodes().forEach(node -> deployment.network().filter(node.number(), fromVictim));
        Recovery.sleep(length.toMillis());
        deployment.network().heal();
    }

    /** Kubernetes takes minutes to replace such pods, so the survivor must first work without them. */
    private static void lose(Deployment deployment, List<Pod> victims) throws IOException {
        victims.forEach(pod -> deployment.network().unplug(pod.number()));
        victims.forEach(Pod::kill);
        scale(deployment, 1, 3);
    }
}
