package dev.carabiner.internal.consensus;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.base.binary.Format;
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
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.internal.mesh.SimMeshAccess;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The hosts of a {@link FormingSimulation}, each of which starts once, and the groups that they form. */
final class FormingHosts implements ConsensusListener {
    static final int COUNT = 6;

    final SimNetwork network;
    final SimAddresses addresses;

    private final SimScheduler scheduler;
    private final SimEngine engine;
    private final List<String> ids;
    private final List<SimHost> members = new ArrayList<>();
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
                .toList();
    }

    /** Returns the id of the process on a host. */
    String id(int host) {
        return ids.get(host);
    }

    /** Returns the members in the order of their starts. */
    List<SimHost> members() {
        return members;
    }

    /** Returns the groups that have come far enough to serve. */
    Set<String> groups() {
        return groups;
    }

    /** Starts a member, with a disk if its settings name a directory. */
    @CanIgnoreReturnValue
    SimHost start(int host, Settings settings) {
        SimContext context = process(host);
        Random random = new Random(scheduler.random().nextLong());
        Optional<SimDataDirectory> directory = settings.options()
                .dataDir()
                .map(path -> new SimDataDirectory(new SimDisk(scheduler), context, random, new JournalListener() {}));
        SimHost member = new SimHost(addresses, context, SimHost.name(host), settings, directory);
        members.add(member);
        context.run(() -> {
            var unused = member.start(new ConsensusEnvironment(context, context, random, LogLimits.DEFAULT, this));
        });
        return member;
    }

    /** Starts the mesh of a release that has no format in common with this one. */
    void startOutdated(int host, Settings settings) {
        Hello.Formats formats = new Hello.Formats(Format.OLDEST - 1, Format.OLDEST - 1);
        Hello hello = new Hello(
                formats, settings.options().cluster().name(), SimHost.name(host), id(host), 0, Map.of(), Map.of());
        var unused = new SimMeshAccess(addresses, process(host), hello, settings.options());
    }

    private SimContext process(int host) {
        scheduler.note("start " + id(host));
        SimContext context = scheduler.context(id(host));
        var unused = engine.join(id(host), context);
        return context;
    }

    /** Starts these members at almost the same time. */
    void startTogether(Settings settings, int... hosts) {
        for (int host : hosts) {
            start(host, settings);
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(300)));
        }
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
