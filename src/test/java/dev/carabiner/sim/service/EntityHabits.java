package dev.carabiner.sim.service;

import java.time.Duration;

/**
 * How the entities of a simulation behave. An entity calls only keys with higher numbers, so the
 * calls form no cycle.
 *
 * @param levels the most entities that one message from outside passes through
 * @param stepTime the longest time of a load, a handler or a close, without its calls
 * @param callsFromElsewhere whether handlers call from another context, where the host does not see it
 */
record EntityHabits(int keys, int maxInstances, int levels, Duration stepTime, boolean callsFromElsewhere) {
    boolean nests() {
        return levels > 1;
    }

    /** Only calls between entities may exceed {@code maxInstances}. */
    int instanceLimit() {
        return nests() ? 2 * maxInstances + 32 : maxInstances;
    }
}
