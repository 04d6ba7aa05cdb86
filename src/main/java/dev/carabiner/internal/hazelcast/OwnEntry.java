package dev.carabiner.internal.hazelcast;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Polls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Checks whether {@code cluster.join} names this member, which only a dial can show. A listed member
 * without a directory must not quietly stop voting: a rolling update would take the cluster down.
 * And the only voter must not serve if its list says that another member is that voter.
 *
 * @param options as they were given
 */
record OwnEntry(ParsedOptions options, Mesh mesh, String memberId) {
    /** The name of a new pod can take seconds to resolve, and a busy member as long to greet itself. */
    private static final Duration OWN_DIAL_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    private static final String LISTED = "data.dir: not set, but cluster.join lists this member as a voter (expected: a"
            + " directory for each voter, or cluster.vote: false)" + UpgradeStep.MEMORY;

    /** Fails if the member must not start. */
    Future<Void> check(Vertx vertx) {
        if (mustNotBeListed()) {
            return after(vertx, mesh::hasSearched, true, LISTED);
        }
        if (!hasListAndMayVote() || options.cluster().voters() > 1) {
            return Future.succeededFuture();
        }
        long sinceNanos = System.nanoTime();
        return after(
                vertx,
                () -> System.nanoTime() - sinceNanos > OWN_DIAL_TIMEOUT.toNanos(),
                false,
                "cluster.join: " + options.cluster().join().get(0) + " (expected: the address of this member, "
                        + mesh.address() + ", because it has a data.dir and the cluster has one voter; or"
                        + " no data.dir)" + UpgradeStep.AUTO);
    }

    /** Reports the refusal if a name in the list leads to this member only after its start. */
    void watch(Consumer<String> onRefusal) {
        if (mustNotBeListed()) {
            mesh.context().runOnContext(now -> recheck(onRefusal));
        }
    }

    private void recheck(Consumer<String> onRefusal) {
        if (isListed()) {
            onRefusal.accept(LISTED);
        } else if (!mesh.isClosed()) {
            new ContextTimers(mesh.context()).within(RECHECK_INTERVAL, () -> recheck(onRefusal));
        }
    }

    private Future<Void> after(Vertx vertx, BooleanSupplier searched, boolean refusedIfListed, String refusal) {
        return CallerPromise.call(
                vertx,
                mesh.context(),
                () -> Polls.until(vertx, () -> isListed() || searched.getAsBoolean())
                        .compose(known -> isListed() == refusedIfListed
                                ? Future.failedFuture(new InvalidOptionException(refusal))
                                : Future.succeededFuture()));
    }

    private boolean mustNotBeListed() {
        return hasListAndMayVote() && options.dataDir().isEmpty();
    }

    private boolean hasListAndMayVote() {
        return options.cluster().vote() && !options.cluster().join().isEmpty();
    }

    private boolean isListed() {
        return mesh.membersAtSeeds().stream().anyMatch(found -> found.contains(memberId));
    }
}
