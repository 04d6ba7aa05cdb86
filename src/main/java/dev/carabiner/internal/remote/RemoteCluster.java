package dev.carabiner.internal.remote;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientHealth;
import dev.carabiner.client.ClientState;
import dev.carabiner.internal.holder.DefaultHolder;
import dev.carabiner.internal.holder.lease.ClientOwner;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.lock.shareddata.MemberLocks;
import dev.carabiner.internal.lock.shareddata.QueueingLockProvider;
import dev.carabiner.internal.lock.shareddata.SharedDataLocks;
import dev.carabiner.internal.ports.LockProvider;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The locks and counters of one Vert.x, which another cluster serves. May be used from any thread. */
public final class RemoteCluster {
    /**
     * How long callers of {@code getLock} are kept back for the first connection. This ends just before the
     * 10 s that they wait for a start, so that they reach the client, which knows why it has no member.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(9_800);

    private final Context context;
    private final RemoteSettings settings;
    private final CarabinerClient client;
    private final ClusterChoice choice;
    private final SharedDataLocks locks;

    /** Completes with true at the first connection, or with false when the first caller has waited too long. */
    private final Promise<Boolean> connected = Promise.promise();

    private volatile Optional<String> stopReason = Optional.empty();

    private static final class Owner implements ClientOwner {
        private final ClusterChoice choice;
        private Optional<SharedDataLocks> locks = Optional.empty();

        Owner(ClusterChoice choice) {
            this.choice = choice;
        }

        @Override
        public void takeLink(HolderContext context, LockLink link) {
            locks = Optional.of(new SharedDataLocks(context, link, DefaultHolder.ofClient()));
        }

        @Override
        public Future<Void> approve(ClusterIdentity cluster) {
            return choice.choose(cluster);
        }
    }

    /** Begins to connect, and does not wait for a member. */
    public static Future<RemoteCluster> open(Vertx vertx, RemoteSettings settings, ClusterChoice.Board board) {
        // As in a member, no verticle can delay the renewals, and they go on while Vert.x closes.
        Context context = Contexts.createApart(vertx);
        Owner owner = new Owner(new ClusterChoice(board, new ContextTimers(context)));
        context.put(ClientOwner.class, owner);
        return CallerPromise.call(
                vertx,
                context,
                () -> settings.connect(vertx)
                        .map(client -> new RemoteCluster(context, settings, client, owner))
                        .onSuccess(RemoteCluster::watchConnection));
    }

    private RemoteCluster(Context context, RemoteSettings settings, CarabinerClient client, Owner owner) {
        this.context = context;
        this.settings = settings;
        this.client = client;
        this.choice = owner.choice;
        this.locks = owner.locks.orElseThrow();
    }

    private void watchConnection() {
        choice.watch(() -> client.state() == ClientState.CONNECTED);
        Runnable check = () -> {
            if (client.state() == ClientState.CONNECTED) {
                connected.tryComplete(true);
            }
        };
        client.onState(change -> check.run());
        check.run();
    }

    private Future<MemberLocks> awaitFirstConnection() {
        new ContextTimers(context).after(CONNECT_TIMEOUT, () -> connected.tryComplete(false));
        return connected.future().<MemberLocks>map(new ClientLocks());
    }

    /** Creates what serves {@code getLock}. When that leaves, it releases the locks and closes the client. */
    public LockProvider newLockProvider() {
        return new QueueingLockProvider(
                context.owner(),
                this::awaitFirstConnection,
                () -> "remote.members: " + settings.client().addresses(),
                () -> CallerPromise.call(context.owner(), context, this::close));
    }

    private final class ClientLocks implements MemberLocks {
        @Override
        public Future<Lock> acquire(LockName lock, long waitMillis, Future<Void> gone) {
            return RemoteCluster.this.acquire(lock, waitMillis, gone);
        }

        @Override
        public boolean hasConnected() {
            return connected.future().result();
        }
    }

    /** As {@link dev.carabiner.internal.ports.CounterTable#count}. */
    public Future<Long> count(String counter, OptionalLong expected, long value) {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            return Contexts.failure(context.owner(), new IllegalStateException(refusal.get()));
        }
        JsonObject args = JsonObject.of("counter", settings.prefix() + counter);
        if (expected.isPresent()) {
            args.put("expected", expected.getAsLong()).put("value", value);
            return client.call(Op.COUNTER_COMPARE_AND_SET.label(), args)
                    .map(result -> result.getBoolean("set") ? 1L : 0L);
        }
        Future<JsonObject> response = value == 0
                ? client.call(Op.COUNTER_GET.label(), args)
                : client.call(Op.COUNTER_ADD.label(), args.put("delta", value));
        return response.map(result -> result.getLong("value"));
    }

    public Future<ClientHealth> checkHealth() {
        return client.checkHealth()
                .map(health -> refusal()
                        .map(why -> new ClientHealth(ClientHealth.Status.DOWN, why))
                        .orElse(health));
    }

    /** See {@link ClusterChoice#compareSoon}. */
    public void compareSoon() {
        Contexts.run(context, choice::compareSoon, () -> {});
    }

    /** Refuses all further calls. The locks that are held stay, because their work may still run. */
    public void stop(String reason) {
        stopReason = Optional.of(reason);
    }

    private Optional<String> refusal() {
        return stopReason.or(choice::conflict);
    }

    private Future<Lock> acquire(LockName lock, long waitMillis, Future<Void> gone) {
        LockName prefixed;
        try {
            prefixed = new LockName(settings.prefix() + lock.value());
        } catch (IllegalArgumentException tooLong) {
            return Future.failedFuture(new IllegalArgumentException(tooLong.getMessage() + ", with remote.prefix"));
        }
        return refusal()
                .map(why -> Future.<Lock>failedFuture(new IllegalStateException(why)))
                .orElseGet(() -> locks.acquire(prefixed, waitMillis, gone).map(this::unlessRefused));
    }

    /** A wait may have begun before the refusal. */
    private Lock unlessRefused(Lock granted) {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            granted.release();
            throw new IllegalStateException(refusal.get());
        }
        return granted;
    }

    private Future<Void> close() {
        choice.close();
        return locks.close().eventually(client::close);
    }
}
