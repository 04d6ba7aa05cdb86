package dev.carabiner.internal.lock.service;

import java.time.Duration;

/**
 * The size of one member's lock service at one moment.
 *
 * @param leases live leases in the shards that this member serves
 * @param queued waits in the queues of these shards
 * @param callers callers of this member that wait, whichever member serves their locks
 * @param serving how many shards this member serves
 * @param claiming how many shards this member is about to serve
 * @param backlog acquires that wait at this member for admission
 * @param inboxBytes the size of the commands that wait for a batch of a shard here
 * @param saturated whether, in the last 10 s, an acquire waited over a second for admission, or was
 *     refused for lack of room
 * @param oldestWait among this member's callers, without standbys
 * @param deadlocks the deadlocks that this member reports
 */
public record LockStats(
        int leases,
        int queued,
        int callers,
        int serving,
        int claiming,
        int backlog,
        long inboxBytes,
        boolean saturated,
        Duration oldestWait,
        int deadlocks) {}
