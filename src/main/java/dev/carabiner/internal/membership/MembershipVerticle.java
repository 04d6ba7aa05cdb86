package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Consumers;
import dev.carabiner.internal.vertx.ContextSharedRing;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Membership} of this member on its own context, and connects it with the
 * event bus.
 *
 * <p>New versions are announced on {@link #HINTS}, for other members only. Events for users go to
 * {@link #MEMBERS_EVENTS} and {@link #RING_EVENTS}. The member that made a change publishes its
 * event, once for the whole cluster. So events also reach Vert.x nodes that are not members, and
 * none comes twice. {@code previous} is always the version before, so a subscriber sees the gap if
 * it misses an event (the member that made the change may die before it publishes). Code that must
 * not miss any change uses {@link SharedRing#onChange} of its own member, not these events. The
 * body of an event is its data; the header {@code event} has its name.
 */
public final class MembershipVerticle extends VerticleBase {
    static final String HINTS = "carabiner.ring";
    static final String MEMBERS_EVENTS = "carabiner.events.members";
    static final String RING_EVENTS = "carabiner.events.ring";

    private static final System.Logger LOG = System.getLogger(MembershipVerticle.class.getName());

    private final Membership membership;
    private @Nullable MessageConsumer<Object> hints;
    private volatile boolean givenUp;

    /**
     * Creates the verticle. The register and the timers must call back on the caller's context.
     *
     * @param self this member; its state and incarnation are ignored
     */
    public MembershipVerticle(
            Member self,
            MembershipSettings settings,
            Register register,
            Ticker ticker,
            Timers timers,
            LiveMembers liveMembers) {
        this.membership = new Membership(
                self, settings, new MembershipPorts(register, ticker, timers, liveMembers, this::announce));
        // A quorum has just confirmed each change that is published.
        membership.onOwnChange(change -> publish(change, new Reach(liveMembers.ids(), true)));
    }

    /** Listens for hints. Writes nothing before {@link #join}. */
    @Override
    public Future<?> start() {
        MessageConsumer<Object> consumer = vertx.eventBus().consumer(HINTS, this::onHint);
        Consumers.discardSilently(consumer);
        hints = consumer;
        // Without hints the member still follows the ring, only a tick later. So the start does not
        // wait for the registration.
        consumer.completion()
                .onFailure(reason ->
                        LOG.log(System.Logger.Level.WARNING, "could not subscribe to ring change hints", reason));
        return Future.succeededFuture();
    }

    /**
     * Joins the ring; completes when this member is active in it. Fails as {@link Membership#start}
     * does. May be called from any context. It is separate from the start of the verticle, so that
     * the services of this member can be ready before the ring names it.
     */
    public Future<Void> join() {
        return CallerPromise.call(vertx, context, membership::start);
    }

    /**
     * Takes this member out of the register, within the time that the settings allow, and ends
     * its membership.
     */
    @Override
    public Future<?> stop() {
        // Unregister first, because the removal sends a hint to this member too.
        Future<Void> unsubscribed =
                hints == null ? Future.succeededFuture() : hints.unregister().otherwiseEmpty();
        return membership.remove().transform(removed -> {
            if (removed.failed() && !givenUp) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "left without notifying the other members: {0}",
                        removed.cause().getMessage());
            }
            membership.close();
            return unsubscribed;
        });
    }

    /**
     * The ring, once this verticle is deployed. Usable from any context: futures and listeners run
     * on the caller's.
     */
    public SharedRing ring() {
        return new ContextSharedRing(vertx, context, membership);
    }

    /** See {@link Membership#takeKeys}. May be called from any context. */
    public Future<Void> takeKeys() {
        return CallerPromise.call(vertx, context, membership::takeKeys);
    }

    /**
     * Takes this member out of the ring, as leaving; see {@link Membership#leave}. May be called
     * from any context.
     */
    public Future<Void> leave() {
        return CallerPromise.call(vertx, context, membership::leave);
    }

    /**
     * Ends the membership without a write to the register, which is known not to respond. May be
     * called from any context.
     */
    public void giveUp() {
        givenUp = true;
        context.runOnContext(ignored -> membership.close());
    }

    /**
     * Reports that the failure detector's list of living members may have changed. May be called
     * from any thread.
     */
    public void membersChanged() {
        context.runOnContext(ignored -> membership.membersChanged());
    }

    private void announce(long version) {
        vertx.eventBus().publish(HINTS, version);
    }

    private void publish(MembershipChange change, Reach reach) {
        vertx.eventBus()
                .publish(
                        MEMBERS_EVENTS,
                        OwnJson.forEventBus(change.membersEvent(reach)),
                        named(MembershipChange.MEMBERS_CHANGED));
        vertx.eventBus()
                .publish(RING_EVENTS, OwnJson.forEventBus(change.ringEvent()), named(MembershipChange.RING_CHANGED));
    }

    private static DeliveryOptions named(String event) {
        return new DeliveryOptions().addHeader("event", event);
    }

    private void onHint(Message<Object> message) {
        if (message.body() instanceof Long version) {
            membership.hint(version);
        }
    }
}
