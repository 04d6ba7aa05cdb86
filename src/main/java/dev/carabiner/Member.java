package dev.carabiner;

import java.util.Optional;

/**
 * A member of the cluster, as the ring register and {@code members.list} show it.
 *
 * @param name the configured name, which stays the same over restarts; the ring is built from it
 * @param id identifies one life of the member: new at every start
 * @param address host and {@code cluster.meshPort} of the member, as {@code cluster.join}
 *     takes them
 * @param http base URL of the HTTP gateway, if the member has one
 * @param joinedSeconds when this life joined, in seconds since 1970, for people
 * @param incarnation the version of the ring in which this life first appeared; later lives of the
 *     same name have greater ones
 * @param format the newest format that the member can write. The cluster uses the newest that all
 *     members can
 * @param release the version of Carabiner that the member runs; empty while the ring cannot say it,
 *     for some members are of an old release
 * @param votes whether the member may vote on the registers ({@code cluster.vote}); true while the
 *     ring cannot say it
 * @param takesKeys whether the ring gives keys to the member ({@code ring.keys}); true before format 5
 */
public record Member(
        String name,
        String id,
        MemberState state,
        Optional<String> zone,
        double weight,
        String address,
        Optional<String> http,
        long joinedSeconds,
        long incarnation,
        int format,
        String release,
        boolean votes,
        boolean takesKeys) {
    /** A member that takes keys. */
    public Member(
            String name,
            String id,
            MemberState state,
            Optional<String> zone,
            double weight,
            String address,
            Optional<String> http,
            long joinedSeconds,
            long incarnation,
            int format,
            String release,
            boolean votes) {
        this(name, id, state, zone, weight, address, http, joinedSeconds, incarnation, format, release, votes, true);
    }

    /** Returns the same member in another state. */
    public Member withState(MemberState next) {
        return new Member(
                name,
                id,
                next,
                zone,
                weight,
                address,
                http,
                joinedSeconds,
                incarnation,
                format,
                release,
                votes,
                takesKeys);
    }
}
