package dev.carabiner.campaigns.live;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Kills members without notice, and starts them again. */
final class Kills {
    /**
     * Longer than the engine waits for a missing Raft member, plus the time that its
     * successor takes.
     */
    private static final Duration REPLACED = Duration.ofSeconds(30);

    private Kills() {}

    static Blow owner(Arena arena) {
        return kill(arena.owner(), arena.between(4, 12));
    }

    static Blow leader(Arena arena) {
        return kill(arena.leader(), arena.between(4, 12));
    }

    static Blow restart(Arena arena) {
        return kill(arena.any(), Duration.ZERO);
    }

    static Blow replaced(Arena arena) {
        return kill(arena.leader(), REPLACED);
    }

    private static Blow kill(LiveMember victim, Duration away) {
        victim.kill();
        return Blow.on(victim, "kill -9", away, victim::start);
    }

    static Blow all(Arena arena) {
        arena.members().forEach(LiveMember::kill);
        return Stops.started(arena, "kill -9");
    }

    /** Kills two members without which a majority of Raft members is left, so that the others go on. */
    static Blow two(Arena arena) {
        List<LiveMember> order = arena.shuffled();
        LiveMember first = order.get(0);
        LiveMember second = order.stream()
                .skip(1)
                .filter(other -> arena.isMajority(arena.without(Set.of(first, other))))
                .findFirst()
                .orElse(first);
        Set<LiveMember> both = Set.copyOf(List.of(first, second).subList(0, first == second ? 1 : 2));
        both.forEach(LiveMember::kill);
        return new Blow("kill -9 " + both, both, Set.of(), arena.between(4, 12), () -> both.forEach(LiveMember::start));
    }
}
