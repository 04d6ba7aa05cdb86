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
    MESH_RESETS("the mesh port of all resets for 15 s"),
    JOIN_DROPPED("a second pod joins, while the mesh port drops for 15 s"),
    JOIN_REJECTED("a second pod joins, while the mesh port rejects for 15 s"),
    CUT_24("the newest is cut off for 24 s"),
    CUT_30("the oldest is cut off for 30 s"),
    LOSE_HOST("two are lost with their host"),
    TO_NONE("to none, and back"),
    TO_TEN("from 3 to 10"),
    TO_EIGHT("from 3 to 8");

    private static final Duration CLOSED_PORT_DELAY = Duration.ofSeconds(15);
    private static final String DROP_MESH = "tcp dport " + LiveCluster.MESH_PORT + " drop";
    /** Resets pass, so that both ends of an open connection learn of its end. */
    private static final String REJECT_MESH =
            "tcp dport " + LiveCluster.MESH_PORT + " tcp flags & rst == 0 reject with tcp reset";

    private final String description;

    DeploymentEvent(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    boolean isInTableOf(PodMode mode) {
        return switch (this) {
            case KILL_NODE -> mode == PodMode.REMOTE;
            case MESH_RESETS, JOIN_DROPPED, JOIN_REJECTED -> mode == PodMode.BARE;
            case TO_EIGHT -> false;
            default -> true;
        };
    }

    /** Whether the lock must never have two holders, and the counter never repeat or fall. */
    boolean mustBeCleanIn(PodMode mode) {
        return switch (this) {
            case KILL_TWO, LOSE_HOST, TO_NONE -> mode == PodMode.REMOTE;
            default -> mode != PodMode.STOCK;
        };
    }

    /** Whether the shared map must lose no entry. */
    boolean mustKeepEntriesIn(PodMode mode) {
        return this == ROLL && mode != PodMode.STOCK;
    }

    /** How often the event is played in a row. */
    int timesIn(PodMode mode) {
        return this == TO_TEN && mode != PodMode.STOCK ? 3 : 1;
    }

    int podsBefore() {
        return switch (this) {
            case START -> 0;
            case JOIN_DROPPED, JOIN_REJECTED -> 1;
            default -> 3;
        };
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
            case ROLL -> roll(deployment);
            case RESCALE -> scale(deployment, 5, 2, 3);
            case KILL_ONE -> restart(deployment, pods.subList(0, 1));
            case KILL_TWO -> restart(deployment, pods.subList(0, 2));
            case KILL_NODE -> restartLeader(deployment);
            case MESH_RESETS -> {
                filterPods(deployment, REJECT_MESH);
                healAfter(deployment, CLOSED_PORT_DELAY);
            }
            case JOIN_DROPPED -> joinBehind(deployment, DROP_MESH);
            case JOIN_REJECTED -> joinBehind(deployment, REJECT_MESH);
            case CUT_24 -> cut(deployment, cutOff(pods).orElseThrow(), Duration.ofSeconds(24));
            case CUT_30 -> cut(deployment, cutOff(pods).orElseThrow(), Duration.ofSeconds(30));
            case LOSE_HOST -> lose(deployment, pods.subList(0, 2));
            case TO_NONE -> scale(deployment, 0, 3);
            case TO_TEN -> {
                scale(deployment, 10);
                deployment.awaitMap();
            }
            case TO_EIGHT -> scale(deployment, 8);
        }
    }

    private static void scale(Deployment deployment, int... steps) throws IOException {
        for (int replicas : steps) {
            deployment.scaleTo(replicas);
        }
    }

    private static void roll(Deployment deployment) throws IOException {
        deployment.awaitMap();
        for (Pod old : deployment.pods()) {
            deployment.scaleTo(4);
            Pod.terminate(List.of(old));
        }
        deployment.awaitMap();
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

    /** Closes the port of both pods, since either can dial. The time counts from when Hazelcast has joined them. */
    private static void joinBehind(Deployment deployment, String rule) throws IOException {
        int namespace = deployment.network().add();
        deployment.network().filter(namespace, rule);
        filterPods(deployment, rule);
        deployment.start(List.of(namespace));
        deployment.awaitEach("view of two members", pod -> pod.view().size() == 2);
        healAfter(deployment, CLOSED_PORT_DELAY);
    }

    private static void cut(Deployment deployment, Pod victim, Duration length) {
        String fromVictim = "ip saddr " + victim.host() + " drop";
        deployment.network().filter(victim.number(), "drop");
        filterPods(deployment, fromVictim);
        deployment.nodes().forEach(node -> deployment.network().filter(node.number(), fromVictim));
        healAfter(deployment, length);
    }

    /** Kubernetes takes minutes to replace such pods, so the survivor must first work without them. */
    private static void lose(Deployment deployment, List<Pod> victims) throws IOException {
        victims.forEach(pod -> deployment.network().unplug(pod.number()));
        victims.forEach(Pod::kill);
        scale(deployment, 1, 3);
    }

    private static void filterPods(Deployment deployment, String rule) {
        deployment.pods().forEach(pod -> deployment.network().filter(pod.number(), rule));
    }

    private static void healAfter(Deployment deployment, Duration length) {
        Recovery.sleep(length.toMillis());
        deployment.network().heal();
    }
}
