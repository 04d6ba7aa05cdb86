package dev.carabiner;

/**
 * One caller of {@link Locks#partitions}.
 *
 * @param holder its {@link LockOptions#holder}
 * @param token unique among the participants of one name, and higher for those that joined later
 */
public record Participant(String holder, long token) {}
