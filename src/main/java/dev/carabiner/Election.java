package dev.carabiner;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Optional;

/**
 * An election, in which one of the candidates leads. It is the lock {@code election/NAME}: a client
 * of any gateway that may take locks can campaign, and an operator can remove the leader of the
 * election by breaking its lease. May be used from any context; futures complete, and handlers run,
 * on the context of the caller.
 */
public interface Election {
    /** The name of the election, without {@code election/}. */
    String name();

    /**
     * Campaigns until elected. Candidates are elected in the order in which they began. The
     * campaign, or the leadership, ends when the calling verticle has been undeployed.
     *
     * @param text shown to observers as this leader's text, such as an address; at most
     *     256 characters
     * @return the leadership; fails with {@code timeout} if {@link #withdraw} was called meanwhile,
     *     and with {@code unavailable} if the locks were closed or the verticle was undeployed
     */
    default Future<Leadership> campaign(String text) {
        return campaign(LockOptions.defaults().waitingForEver().heldBy(text));
    }

    /**
     * Campaigns for as long as {@link LockOptions#waiting} allows. The lease of
     * {@link #campaign(String)} has a time to live of 30 s; with a shorter {@link LockOptions#ttl},
     * a leader that died has a successor sooner.
     *
     * @param options how to acquire the lock; the mode is ignored
     */
    Future<Leadership> campaign(LockOptions options);

    /**
     * Cancels all campaigns that were begun through this object and have not been won.
     *
     * @return completes when none of them can win any more, or when the cluster could not be
     *     reached; never fails
     */
    Future<Void> withdraw();

    /**
     * The current leader, or empty if there is none. Fails with {@code unavailable} if the cluster
     * did not respond.
     */
    Future<Optional<Leader>> leader();

    /**
     * Reports the leader to the observer: first the current one, as soon as it is known, then each
     * change. It relies on events, and also checks every 5 s, because events can be lost. The
     * observer may miss a leader that comes and goes between two reports. The terms that it sees
     * never decrease. Ends when the calling verticle is undeployed, or when
     * {@link Observation#close} is called.
     */
    Observation observe(Handler<Optional<Leader>> observer);

    /** An active observer. */
    interface Observation {
        /** Stops the reports. The observer may still receive a report that is in flight. */
        void close();
    }
}
