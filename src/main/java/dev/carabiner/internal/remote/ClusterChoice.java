package dev.carabiner.internal.remote;

import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps two processes of one Hazelcast cluster from taking locks from different clusters. Each one
 * publishes the name and the id of the cluster that it reaches, and then reads those of the others.
 * So of two that differ, at least one sees the other, withdraws its choice, and tries again later.
 * Their ages do not decide, because the younger one may hold locks before the older one connects.
 *
 * <p>A process keeps its first name until it ends. The id changes when the cluster loses its state, so
 * a process withdraws it once it has left that cluster, and claims one again before it connects.
 * Runs on one context.
 */
public final class ClusterChoice {
    private static final System.Logger LOG = System.getLogger(ClusterChoice.class.getName());
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(2);

    /** How long a process without a member keeps its id, and so keeps the others from following a restart. */
    private static final Duration ID_TIMEOUT = Duration.ofSeconds(10);

    private final Board board;
    private final Timers timers;

    private Optional<ClusterIdentity> chosen = Optional.empty();
    private boolean idWithdrawn;
    private Duration withoutMember = Duration.ZERO;
    private Future<Void> claiming = Future.succeededFuture();

    /** Whether to publish the choice and to read the others once more. */
    private boolean comparisonDue;

    private boolean closed;

    /** Read from any thread. */
    private volatile Optional<String> conflict = Optional.empty();

    /** Where the processes publish their choices. Its futures complete on the context of the caller. */
    public interface Board {
        Future<Void> publish(ClusterIdentity cluster);

        Future<Void> withdraw();

        Future<Others> readOthers();
    }

    /**
     * The choices of the other processes.
     *
     * @param choices each under a description of its process
     * @param complete false if a process has no entry. It may be starting, or about to restore a lost one
     */
    public record Others(Map<String, ClusterIdentity> choices, boolean complete) {}

    ClusterChoice(Board board, Timers timers) {
        this.board = board;
        this.timers = timers;
    }

    /** Succeeds if this process may use that cluster. */
    Future<Void> choose(ClusterIdentity cluster) {
        if (chosen.isPresent() && !chosen.get().name().equals(cluster.name())) {
            return Future.failedFuture(mismatch(cluster, chosen.get(), "this process"));
        }
        if (chosen.isPresent() && !idWithdrawn && chosen.get().matches(cluster)) {
            withoutMember = Duration.ZERO;
            if (chosen.get().id().isEmpty() && cluster.id().isPresent()) {
                // The nodes were upgraded. The renewals of this process must not wait for Hazelcast.
                chosen = Optional.of(cluster);
                compareSoon();
            }
            return Future.succeededFuture();
        }
        if (!claiming.isComplete()) {
            return Future.failedFuture("Hazelcast has not said yet which cluster the other processes use");
        }
        idWithdrawn = true;
        claiming = claim(cluster).andThen(claimed -> {
            if (claimed.succeeded()) {
                chosen = Optional.of(cluster);
                idWithdrawn = false;
                withoutMember = Duration.ZERO;
                conflict = Optional.empty();
            }
        });
        return claiming;
    }

    /** Begins to watch whether this process has a member, and to repeat the comparisons that are due. */
    void watch(BooleanSupplier hasMember) {
        if (closed) {
            return;
        }
        timers.after(TICK_INTERVAL, () -> watch(hasMember));
        withoutMember = hasMember.getAsBoolean() ? Duration.ZERO : withoutMember.plus(TICK_INTERVAL);
        if (withoutMember.compareTo(ID_TIMEOUT) > 0 && !idWithdrawn && chosen.isPresent() && claiming.isComplete()) {
            withdrawId(chosen.get());
        }
        compareIfDue();
    }

    /**
     * Without its id, this process needs Hazelcast to return to its cluster. Hazelcast may be stuck too, as
     * after the loss of a host, and only for some entries. So this first reads and writes all that a claim
     * does, changing nothing, and keeps the id unless that ends before the next tick.
     */
    private void withdrawId(ClusterIdentity own) {
        Duration atThisTick = withoutMember;
        claiming = board.readOthers()
                .compose(answered -> conflict.isPresent() || closed ? Future.succeededFuture() : board.publish(own))
                .compose(written -> {
                    idWithdrawn = withoutMember.equals(atThisTick);
                    return idWithdrawn ? claim(own.withoutId()) : Future.succeededFuture();
                });
    }

    /** Compares again, because others may have missed this choice: in a split, or while its entry was wrong. */
    void compareSoon() {
        comparisonDue = true;
        compareIfDue();
    }

    /** Returns why this process must take no lock now. */
    Optional<String> conflict() {
        return conflict;
    }

    void close() {
        closed = true;
    }

    private void compareIfDue() {
        if (comparisonDue && chosen.isPresent() && claiming.isComplete() && !closed) {
            claiming = idWithdrawn
                    ? claim(chosen.get().withoutId())
                    : claim(chosen.get()).onSuccess(agreed -> conflict = Optional.empty());
        }
    }

    /** Also reads first, so that a process with wrong addresses does not keep disturbing new ones. */
    private Future<Void> claim(ClusterIdentity cluster) {
        comparisonDue = false;
        return requireAgreement(cluster)
                .compose(agreed -> closed ? Future.failedFuture("this process is leaving") : board.publish(cluster))
                .compose(published -> requireAgreement(cluster))
                .onFailure(refused -> comparisonDue = true);
    }

    private Future<Void> requireAgreement(ClusterIdentity cluster) {
        return board.readOthers().compose(others -> {
            comparisonDue |= !others.complete();
            return others.choices().entrySet().stream()
                    .filter(other -> !other.getValue().matches(cluster))
                    .findFirst()
                    .map(other -> giveWay(cluster, mismatch(cluster, other.getValue(), other.getKey())))
                    .orElseGet(Future::succeededFuture);
        });
    }

    private Future<Void> giveWay(ClusterIdentity cluster, String reason) {
        if (chosen.isPresent() && !chosen.get().matches(cluster)) {
            // The others will notice the new id too. Calls wait for that, as in any outage.
            return board.publish(cluster.withoutId()).transform(withdrawn -> Future.failedFuture(reason));
        }
        if (conflict.isEmpty()) {
            LOG.log(Level.ERROR, "this process takes no lock and changes no counter: {0}", reason);
        }
        conflict = Optional.of(reason);
        return board.withdraw().transform(withdrawn -> Future.failedFuture(reason));
    }

    private static String mismatch(ClusterIdentity found, ClusterIdentity expected, String user) {
        return "remote.members: a member of the cluster " + found + " (expected: " + expected + ", which " + user
                + " uses)";
    }
}
