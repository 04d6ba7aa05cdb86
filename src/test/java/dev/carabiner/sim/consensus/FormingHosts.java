package dev.carabiner.sim.consensus;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.consensus.host.SimDataDirectory;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.host.SimHost.Settings;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The hosts of a {@link FormingSimulation} and the groups that they form. */
final class FormingHosts implements ConsensusListener {
    static final int COUNT = 6;

    final SimNetwork network;
    final SimAddresses addresses;

    private final SimScheduler scheduler;
    private final SimEngine engine;
    private final List<String> ids;
    private final Map<Integer, SimHost> members = new TreeMap<>();
    private final Map<Integer, SimContext> contexts = new HashMap<>();
    private final Map<Long, String> groupByGeneration = new HashMap<>();
    private final Set<String> groups = new TreeSet<>();

    FormingHosts(SimScheduler scheduler) {
        this.scheduler = scheduler;
        this.network = new SimNetwork(scheduler);
        this.engine = new SimEngine(scheduler, network);
        this.addresses = new SimAddresses(scheduler, network);
        // Any member may have the lowest id.
        this.ids = IntStream.range(0, COUNT)
                .mapToObj(host -> (char) ('a' + scheduler.random().nextInt(26)) + "" + host)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the id of the process on a host. */
    String id(int host) {
        return ids.get(host);
    }

    private SimContext context(int host) {
        return Objects.requireNonNull(contexts.get(host));
    }

    /** Returns the running members, in the order of their hosts. */
    List<SimHost> members() {
        return List.copyOf(members.values());
    }

    /** Returns the groups that have come far enough to serve. */
    Set<String> groups() {
        return groups;
    }

    /** Starts a member, with an empty directory if it may vote. */
    @CanIgnoreReturnValue
    SimHost start(int host, Settings settings) {
        SimContext context = process(host);
        Random random = new Random(scheduler.random().nextLong());
        Optional<SimDataDirectory> directory = settings.options().cluster().vote()
                ? Optional.of(new SimDataDirectory(new SimDisk(scheduler), context, random, new JournalListener() {}))
                : Optional.empty();
        SimHost member = new SimHost(addresses, context, SimHost.name(host), settings, directory);
        members.put(host, member);
        context.run(() -> {
            var _ = member.start(new ConsensusEnvironment(context, context, random, LogLimits.DEFAULT, this));
        });
        return member;
    }

    private SimContext process(int host) {
        scheduler.note("start " + id(host));
        SimContext context = scheduler.context(id(host));
        var _ = engine.join(id(host), context);
        contexts.put(host, context);
        return context;
    }

    /** Starts these members at almost the same time. */
    void startTogether(Settings settings, int... hosts) {
        for (int host : hosts) {
            start(host, settings);
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(300)));
        }
    }

    /** Stalls a member whose peers have extended their timeouts, so that its connections last. */
    void stall(int host, Duration span) {
        SimContext context = context(host);
        context.pause();
        scheduler.world().runAfter(span, context::resume);
    }

    /** Cuts each of these hosts off from each other one, and ends every other cut. */
    void separate(int... hosts) {
        network.heal();
        for (int from : hosts) {
            IntStream.of(hosts).filter(to -> to != from).forEach(to -> network.cutOneWay(id(from), id(to)));
        }
    }

    void kill(int host) {
        scheduler.note("kill " + id(host));
        engine.kill(id(host));
        members.remove(host);
        ids.set(host, id(host) + "'");
    }

    /** Cuts these hosts off from all others, also before they start. */
    void cutOff(int... hosts) {
        network.cutOff(IntStream.of(hosts).mapToObj(this::id).collect(Collectors.toSet()));
    }

    @Override
    public void onGeneration(String member, Generation generation, Object registers) {
        scheduler.note(member + " begins " + generation + " " + generation.voters());
        groupByGeneration.put(generation.number(), generation.group());
    }

    @Override
    public void onApplied(String member, Version at, Operation operation, OperationResult result) {
        if (at.index() >= Generation.OPENING_INDEX) {
            groups.add(Objects.requireNonNull(groupByGeneration.get(at.generation())));
        }
    }
}
