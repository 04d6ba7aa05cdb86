package dev.carabiner.internal.lock.diagnosis;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** The lease history and the deadlock detection of one member. */
public record Diagnosis(
        Surveys surveys,
        LeaseHistory history,
        HistoryHandover handover,
        BreakNoteBroadcast notes,
        NestedWaits waits,
        Deadlocks deadlocks) {
    private static final List<String> STANDBY_PREFIXES =
            List.of("election/", PartitionLocks.PREFIX, PartitionLocks.SHARD_PREFIX);

    /** Connects the parts. {@code read} queries the owner of a lock for its current state. */
    public static Diagnosis of(
            LockPorts ports,
            SharedRing ring,
            MemberSender sender,
            long historyBytes,
            Function<LockName, Future<LockView>> read) {
        Surveys surveys = new Surveys(ports, ring, sender);
        LeaseHistory history = new LeaseHistory(ports, surveys, historyBytes);
        NestedWaits waits = new NestedWaits(ports.ticker(), surveys);
        return new Diagnosis(
                surveys,
                history,
                new HistoryHandover(ports, ring, sender, surveys, history),
                new BreakNoteBroadcast(surveys, history),
                waits,
                new Deadlocks(ports, surveys, waits, read));
    }

    /** Whether long waits are normal: for elections, singletons, partitions and work shards. */
    public static boolean isStandby(LockName lock) {
        return STANDBY_PREFIXES.stream().anyMatch(lock.value()::startsWith);
    }
}
