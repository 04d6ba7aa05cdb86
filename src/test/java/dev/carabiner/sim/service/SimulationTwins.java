package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.ShortWaitCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A scripted caller that sends a wait of 1 ms and a try in the same instant, for two new locks of one
 * shard. {@link ShortWaitCheck} compares the outcomes. The leases expire.
 */
final class SimulationTwins {
    private static final Duration INTERVAL = Duration.ofMillis(2_300);
    private static final Shards SHARDS = new Shards(SimulationCluster.SHARDS);

    private final SimulationCluster cluster;

    // Owned by the simulation, which has one thread.
    private int rounds;
    private boolean stopped;

    SimulationTwins(SimulationCluster cluster) {
        this.cluster = cluster;
    }

    void start() {
        if (!stopped) {
            List<LockName> locks = twoLocksOfOneShard(rounds++);
            cluster.anyRunning()
                    .filter(SimulationNode::hasJoined)
                    .ifPresent(node -> node.context().run(() -> {
                        SessionLeases socket = node.connect();
                        acquire(node, socket, locks.get(0), 1);
                        acquire(node, socket, locks.get(1), 0);
                    }));
            cluster.scheduler().world().runAfter(INTERVAL, this::start);
        }
    }

    void stop() {
        stopped = true;
    }

    private static List<LockName> twoLocksOfOneShard(int round) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> new LockName("twin/" + round + "/" + i))
                .filter(lock -> SHARDS.of(lock) == round % SHARDS.count())
                .limit(2)
                .toList();
    }

    private void acquire(SimulationNode node, SessionLeases socket, LockName lock, long waitMillis) {
        LeaseKey key = new LeaseKey(lock, new LeaseId(lock.value().replace('/', '-')));
        LeaseRequest request = new LeaseRequest(key, LockMode.EXCLUSIVE, 1, 1, 500, ShortWaitCheck.CALLER, "{}", "");
        Call call = cluster.history().call(ShortWaitCheck.CALLER, Call.Kind.ACQUIRE, key, node.id());
        call.request = Optional.of(request);
        call.millis = waitMillis;
        var _ = node.acquire(call, node.ask(socket, request, waitMillis, false), waitMillis);
    }
}
