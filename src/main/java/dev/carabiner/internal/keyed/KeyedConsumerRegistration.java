package dev.carabiner.internal.keyed;

import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** The registration of a consumer. It also ends with the verticle that made it. */
final class KeyedConsumerRegistration implements KeyedMessaging.ConsumerRegistration, Closeable {
    private final Context context;
    private final KeyedSubscription subscription;
    private final Future<Void> ready;
    private final Runnable freeAddress;

    /** @param freeAddress frees the address for the next consumer */
    KeyedConsumerRegistration(
            Context context, KeyedSubscription subscription, Future<Void> ready, Runnable freeAddress) {
        this.context = context;
        this.subscription = subscription;
        this.ready = ready;
        this.freeAddress = freeAddress;
    }

    /** Lets the registration end with the verticle of its context, if there is one. */
    void followVerticle() {
        Contexts.onUndeploy(context, this);
    }

    @Override
    public Future<Void> ready() {
        return ready;
    }

    @Override
    public Future<Void> unregister() {
        Contexts.forget(context, this);
        if (Contexts.hasEnded(context)) {
            return Future.succeededFuture();
        }
        Promise<Void> ended = Promise.promise();
        Contexts.emit(context, subscription, here -> {
            here.close();
            // Free the address only now: the first message of the next consumer must come after the
            // last of this one.
            freeAddress.run();
            ended.complete();
        });
        return ended.future();
    }

    @Override
    public void close(Completable<Void> completion) {
        unregister().onComplete(completion);
    }
}
