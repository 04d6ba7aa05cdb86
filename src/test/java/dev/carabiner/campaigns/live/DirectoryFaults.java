package dev.carabiner.campaigns.live;

import dev.carabiner.SlowDisk;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Causes the faults that test the data directories. */
final class DirectoryFaults {
    private static final int[] SYNC_MILLIS = {300, 900, 3_000};

    private DirectoryFaults() {}

    /** Kills all members, or a majority of the voters and any others, or any members. */
    static Blow killSubset(Arena arena) {
        List<LiveMember> order = arena.shuffled();
        int fewest = switch (arena.random().nextInt(3)) {
            case 0 -> order.size();
            case 1 -> fewestForAMajority(arena, order);
            default -> 1;
        };
        List<LiveMember> killed = order.subList(0, arena.random().nextInt(fewest, order.size() + 1));
        LiveMember.killAtOnce(killed);
        return startedAgain(arena, "kill -9 " + killed, killed);
    }

    private static int fewestForAMajority(Arena arena, List<LiveMember> order) {
        int count = 1;
        while (count < order.size() && !arena.isMajority(order.subList(0, count))) {
            count++;
        }
        return count;
    }

    /** Delays each sync of one voter, mostly the leader, for long enough that the others react. */
    static Blow slow(Arena arena) {
        LiveMember victim = arena.chance() ? arena.leader() : arena.voter();
        int millis = SYNC_MILLIS[arena.random().nextInt(SYNC_MILLIS.length)];
        SlowDisk disk = SlowDisk.of(victim.pid(), Duration.ofMillis(millis));
        String what = "syncs of " + millis + " ms at " + arena.withRole(victim);
        return new Blow(what, Set.of(), Set.of(), arena.between(10, 20), disk::close);
    }

    static Blow delete(Arena arena) {
        return harm(arena, directory -> {
            directory.delete();
            return "directory deleted";
        });
    }

    static Blow damage(Arena arena) {
        return harm(arena, directory -> directory.damage(arena.random()) + " flipped");
    }

    /**
     * Harms the directory of one member, mostly a voter, and half of the time kills all others too.
     * The other voters are a majority, because {@link DirectoryWatch} lets only a whole cluster be struck.
     */
    private static Blow harm(Arena arena, Function<MemberDirectory, String> harm) {
        LiveMember victim = switch (arena.random().nextInt(3)) {
            case 0 -> arena.leader();
            case 1 -> arena.voter();
            default -> arena.any();
        };
        List<LiveMember> killed = arena.chance() ? arena.shuffled() : List.of(victim);
        LiveMember.killAtOnce(killed);
        String done = harm.apply(arena.directoryOf(victim));
        return startedAgain(arena, "kill -9 " + killed + ", " + done + " at " + arena.withRole(victim), killed);
    }

    /** Starts the members together after a moment; or all but one at once, and that one late. */
    private static Blow startedAgain(Arena arena, String what, List<LiveMember> killed) {
        if (killed.size() == 1 || arena.random().nextInt(3) > 0) {
            Duration away = arena.between(0, 4);
            return new Blow(what, Set.copyOf(killed), Set.of(), away, () -> killed.forEach(LiveMember::start));
        }
        LiveMember late = killed.get(0);
        killed.stream().skip(1).forEach(LiveMember::start);
        return new Blow(
                what + ", " + arena.withRole(late) + " starts late",
                Set.copyOf(killed),
                Set.of(),
                arena.between(10, 35),
                late::start);
    }
}
