package dev.carabiner.internal.tools.conform.judge;

import java.util.Optional;

/**
 * What the program around a client is to do. Times are in milliseconds.
 *
 * @param hold how long to hold the lock
 * @param pause for how long to stop the client as soon as it has the lock
 * @param close after which time to close the client, whatever it has got; empty: when the lock
 *     is released
 */
public record Task(
        String lock,
        long ttl,
        long maxWait,
        long hold,
        Optional<Long> pause,
        Optional<Long> close,
        Optional<String> entity) {}
