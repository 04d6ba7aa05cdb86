package dev.carabiner.campaigns.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Causes one fault after the other, each when the cluster has recovered from the one before. */
final class Storm {
    private final LiveCluster cluster;
    private final Arena arena;
    private final MemberGateway gateway;
    private final TrueTime time;
    private final int shards;
    private final List<Fault> faults;
    private final Random random;
    private final DirectoryWatch directories;
    private final List<Strike> strikes = new ArrayList<>();
    private final Deque<Fault> bag = new ArrayDeque<>();

    Storm(
            LiveCluster cluster,
            Arena arena,
            MemberGateway gateway,
            TrueTime time,
            int shards,
            List<Fault> faults,
            Random random) {
        this.cluster = cluster;
        this.arena = arena;
        this.gateway = gateway;
        this.time = time;
        this.shards = shards;
        this.faults = faults;
        this.random = random;
        this.directories = new DirectoryWatch(cluster, arena.recovery(), gateway, time);
    }

    DirectoryWatch directories() {
        return directories;
    }

    List<Strike> strikes() {
        return strikes;
    }

    /**
     * Causes each kind of fault about equally often, in random order, until {@code untilNanos} or
     * until the cluster fails to recover.
     */
    void rage(long untilNanos) {
        boolean back = true;
        while (back && time.nanos() < untilNanos) {
            Recovery.sleep(3_000L + random.nextInt(4_000));
            arena.recovery().supervise();
            back = strike(draw());
        }
    }

    private Fault draw() {
        if (bag.isEmpty()) {
            List<Fault> fitting = new ArrayList<>(
                    faults.stream().filter(fault -> fault.fits(cluster)).toList());
            Collections.shuffle(fitting, random);
            bag.addAll(fitting);
        }
        return bag.pop();
    }

    /** Causes one fault, heals it and waits; returns whether the cluster has recovered. */
    boolean strike(Fault fault) {
        int number = strikes.size() + 1;
        if (!directories.awaitWhole(number)) {
            return false;
        }
        arena.look();
        if (!directories.beforeBlow(number)) {
            return false;
        }
        Strike strike = cause(number, fault);
        strikes.add(strike);
        return directories.after(strike);
    }

    private Strike cause(int number, Fault fault) {
        Map<Integer, String> owners = arena.ownerNames();
        long from = time.nanos();
        Blow blow = fault.strike(arena);
        long hit = time.nanos();
        System.out.printf("live: %8.3f s: %s: %s%n", from / 1e9, fault.label(), blow.what());
        MinorityWatch watch = new MinorityWatch(gateway, time);
        watch.watch(blow.minority(), hit, hit + blow.lasts().toNanos());
        long mending = time.nanos();
        blow.mend().run();
        Optional<Long> served = arena.recovery().awaitServing();
        Optional<Long> whole = arena.recovery().awaitWhole();
        return new Strike(
                number,
                fault,
                blow.what(),
                shardsOf(blow, owners),
                from,
                blow.struck().isEmpty() ? Optional.empty() : Optional.of(hit),
                mending,
                served,
                whole,
                blow.minority().stream().map(LiveMember::name).collect(Collectors.toSet()),
                watch.answers());
    }

    private Set<Integer> shardsOf(Blow blow, Map<Integer, String> owners) {
        if (blow.struck().isEmpty()) {
            return IntStream.range(0, shards).boxed().collect(Collectors.toSet());
        }
        Set<String> struck = blow.struck().stream().map(LiveMember::name).collect(Collectors.toSet());
        Set<Integer> of = new HashSet<>();
        owners.forEach((shard, owner) -> {
            if (struck.contains(owner)) {
                of.add(shard);
            }
        });
        return of;
    }
}
