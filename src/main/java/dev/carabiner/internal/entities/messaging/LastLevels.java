package dev.carabiner.internal.entities.messaging;

import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.entities.Step;
import dev.carabiner.internal.keyed.KeyedDelivery;
import io.vertx.core.eventbus.DeliveryOptions;

/** Keeps the last levels of a host, so that it can answer a {@link HostSurvey} even while it is busy. */
final class LastLevels implements EntityObserver.Host {
    private final EntityObserver.Host metrics;
    private final boolean isOpen;
    private volatile EntityObserver.Levels levels = EntityObserver.Levels.EMPTY;

    LastLevels(EntityObserver.Host metrics, boolean isOpen) {
        this.metrics = metrics;
        this.isOpen = isOpen;
    }

    /** May be called from any thread. */
    void respond(KeyedDelivery question) {
        question.reply(HostSurvey.response(levels, isOpen), new DeliveryOptions());
    }

    @Override
    public void stepEnded(Step.Kind kind, EntityObserver.Outcome outcome, long nanos) {
        metrics.stepEnded(kind, outcome, nanos);
    }

    @Override
    public void levels(EntityObserver.Levels now) {
        levels = now;
        metrics.levels(now);
    }
}
