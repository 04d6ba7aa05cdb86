package dev.carabiner.internal.lock.rules;

/**
 * The owner's two clocks, read once for a step, a claim or a handover.
 *
 * @param nanos the owner's monotonic clock, which decides every timeout
 * @param wallMillis the owner's wall clock, in milliseconds since 1970; shown to people, and the
 *     base of tokens
 */
public record ClockReading(long nanos, long wallMillis) {}
