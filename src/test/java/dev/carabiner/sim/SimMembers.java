package dev.carabiner.sim;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.membership.Membership;
import dev.carabiner.internal.membership.MembershipPorts;
import dev.carabiner.internal.membership.MembershipSettings;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.ring.RingHash;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A cluster of members that share a ring register: the base for simulations of anything
 * above the ring.
 */
public final class SimMembers {
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimEngine engine;
    private final SimHints hints;
    private final SimRegister register;
    private final List<SimMember> members = new ArrayList<>();

    private LongSupplier registerBytes = () -> 0;
    private boolean takesKeys = true;
    private boolean spreadsLocks;
    private Optional<RingView> newest = Optional.empty();
    private int placementChanges;
    private int processes;
    private double drift = 0.01;
    private Optional<SimGroup> group = Optional.empty();

    /** One life of a member. */
    public record SimMember(String name, String id, SimContext context, Membership membership, Future<Void> joined) {
        public RingView view() {
            return membership.view();
        }
    }

    public SimMembers(long seed) {
        this.scheduler = new SimScheduler(seed);
        this.spreadsLocks = seed % 3 == 0;
        this.network = new SimNetwork(scheduler);
        this.engine = new SimEngine(scheduler, network);
        this.hints = new SimHints(network);
        this.register = new SimRegister(scheduler, network, "ring");
    }

    /**
     * Lets the members keep the registers themselves, by consensus. Then start them with {@link SimDirectories}.
     *
     * @param hosts how many there are. {@code cluster.join} names all that may vote, as the guarantees ask
     */
    public SimGroup keepRegisters(int hosts, VoterPlan plan, SimGroup.Events events) {
        SimGroup here = new SimGroup(scheduler, network, hosts, plan, events);
        register.keptBy(here);
        group = Optional.of(here);
        return here;
    }

    /** The group that keeps the registers, after {@link #keepRegisters}. */
    public SimGroup group() {
        return group.orElseThrow();
    }

    /**
     * Waits until the registers no longer need this member. That can last until another one has
     * started, if each is a voter.
     */
    public Future<Void> release(SimMember member) {
        return group.map(here -> here.leave(member.id())).orElseGet(Future::succeededFuture);
    }

    /** Call this on the context of the member. */
    public void prepareToLeave(SimMember member) {
        group.ifPresent(here -> here.prepareToLeave(member.id()));
    }

    public Distances distances(SimMember member) {
        return group.flatMap(here -> here.distances(member.id())).orElse(Distances.NONE);
    }

    public SimScheduler scheduler() {
        return scheduler;
    }

    public SimNetwork network() {
        return network;
    }

    public SimEngine engine() {
        return engine;
    }

    /** Sets how wrong the clocks of members run that start from now on; 0.01 is 1 %. */
    public void drift(double bound) {
        drift = bound;
    }

    /** Lets this size of the registers decide whether shards are spread. Call this before the first member starts. */
    public void registerBytes(LongSupplier bytes) {
        registerBytes = bytes;
        spreadsLocks = false;
    }

    /** Lets the members that start from now on begin without keys. */
    public void startWithoutKeys() {
        takesKeys = false;
    }

    /** How often the shards were spread for their size, or gathered after that. The two take turns. */
    public int placementChanges() {
        return placementChanges;
    }

    private void countPlacement(RingView view) {
        if (newest.isEmpty() || newest.get().version() < view.version()) {
            boolean spread = newest.flatMap(RingView::lockOwner).isPresent()
                    && view.lockOwner().isEmpty()
                    && registerBytes.getAsLong() > 0;
            if (placementChanges % 2 == 0 ? spread : view.lockOwner().isPresent()) {
                placementChanges++;
            }
            newest = Optional.of(view);
        }
    }

    /** The ring register. */
    public SimRegister register() {
        return register;
    }

    /** All lives that were ever started, oldest first. */
    public List<SimMember> members() {
        return List.copyOf(members);
    }

    /** Settings with few virtual nodes, because a simulation draws thousands of rings. */
    public static MembershipSettings settings() {
        return MembershipSettings.of(RingHash.XXH3, 8, 1);
    }

    /** Starts a new life under this name. */
    public SimMember start(String name) {
        return start(name, settings());
    }

    public SimMember start(String name, MembershipSettings settings) {
        return start(name, settings, process(name), Optional.empty());
    }

    /** Starts a process that is no member yet. The name of its context is its id. */
    SimContext process(String name) {
        String id = name + "#" + ++processes;
        SimContext context = scheduler.context(id, drift);
        scheduler.note("start " + id);
        return context;
    }

    SimMember start(String name, MembershipSettings settings, SimContext context, Optional<SimJournal> journal) {
        String id = context.name();
        LiveMembers seen = engine.join(id, context);
        group.ifPresent(here -> here.join(id, context, journal.orElseThrow()));
        LiveMembers live = group.map(here -> here.liveMembers(id, engine, () -> registerBytes.getAsLong()))
                .orElseGet(() -> ledByTheFirst(id, seen));
        Member self = new Member(
                name,
                id,
                MemberState.JOINING,
                Optional.empty(),
                1,
                "10.0.0." + members.size() + ":5801",
                Optional.empty(),
                context.wallMillis() / 1000,
                0,
                Format.NEWEST,
                "simulated",
                true,
                takesKeys);
        Membership membership = new Membership(
                self,
                settings.with(settings.nameWait(), spreadsLocks),
                new MembershipPorts(register.port(id, context), context, context, live, hints.port(id)));
        engine.onChange(id, membership::membersChanged);
        group.ifPresent(here -> here.node(id).onChange(membership::membersChanged));
        membership.onChange(this::countPlacement);
        hints.listen(id, membership::hint);
        SimMember member = new SimMember(name, id, context, membership, membership.start());
        members.add(member);
        return member;
    }

    /** Without a group, each member leads that sees none before it. In a partition, several do. */
    private LiveMembers ledByTheFirst(String id, LiveMembers engine) {
        return new LiveMembers() {
            @Override
            public Set<String> ids() {
                return engine.ids();
            }

            @Override
            public long registerBytes() {
                return registerBytes.getAsLong();
            }

            @Override
            public boolean leads() {
                return ids().stream().allMatch(other -> id.compareTo(other) <= 0);
            }
        };
    }

    public void kill(SimMember member) {
        scheduler.note("kill " + member.id());
        group.ifPresent(here -> here.killed(member.id()));
        engine.kill(member.id());
    }

    public void pause(SimMember member) {
        scheduler.note("pause " + member.id());
        engine.pause(member.id());
    }

    public void resume(SimMember member) {
        scheduler.note("resume " + member.id());
        engine.resume(member.id());
    }
}
