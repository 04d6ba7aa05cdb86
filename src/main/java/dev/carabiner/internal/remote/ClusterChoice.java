package dev.carabiner.internal.remote;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps two processes of one Hazelcast cluster from taking locks from different clusters. Each one
 * publishes the name of the first cluster that it reaches, and then reads the names of the others.
 * So of two that differ, at least one sees the other, withdraws its name, and tries again later.
 * Their ages do not decide, because the younger one may hold locks before the older one connects.
 * Runs on one context.
 */
public final class ClusterChoice {
    private static final System.Logger LOG = System.getLogger(ClusterChoice.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final Board board;
    private final Timers timers;

    private Optional<String> chosen = Optional.empty();
    private Future<Void> claiming = Future.succeededFuture();
    private boolean closed;

    /** Read from any thread. */
    private volatile Optional<String> conflict = Optional.empty();

    /** Where the processes publish their choices. Its futures complete on the context of the caller. */
    public interface Board {
        Future<Void> publish(String cluster);

        Future<Void> withdraw();

        /** Returns the choices of the other processes, each under a description of its process. */
        Future<Map<String, String>> readOthers();
    }

    ClusterChoice(Board board, Timers timers) {
        this.board = board;
        this.timers = timers;
    }

    /** Succeeds if this process may use that cluster. It then uses no other one until it ends. */
    Future<Void> choose(String cluster) {
        if (chosen.isPresent()) {
            return chosen.get().equals(cluster)
                    ? Future.succeededFuture()
                    : Future.failedFuture(mismatch(cluster, chosen.get(), "this process"));
        }
        if (!claiming.isComplete()) {
            return Future.failedFuture("Hazelcast has not said yet which cluster the other processes use");
        }
        claiming =
                claim(cluster).andThen(claimed -> chosen = Optional.of(cluster).filter(own -> claimed.succeeded()));
        return claiming;
    }

    /** Compares again, after this process has joined the other side of a split of Hazelcast. */
    void onMerged() {
        claiming = claiming.transform(
                        ended -> chosen.filter(own -> !closed).map(this::claim).orElseGet(Future::succeededFuture))
                .onFailure(refused -> {
                    timers.after(RETRY_DELAY, this::onMerged);
                });
    }

    /** Returns why this process must take no lock now. */
    Optional<String> conflict() {
        return conflict;
    }

    void close() {
        closed = true;
    }

    /** Also reads first, so that a process with wrong addresses does not keep disturbing new ones. */
    private Future<Void> claim(String cluster) {
        return requireAgreement(cluster)
                .compose(agreed -> closed ? Future.failedFuture("this process is leaving") : board.publish(cluster))
                .compose(published -> requireAgreement(cluster))
                .onSuccess(agreed -> conflict = Optional.empty());
    }

    private Future<Void> requireAgreement(String cluster) {
        return board.readOthers().compose(others -> others.entrySet().stream()
                .filter(other -> !other.getValue().equals(cluster))
                .findFirst()
                .map(other -> giveWay(mismatch(cluster, other.getValue(), other.getKey())))
                .orElseGet(Future::succeededFuture));
    }

    private Future<Void> giveWay(String reason) {
        if (conflict.isEmpty()) {
            LOG.log(Level.ERROR, "this process takes no lock and changes no counter: {0}", reason);
        }
        conflict = Optional.of(reason);
        return board.withdraw().transform(withdrawn -> Future.failedFuture(reason));
    }

    private static String mismatch(String found, String expected, String user) {
        return "remote.members: a member of the cluster " + found + " (expected: " + expected + ", which " + user
                + " uses)";
    }
}
