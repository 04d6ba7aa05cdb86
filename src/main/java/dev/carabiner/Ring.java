package dev.carabiner;

import dev.carabiner.internal.member.MemberRing;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The ring of the cluster as this member sees it: which member owns which key, and what moves when
 * members come and go. May be used from any context; no method blocks. Usable once the member has
 * {@link Carabiner#join joined}; before that each call throws an {@link IllegalStateException}.
 *
 * <p>Members learn of a new ring within moments of each other, not at the same time. Meanwhile two
 * members may name different owners for a key. If work needs a single owner, take a lease and pass
 * its token on (see {@link Locks}). To send a message to the owner, use {@link Keyed}, which also
 * consults the receiver's ring.
 */
public final class Ring {
    private final Vertx vertx;
    private final String own;
    private final Supplier<MemberRing> shared;

    Ring(Vertx vertx, String own, Supplier<MemberRing> shared) {
        this.vertx = vertx;
        this.own = own;
        this.shared = shared;
    }

    /**
     * The version of the ring. It rises whenever the members or the owners of locks change; members
     * with the same version have the same ring.
     */
    public long version() {
        return latest().version();
    }

    /**
     * The current ring, built from the active members that take keys; empty while fewer members are
     * active than {@code ring.minMembers}. It is immutable, so several lookups in one snapshot are
     * consistent.
     */
    public HashRing snapshot() {
        return latest().ring();
    }

    /** The name of the member that owns this key, or empty if the ring is empty. */
    public Optional<String> owner(String key) {
        HashRing ring = snapshot();
        return ring.isEmpty() ? Optional.empty() : Optional.of(ring.owner(key).name());
    }

    /** Whether this member owns the key. */
    public boolean isMine(String key) {
        return owner(key).filter(own::equals).isPresent();
    }

    /**
     * The names of the members that should keep copies of this key: first its owner, then other
     * members, with those in other zones first.
     *
     * @param count how many names, at least 1; the list is shorter if there are fewer members
     */
    public List<String> replicas(String key, int count) {
        HashRing ring = snapshot();
        return ring.isEmpty()
                ? List.of()
                : ring.replicas(key, count).stream().map(RingMember::name).toList();
    }

    /**
     * Calls the handler after each change, on the context of the caller, or on a new context if the
     * caller has none. Changes that come while that context is busy are reported as one, so the
     * handler misses nothing and sees nothing twice: the {@link RingChange#before} of each change
     * is the {@link RingChange#after} of the previous one, and the first change starts from the
     * ring at the time of this call. Ends when the calling verticle is undeployed, or when the
     * registration is cancelled.
     */
    public Registration onChange(Handler<RingChange> handler) {
        Context context = vertx.getOrCreateContext();
        Subscription subscription = new Subscription(context, handler, shared.get());
        Contexts.onUndeploy(context, subscription);
        subscription.wake(); // The ring may have changed before the listener was registered.
        return subscription;
    }

    /**
     * Gives a member that started with {@code ring.keys: false} its share of the keys, until it
     * leaves. Call this once it can serve them: until then it can already listen to the ring, and
     * register its consumers. Safe to repeat, also on a member that has keys.
     *
     * @return completes, on the caller's context, when the ring of this member includes it. That takes
     *     a quorum and {@code ring.minMembers} active members, and has no timeout. Fails with
     *     {@code unavailable} if the member leaves first
     */
    public Future<Void> takeKeys() {
        return shared.get().takeKeys();
    }

    private MemberRing.Snapshot latest() {
        return shared.get().now();
    }

    private static final class Subscription implements Registration, Closeable {
        private final Context context;
        private final Handler<RingChange> handler;
        private final MemberRing ring;
        private final Runnable unsubscribe;
        private volatile boolean cancelled;

        // Owned by the context.
        private MemberRing.Snapshot last;

        Subscription(Context context, Handler<RingChange> handler, MemberRing ring) {
            this.context = context;
            this.handler = handler;
            this.ring = ring;
            this.last = ring.now();
            this.unsubscribe = ring.onChange(this::wake);
        }

        void wake() {
            Contexts.run(context, this::reportChange, () -> {});
        }

        private void reportChange() {
            MemberRing.Snapshot next = ring.now();
            if (next.version() > last.version() && !cancelled) {
                RingChange change = RingChange.between(last, next);
                last = next;
                handler.handle(change);
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            unsubscribe.run();
            Contexts.forget(context, this);
        }

        /** Called when the verticle is undeployed. */
        @Override
        public void close(Completable<Void> completion) {
            cancel();
            completion.succeed();
        }
    }
}
