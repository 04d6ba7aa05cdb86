package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * How far the other members are, by pings. Timeouts and windows grow with it.
 *
 * @param paths by the id of each member: the round trips of a command if that member owns the shard.
 *     One leads there, and the command waits for two commits: the one in flight, and its own
 * @param commit the round trips of this member's own commit
 * @param replies by the id of each other member: the round trip to it, with its recent stalls
 */
public record Distances(Map<String, Duration> paths, Duration commit, Map<String, Duration> replies) {
    /** The round trip from which it pays to save one. */
    public static final Duration FAR = Duration.ofMillis(10);

    public static final Distances NONE = new Distances(Map.of(), Duration.ZERO, Map.of());

    public Distances {
        paths = Map.copyOf(paths);
        replies = Map.copyOf(replies);
    }

    public boolean isQuorumFar() {
        return commit.compareTo(FAR) >= 0;
    }

    public Duration pathTo(String owner) {
        return paths.getOrDefault(owner, Duration.ZERO);
    }

    public Duration slowestReply(Collection<String> members) {
        return members.stream()
                .map(id -> replies.getOrDefault(id, Duration.ZERO))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Returns the same under other ids, without the members that have none. */
    public Distances withIds(Function<String, Optional<String>> ids) {
        return new Distances(rename(paths, ids), commit, rename(replies, ids));
    }

    private static Map<String, Duration> rename(Map<String, Duration> times, Function<String, Optional<String>> ids) {
        Map<String, Duration> renamed = new HashMap<>();
        times.forEach((id, time) -> ids.apply(id).ifPresent(other -> renamed.put(other, time)));
        return renamed;
    }
}
