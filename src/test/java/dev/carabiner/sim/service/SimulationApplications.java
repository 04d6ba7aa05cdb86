package dev.carabiner.sim.service;

import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The applications of a run: one in some lives of members, and perhaps one in a client. The client
 * closes now and then, and another one follows it. In every run, one more client has rivals that
 * ask for overlapping sets.
 */
final class SimulationApplications {
    private static final int RIVALS = 2;

    private final SimulationCluster cluster;
    private final SimulationProfile profile;
    private final SimScheduler scheduler;

    // Owned by the simulation, which has one thread.
    private final List<SimulationApplication> all = new ArrayList<>();
    private final Map<SimulationNode, SimulationApplication> inMembers = new HashMap<>();
    private Optional<Client> client = Optional.empty();
    private Optional<Client> rivals = Optional.empty();
    /** Whether no further application starts. Some runs have none, which makes them cheaper. */
    private boolean over;

    private record Client(SimContext context, SimulationSocket socket) {}

    SimulationApplications(SimulationCluster cluster, SimulationProfile profile) {
        this.cluster = cluster;
        this.profile = profile;
        this.scheduler = cluster.scheduler();
        this.over = !profile.shutdownsOnly() && scheduler.seed() % 7 >= 3;
    }

    /** Perhaps starts an application in a member that has just joined. */
    void joined(SimulationNode node) {
        if (!over && cluster.running().contains(node) && scheduler.chance(0.3)) {
            SimulationApplication application = SimulationApplication.inMember(cluster, node);
            inMembers.put(node, application);
            start(application);
        }
    }

    Optional<SimulationApplication> in(SimulationNode node) {
        return Optional.ofNullable(inMembers.get(node));
    }

    /** Starts the rivals. Completes when each has been granted a set after the faults. */
    Future<Void> startRivals() {
        SimContext context = scheduler.context("rivals", profile.drift() / 2);
        SimulationSocket socket = new SimulationSocket(cluster, profile, context);
        rivals = Optional.of(new Client(context, socket));
        SimulationApplication application = new SimulationApplication(cluster, context, socket);
        all.add(application);
        return application.startRivals(RIVALS);
    }

    void startClient() {
        if (over) {
            return;
        }
        SimContext context = scheduler.context("app#" + all.size(), profile.drift() / 2);
        Client started = new Client(context, new SimulationSocket(cluster, profile, context));
        client = Optional.of(started);
        SimulationApplication application = new SimulationApplication(cluster, context, started.socket());
        start(application);
        application
                .timeToClose(scheduler.between(Duration.ZERO, Duration.ofSeconds(40)))
                .onSuccess(now -> context.run(() -> {
                    cluster.history().reached("a close of a client");
                    application
                            .close()
                            .onSuccess(closed -> context.runAfter(
                                    scheduler.between(Duration.ZERO, Duration.ofSeconds(2)), () -> replace(started)));
                }));
    }

    private void start(SimulationApplication application) {
        all.add(application);
        application.start();
    }

    private void replace(Client ended) {
        scheduler.note("kill " + ended.context());
        ended.context().kill();
        ended.socket().died();
        client = Optional.empty();
        startClient();
    }

    /** Kills or pauses the client, or ends its connection. */
    void strikeClient() {
        client.filter(running -> !running.context().isPaused()).ifPresent(running -> {
            switch (scheduler.random().nextInt(3)) {
                case 0 -> replace(running);
                case 1 -> running.context().run(running.socket()::disconnect);
                default -> {
                    scheduler.note("pause " + running.context());
                    running.context().pause();
                    scheduler
                            .world()
                            .runAfter(scheduler.between(Duration.ZERO, Duration.ofSeconds(12)), () -> resume(running));
                }
            }
        });
    }

    private void resume(Client running) {
        if (running.context().isPaused()) {
            scheduler.note("resume " + running.context());
            running.context().resume();
        }
    }

    /** Lets the client notice soon that a member has closed its sockets. */
    void disconnected(SimulationNode node) {
        Stream.concat(client.stream(), rivals.stream())
                .forEach(running -> running.context()
                        .runAfter(
                                scheduler.between(Duration.ZERO, Duration.ofSeconds(1)),
                                () -> running.socket().disconnected(node)));
    }

    /** Lets all applications end what they do, and starts no further one. */
    void calmDown() {
        over = true;
        client.ifPresent(this::resume);
        all.forEach(SimulationApplication::calmDown);
    }
}
