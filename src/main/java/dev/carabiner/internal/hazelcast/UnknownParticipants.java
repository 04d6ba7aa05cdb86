package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Finds processes that have joined Hazelcast and are no members. Members tell each other over the
 * mesh where their Hazelcast listens. Only that counts, for any process can copy the attributes of
 * a member.
 */
final class UnknownParticipants {
    /** How long a member that has joined Hazelcast may take to say so over the mesh. */
    static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(5);

    private static final long CHECK_INTERVAL_MILLIS = 500;
    private static final Logger LOG = System.getLogger(UnknownParticipants.class.getName());

    private final BooleanSupplier leads;

    // Owned by the coordination context.
    private final Map<Participant, Long> firstSeenNanos = new HashMap<>();
    /** Those that were reported, or known as members. Hazelcast lists a dead member for a while. */
    private final Set<Participant> settled = new HashSet<>();

    /** One start of a process in the Hazelcast cluster. */
    record Participant(UUID id, String address) {
        static Participant of(Member member) {
            Endpoint address = new Endpoint(
                    member.getAddress().getHost(), member.getAddress().getPort());
            return new Participant(member.getUuid(), address.toString());
        }
    }

    /** @param leads whether this member leads the registers. All members connect to the leader */
    UnknownParticipants(BooleanSupplier leads) {
        this.leads = leads;
    }

    /** Logs each unknown participant once while this member leads, until the mesh closes. */
    static void watch(Cluster cluster, Mesh mesh, BooleanSupplier leads) {
        UnknownParticipants participants = new UnknownParticipants(leads);
        Vertx vertx = mesh.context().owner();
        mesh.context()
                .runOnContext(now -> vertx.setPeriodic(CHECK_INTERVAL_MILLIS, timer -> {
                    if (mesh.isClosed()) {
                        vertx.cancelTimer(timer);
                        return;
                    }
                    List<Participant> unknown = participants.check(
                            others(cluster.getMembers()),
                            SeedChoice.addresses(mesh.discoveredMembers()),
                            System.nanoTime());
                    unknown.forEach(UnknownParticipants::warn);
                }));
    }

    private static List<Participant> others(Set<Member> all) {
        return all.stream()
                .filter(one -> !one.localMember())
                .map(Participant::of)
                .toList();
    }

    private static void warn(Participant unknown) {
        LOG.log(
                Level.WARNING,
                "cluster.port: {0} has joined Hazelcast, but has not presented a member certificate",
                unknown.address());
    }

    /**
     * Returns the participants that have to be reported now.
     *
     * @param memberAddresses where Hazelcast listens at the members that are connected
     */
    List<Participant> check(Collection<Participant> present, Collection<String> memberAddresses, long nowNanos) {
        firstSeenNanos.keySet().retainAll(leads.getAsBoolean() ? present : List.of());
        settled.retainAll(present);
        present.forEach(one -> firstSeenNanos.putIfAbsent(one, nowNanos));
        present.stream().filter(one -> memberAddresses.contains(one.address())).forEach(settled::add);
        List<Participant> overdue = firstSeenNanos.entrySet().stream()
                .filter(seen -> nowNanos - seen.getValue() >= NOTICE_TIMEOUT.toNanos())
                .map(Map.Entry::getKey)
                .filter(one -> !settled.contains(one))
                .toList();
        settled.addAll(overdue);
        return overdue;
    }
}
