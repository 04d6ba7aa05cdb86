package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.Hello;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.internal.mesh.SimMeshAccess;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.RaftStatus;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.sim.SimContext;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the real {@link ConsensusHost} in one simulated process, for the simulations in other packages. */
public final class SimHost {
    private final SimContext context;
    private final SimMeshAccess mesh;
    private final LocalMember member;
    private @Nullable ConsensusHost host;

    /**
     * What a process is started with.
     *
     * @param values as in a file of settings
     */
    public record Settings(Map<String, String> values) {
        /** Reading settings takes longer than a simulated start. */
        private static final Map<Settings, ParsedOptions> OPTIONS = new ConcurrentHashMap<>();

        /** Lists the first hosts in {@code cluster.join}. */
        public static Settings of(int listed, VoterPlan plan) {
            return of(IntStream.range(0, listed).mapToObj(SimHost::name).toList(), plan);
        }

        public static Settings of(List<String> join, VoterPlan plan) {
            return new Settings(Map.of(
                    "cluster.host",
                    "simulated",
                    "cluster.join",
                    String.join(",", join),
                    "cluster.raft",
                    Integer.toString(plan.seats())));
        }

        public Settings with(String key, Object value) {
            Map<String, String> changed = new HashMap<>(values);
            changed.put(key, value.toString());
            return new Settings(changed);
        }

        public Settings onLoopback() {
            return with("cluster.host", "127.0.0.1");
        }

        public ParsedOptions options() {
            return OPTIONS.computeIfAbsent(
                    this, first -> ParsedOptions.defaults().with(values));
        }
    }

    /** Opens the mesh on the host of this name. The name of the context is the id of the process. */
    public SimHost(
            SimAddresses addresses,
            SimContext context,
            String name,
            Settings settings,
            Optional<SimDataDirectory> directory) {
        ParsedOptions options = settings.options();
        Map<String, String> shared =
                Map.of("locks.shards", Integer.toString(options.locks().shards()));
        Hello hello = new Hello(
                new Hello.Formats(Format.NEWEST, Format.NEWEST),
                options.cluster().name(),
                name,
                context.name(),
                0,
                shared,
                Map.of());
        this.context = context;
        this.member = new LocalMember(
                context.name(), name, directory, options.cluster().isLoopback(), options);
        this.mesh = new SimMeshAccess(
                addresses, context, directory.map(own -> own.introduce(hello)).orElse(hello), options);
    }

    /** Returns the name of a host, and of its member. */
    public static String name(int host) {
        return "n" + host;
    }

    /** Returns the id of this member in the consensus. */
    public String voter() {
        return member.voterAt(mesh.address());
    }

    /** Starts the consensus, and fails if the disk does. Call this on the process. */
    public Future<Void> start(ConsensusEnvironment environment) {
        host = new ConsensusHost(mesh, environment, member);
        return host.start((from, packet) -> true).onFailure(cause -> {
            if (!(cause instanceof IOException)) {
                // A task of its own, because a future would swallow the error.
                context.run(() -> {
                    throw new AssertionError("a start has failed", cause);
                });
            }
        });
    }

    private ConsensusHost host() {
        return Objects.requireNonNull(host);
    }

    public SimMeshAccess mesh() {
        return mesh;
    }

    public Consensus consensus() {
        return host().consensus();
    }

    /** Whether the registers have served this member. */
    public boolean isReady() {
        return host != null && host.ready().succeeded();
    }

    /** See {@link MemberRegisters#onChange}. */
    public void onChange(Runnable listener) {
        var _ = host().onChange(listener);
    }

    /** Returns the members as of the last tick. */
    public LiveMembers view() {
        return host().view();
    }

    public RaftStatus raftStatus() {
        return host().view().report();
    }

    public Distances distances() {
        return host().view().distances();
    }

    public long groupBornMillis() {
        return host().groupBornMillis();
    }

    public long largestRegisterBytes() {
        return host().largestRegisterBytes();
    }

    /** Returns a register for writing. Use {@link #read} for reading, so that the host sees the ring. */
    public Register register(String name) {
        return host().register(name);
    }

    public Future<Boolean> compareAndSetAsLeader(String name, @Nullable Buffer expected, Buffer next) {
        return host().compareAndSetAsLeader(name, expected, next);
    }

    public Future<@Nullable Buffer> read(String name) {
        return host().read(name);
    }

    public Future<Void> close() {
        return host().close();
    }
}
