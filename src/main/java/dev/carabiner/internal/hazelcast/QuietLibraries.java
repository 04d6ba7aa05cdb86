package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Address;
import dev.carabiner.internal.base.log.ExpectedWarnings;
import dev.carabiner.internal.base.log.LibraryLevels;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Keeps Hazelcast and MicroRaft out of the log while nothing is wrong.
 *
 * <p>Hazelcast has no goodbye: a member that shuts down closes its connections, and the others warn
 * as they do of a crash. So a member announces its end on the mesh, and the others lower the
 * warnings about that address to debug messages. Those about any other member stay.
 */
final class QuietLibraries {
    /** How long after its announcement a member may take to end. Hazelcast gives a node 8 s. */
    static final Duration END_TIMEOUT = Duration.ofSeconds(20);

    /** The member left before it responded, or before the call was sent or retried. */
    private static final String CALL_TO_A_FORMER_MEMBER =
            " has left (the )?cluster|Not Member! target: |Packet not sent to ";

    /** Warnings that name the member that has gone: their logger, and a pattern for part of their message. */
    private static final Map<String, String> ABOUT_A_MEMBER = Map.of(
            "com.hazelcast.internal.server.tcp.TcpServerConnection", " closed\\. Reason: ",
            "com.hazelcast.internal.server.tcp.TcpServerConnectionErrorHandler", "Removing connection to endpoint",
            "com.hazelcast.internal.cluster.impl.MembershipManager", "is suspected to be dead",
            "com.hazelcast.internal.cluster.impl.ClusterHeartbeatManager", "does not have a connection to",
            "com.hazelcast.internal.partition.impl.MigrationManagerImpl", "Migration failed: ",
            // Responses to or from the member, and its partition table, in flight when it left.
            "com.hazelcast.spi.impl.operationservice.impl.OutboundResponseHandler", "Cannot send response: ",
            "com.hazelcast.spi.impl.operationservice.impl.InboundResponseHandler", "No Invocation found for ",
            "com.hazelcast.internal.partition.InternalPartitionService", "This is the master node and received ",
            // Both warn of a call to all partitions, which Hazelcast then repeats at their new owners.
            "com.hazelcast.spi.impl.operationservice.OperationService", CALL_TO_A_FORMER_MEMBER,
            "com.hazelcast.spi.impl.operationservice.impl.InvokeOnPartitions", CALL_TO_A_FORMER_MEMBER);

    /** Logs that another member is the oldest now, and does not name the one before. */
    private static final String SUCCESSION = "com.hazelcast.internal.cluster.ClusterService";

    private static final Pattern ADDRESS = Pattern.compile("\\[[^\\[\\]]+]:\\d+");

    private final LongSupplier clock;
    /** When the members at these addresses of Hazelcast announced their end. */
    private final Map<Endpoint, Long> endingSinceNanos = new ConcurrentHashMap<>();

    private volatile Optional<Endpoint> own = Optional.empty();
    private volatile List<Runnable> filters = List.of();

    /** @param clock counts nanoseconds */
    QuietLibraries(LongSupplier clock) {
        this.clock = clock;
    }

    /** Call this before either library starts. */
    static void setLevels() {
        LibraryLevels.setDefault("com.hazelcast", Level.WARNING);
        // MicroRaft warns of each election and each change of voters. The registers report a lost quorum.
        LibraryLevels.setDefault("io.microraft", Level.ERROR);
    }

    /**
     * Listens for announcements on the mesh, until {@link #close}.
     *
     * @param address of Hazelcast at this member
     */
    void follow(Mesh mesh, Address address) {
        own = Optional.of(new Endpoint(address.getHost(), address.getPort()));
        open();
        mesh.context().runOnContext(now -> mesh.onNotices(this::heard));
    }

    /** Announces the end of this member. Call this before its mesh closes. */
    void announce(Mesh mesh) {
        own.ifPresent(this::ending);
        mesh.context().runOnContext(now -> mesh.setNotice(JointStop.NOTICE, JointStop.FINISHED));
    }

    void open() {
        List<Runnable> opened = new ArrayList<>();
        ABOUT_A_MEMBER.forEach((logger, words) -> opened.add(ExpectedWarnings.lower(
                logger, Pattern.compile(words).asPredicate().and(this::namesEndingMember))));
        opened.add(ExpectedWarnings.lower(
                SUCCESSION,
                message -> message.contains("Mastership of ") && message.contains(" is accepted") && isAnyEnding()));
        filters = opened;
    }

    /** Takes the notices of another member. */
    void heard(Map<String, String> notices) {
        Optional<Endpoint> address = Endpoint.find(notices.getOrDefault(SeedChoice.NOTICE, ""));
        if (JointStop.FINISHED.equals(notices.get(JointStop.NOTICE))) {
            address.ifPresent(this::ending);
        } else {
            address.ifPresent(endingSinceNanos::remove); // A new incarnation has the address.
        }
    }

    private void ending(Endpoint address) {
        endingSinceNanos.keySet().removeIf(earlier -> !isEnding(earlier));
        endingSinceNanos.put(address, clock.getAsLong());
    }

    /** Each message begins with the address of the member that logs it, so that one counts too. */
    private boolean namesEndingMember(String message) {
        return ADDRESS.matcher(message)
                .results()
                .flatMap(found -> Endpoint.find(found.group()).stream())
                .anyMatch(this::isEnding);
    }

    private boolean isAnyEnding() {
        return endingSinceNanos.keySet().stream().anyMatch(this::isEnding);
    }

    private boolean isEnding(Endpoint address) {
        Long sinceNanos = endingSinceNanos.get(address);
        return sinceNanos != null && clock.getAsLong() - sinceNanos < END_TIMEOUT.toNanos();
    }

    /** Call this when Hazelcast has ended here. */
    void close() {
        filters.forEach(Runnable::run);
    }
}
