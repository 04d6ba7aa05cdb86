package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.host.SimHost.Settings;
import dev.carabiner.internal.mesh.HazelcastMember;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The member list of one Hazelcast cluster, which no cut of the mesh splits. A member is listed from
 * its start until it is expelled, and publishes its address some time after its start.
 */
final class SimHazelcast {
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
    private static final Duration LONGEST_START = Duration.ofSeconds(5);

    private final SimScheduler scheduler;
    private final FormingHosts hosts;
    private Map<String, HazelcastMember> listed = new LinkedHashMap<>();
    private boolean publishesIds = true;

    SimHazelcast(SimScheduler scheduler, FormingHosts hosts) {
        this.scheduler = scheduler;
        this.hosts = hosts;
    }

    /** Lists later members as those of 0.4.0 are on a Hazelcast that their application has started. */
    void publishNoIds() {
        publishesIds = false;
    }

    void start(Settings settings, int... starting) {
        for (int host : starting) {
            String id = hosts.id(host);
            Optional<String> incarnation = Optional.of(id).filter(own -> publishesIds);
            listed.put(id, new HazelcastMember(id, incarnation, Optional.empty()));
            SimHost member = hosts.start(host, settings);
            member.mesh().seek(List.of(HazelcastMember.UNKNOWN));
            SimContext process = hosts.context(host);
            process.runAfter(scheduler.between(Duration.ZERO, LONGEST_START), () -> {
                listed.put(
                        id,
                        new HazelcastMember(
                                id, incarnation, Optional.of(member.mesh().address())));
                refresh(member, process);
            });
        }
    }

    /** Ends a split. Both sides have one list from now on. */
    void mergeInto(SimHazelcast other) {
        other.listed.putAll(listed);
        listed = other.listed;
    }

    /** Kills a member, which Hazelcast lists for this much longer. */
    void kill(int host, Duration untilExpelled) {
        String id = hosts.id(host);
        hosts.kill(host);
        scheduler.world().runAfter(untilExpelled, () -> {
            scheduler.note("Hazelcast expels " + id);
            listed.remove(id);
        });
    }

    private void refresh(SimHost member, SimContext process) {
        member.mesh()
                .seek(listed.values().stream()
                        .filter(other -> !other.name().equals(process.name()))
                        .toList());
        process.runAfter(REFRESH_INTERVAL, () -> refresh(member, process));
    }
}
