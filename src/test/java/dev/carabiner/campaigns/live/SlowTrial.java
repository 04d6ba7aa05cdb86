package dev.carabiner.campaigns.live;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What applications and operators saw of one fault that made members slow.
 *
 * @param slow the members that were made slow
 * @param leader at the start of the fault
 * @param lostLeases of the bystander at each member
 * @param medianNanos of the acquires through each member, from {@link #SETTLING} after the start of
 *     the fault until its end
 * @param leaderChanges while the fault lasted
 * @param namedAfter from when until the end of the fault all members called just those members slow
 * @param clearedAfter how long after the end of the fault no member called any slow
 * @param everSlow the members that any member called slow
 */
record SlowTrial(
        List<LiveMember> slow,
        LiveMember leader,
        List<Long> lostLeases,
        List<Long> medianNanos,
        int leaderChanges,
        Optional<Duration> namedAfter,
        Optional<Duration> clearedAfter,
        Set<String> everSlow,
        int handOvers,
        List<String> violations) {
    static final String TABLE_HEAD = """
            | case | slow | leader | leases lost at m0, m1, m2 (of %d each) | median acquire through them, ms \
            | leader changes | called slow | by all after, s | cleared after, s | hand-overs | violations |
            |---|---|---|---|---|---|---|---|---|---|---|
            """.formatted(MemberUsers.HELD_LEASES);

    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final Duration FAULT = Duration.ofSeconds(Long.getLong("carabiner.slow.seconds", 25));
    private static final Duration CLEARING_BOUND = Duration.ofSeconds(60);

    private static final int WARM_UP_HAND_OVERS = 50;
    private static final int POLL_MILLIS = 250;

    /**
     * Puts a whole cluster under load, causes the fault, ends it, and waits until the cluster is
     * whole again.
     *
     * @param fault causes the fault, and returns what ends it
     */
    static SlowTrial run(Vertx vertx, List<LiveMember> members, List<LiveMember> slow, Supplier<Runnable> fault) {
        SlowStatus status = new SlowStatus(members, new MemberGateway());
        HandOverCheck check = new HandOverCheck();
        List<MemberUsers> users = members.stream()
                .map(member -> new MemberUsers(vertx, member, check))
                .toList();
        IntStream.range(0, users.size()).forEach(i -> users.get(i).start(users.get((i + 1) % users.size())));
        check.awaitHandOvers(WARM_UP_HAND_OVERS);
        LiveMember leader = status.awaitCalm();
        int earlierChanges = status.leaderChanges();

        Runnable mend = fault.get();
        long fromNanos = System.nanoTime();
        Optional<Duration> named = awaitEnd(status, slow);
        long untilNanos = System.nanoTime();
        int leaderChanges = status.leaderChanges() - earlierChanges;
        mend.run();
        Optional<Duration> cleared = awaitCleared(status);
        status.awaitWhole();
        check.awaitHandOvers(members.size()); // Compares tokens across the fault.

        List<Long> lost = users.stream().map(MemberUsers::lostLeases).toList();
        users.forEach(MemberUsers::stop);
        return new SlowTrial(
                slow,
                leader,
                lost,
                users.stream()
                        .map(each -> each.medianNanos(fromNanos + SETTLING.toNanos(), untilNanos))
                        .toList(),
                leaderChanges,
                named,
                cleared,
                status.everSlow(),
                check.handOvers(),
                check.violations());
    }

    /** Watches the members while the fault lasts, and returns {@link #namedAfter}. */
    private static Optional<Duration> awaitEnd(SlowStatus status, List<LiveMember> slow) {
        TrueTime time = new TrueTime();
        Optional<Duration> named = Optional.empty();
        while (time.nanos() < FAULT.toNanos()) {
            Recovery.sleep(POLL_MILLIS);
            named = status.callSlow(slow)
                    ? named.or(() -> Optional.of(Duration.ofNanos(time.nanos())))
                    : Optional.empty();
        }
        return named;
    }

    private static Optional<Duration> awaitCleared(SlowStatus status) {
        TrueTime time = new TrueTime();
        while (time.nanos() < CLEARING_BOUND.toNanos()) {
            if (status.callSlow(List.of())) {
                return Optional.of(Duration.ofNanos(time.nanos()));
            }
            Recovery.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }

    /** Returns a row below {@link #TABLE_HEAD}. */
    String row(String name) {
        List<String> medians = medianNanos.stream()
                .map(nanos -> nanos == MemberUsers.NEVER ? "no grant" : Long.toString(nanos / 1_000_000))
                .toList();
        return "| %s | %s | %s | %s | %s | %d | %s | %s | %s | %d | %d |\n"
                .formatted(
                        name,
                        slow,
                        leader,
                        lostLeases,
                        medians,
                        leaderChanges,
                        everSlow,
                        seconds(namedAfter),
                        seconds(clearedAfter),
                        handOvers,
                        violations.size());
    }

    private static String seconds(Optional<Duration> time) {
        return time.map(known -> Long.toString(known.toSeconds())).orElse("never");
    }
}
