package dev.carabiner.internal.hazelcast;

import com.hazelcast.config.TcpIpConfig;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.Polls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tells Hazelcast where other members are, as they have announced over the mesh. Hazelcast asks
 * when it joins, and again every two seconds to see whether there is another cluster to merge with.
 * The first response waits until it is clear which member starts the cluster ({@link SeedChoice}).
 */
final class MeshDiscovery extends TcpIpConfig {
    private static final Logger LOG = System.getLogger(MeshDiscovery.class.getName());

    /** How long a member waits for another one that starts the cluster. */
    private static final Duration CHOICE_TIMEOUT = Duration.ofSeconds(20);

    private static final long RESPONSE_TIMEOUT_SECONDS = 5;

    /**
     * If a round of joining ends while the join completes, Hazelcast 5.7.0 forgets its master, and the
     * member is cut off for over a minute. Short rounds make that likely on busy cores. A round ends
     * early when all addresses refuse.
     */
    private static final int JOIN_ROUND_SECONDS = 30;

    private final Vertx vertx;
    private final Mesh mesh;
    private final String name;
    private final String memberId;
    private final boolean needsVoters;
    /** Used on the coordination context. */
    private boolean chosen;

    /**
     * @param name of this member
     * @param memberId of this incarnation
     * @param needsVoters false if another cluster serves the locks
     */
    MeshDiscovery(Vertx vertx, Mesh mesh, String name, String memberId, boolean needsVoters) {
        this.vertx = vertx;
        this.mesh = mesh;
        this.name = name;
        this.memberId = memberId;
        this.needsVoters = needsVoters;
        setEnabled(true);
        setConnectionTimeoutSeconds(JOIN_ROUND_SECONDS);
    }

    /** Called by Hazelcast, on threads that may wait. */
    @Override
    public List<String> getMembers() {
        CompletableFuture<List<String>> response = new CompletableFuture<>();
        long bound = System.nanoTime() + CHOICE_TIMEOUT.toNanos();
        mesh.context()
                .runOnContext(now -> addresses(bound).onComplete(response::complete, response::completeExceptionally));
        try {
            return response.get(CHOICE_TIMEOUT.toSeconds() + RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.log(Level.WARNING, "could not give Hazelcast the addresses of the other members", failure);
            return List.of();
        }
    }

    private Future<List<String>> addresses(long boundNanos) {
        return Polls.until(vertx, () -> chosen || choice().isPresent() || System.nanoTime() - boundNanos >= 0)
                .map(clear -> chosen ? SeedChoice.addresses(mesh.discoveredMembers()) : choose());
    }

    private Optional<List<String>> choice() {
        return SeedChoice.addresses(name, memberId, mesh.hasSearched() && !awaitsVoters(), mesh.discoveredMembers());
    }

    /** Voters that start later dial only their list. They would miss this member, and start a second cluster. */
    private boolean awaitsVoters() {
        List<Set<String>> listed = mesh.membersAtSeeds();
        return needsVoters && !listed.isEmpty() && listed.stream().allMatch(Set::isEmpty);
    }

    private List<String> choose() {
        Optional<List<String>> choice = choice();
        if (choice.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "no other member has started the cluster within {0} s; this one starts it",
                    CHOICE_TIMEOUT.toSeconds());
        }
        chosen = true;
        List<String> addresses = choice.orElse(List.of());
        if (addresses.isEmpty()) {
            // In the same task, so that no other member decides the same meanwhile.
            mesh.setNotice(SeedChoice.NOTICE, SeedChoice.STARTS);
        }
        return addresses;
    }
}
