package dev.carabiner;

/**
 * One caller of {@link Locks#partitions}.
 *
 * @param holder its {@link LockOptions#holder}
 * @param token of its place in the group: unique there, and higher for those who joined later
 */
public record Participant(String holder, long token) {}
