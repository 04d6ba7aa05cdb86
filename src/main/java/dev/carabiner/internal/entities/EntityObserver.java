package dev.carabiner.internal.entities;

import java.util.OptionalLong;

/** Receives the figures of the entities that a member hosts. A port. */
public interface EntityObserver {
    EntityObserver NONE = name -> Host.NONE;

    /** Returns the observer of the entities with this name. May be called from any thread. */
    Host of(String name);

    /** How a step has ended. */
    enum Outcome {
        OK,
        REFUSED,
        FAILED
    }

    /**
     * What one host has.
     *
     * @param waiting how many messages wait for their instances
     * @param oldestStepNanos when the oldest step in progress began, by the host's clock
     */
    record Levels(int instances, int partitions, int waiting, OptionalLong oldestStepNanos) {
        public static final Levels EMPTY = new Levels(0, 0, 0, OptionalLong.empty());
    }

    /** Observes one host, on its context. While that is blocked, another thread gives the levels. */
    interface Host {
        Host NONE = new Host() {};

        default void stepEnded(Step.Kind kind, Outcome outcome, long nanos) {}

        /** Is called about once a second, while the host has instances, and when its partitions change. */
        default void levels(Levels levels) {}
    }
}
