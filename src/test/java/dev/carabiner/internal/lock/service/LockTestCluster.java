package dev.carabiner.internal.lock.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.coordinator.Call;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/**
 * A few members and one shard in one thread, with their clock, their ring, the register, and a bus
 * that takes a millisecond and drops the messages that a test chooses. Unless a test says
 * otherwise, {@code m1} owns the shard.
 */
public final class LockTestCluster {
    public static final LockName LOCK = new LockName("L");
    public static final Duration DEFAULT_TTL = Duration.ofSeconds(30);

    public final ManualTime time = new ManualTime();
    public final ScriptedRegister register = new ScriptedRegister(time);
    final Map<String, LockMember> members = new LinkedHashMap<>();
    final Map<String, ManualRing> rings = new LinkedHashMap<>();
    private final Map<String, ScriptedBus> buses = new HashMap<>();
    public final List<MemberMessage> sent = new ArrayList<>();

    /** The observer of members that are added from now on. */
    LockObserver observer = LockObserver.NONE;

    /** The memory for waits of members that are added from now on. */
    long waitBytes = Long.MAX_VALUE;

    public long historyBytes;

    public Distances distances = Distances.NONE;
    public Reach reach = Reach.NONE;

    /** The number of shards of members that are added from now on. {@link #register} belongs to the first. */
    public int shards = 1;

    private final Map<Integer, ScriptedRegister> registers = new HashMap<>(Map.of(0, register));

    private BiPredicate<String, MemberMessage> lost = (to, message) -> false;
    private Duration delay = Duration.ofMillis(1);

    /** Creates members that own nothing yet. */
    public static LockTestCluster of(String... ids) {
        LockTestCluster cluster = new LockTestCluster();
        for (String id : ids) {
            cluster.add(id, LockLimits.DEFAULT, Duration.ZERO);
        }
        return cluster;
    }

    /** Creates a cluster in which {@code m1} owns the shard and its reclaim period is over. */
    public static LockTestCluster served(String... others) {
        List<String> ids = new ArrayList<>(List.of("m1"));
        ids.addAll(List.of(others));
        LockTestCluster cluster = of(ids.toArray(String[]::new));
        cluster.ring(1, List.of("m1"), List.of(others));
        cluster.time.passMillis(1_000);
        return cluster;
    }

    public void add(String id, LockLimits limits, Duration grace) {
        ManualRing ring = new ManualRing();
        LockSettings settings =
                new LockSettings(shards, true, grace, DEFAULT_TTL, limits, 1_000, waitBytes, historyBytes);
        ScriptedBus bus = new ScriptedBus((to, bytes) -> deliver(to, MemberMessageCodec.decode(bytes)));
        LockPorts ports = new LockPorts(id, time, time, bus, this::registerOf, () -> distances, () -> reach, observer);
        LockMember member = new LockMember(ports, ring, settings);
        members.put(id, member);
        rings.put(id, ring);
        buses.put(id, bus);
        member.start();
    }

    private ScriptedRegister registerOf(int shard) {
        return registers.computeIfAbsent(shard, first -> new ScriptedRegister(time));
    }

    private void deliver(String to, MemberMessage message) {
        sent.add(message);
        if (lost.test(to, message) || !members.containsKey(to)) {
            return;
        }
        Timers.Timer _ = time.after(delay, () -> arrive(to, message));
    }

    private void arrive(String to, MemberMessage message) {
        LockMember member = members.get(to);
        if (member != null) {
            member.onMessage(MemberMessageCodec.encode(message));
        }
    }

    /** Delivers a message once more, or for the first time if it was lost. */
    public void replay(String to, MemberMessage message) {
        arrive(to, message);
    }

    /** Drops all messages that match from now on. */
    public void lose(BiPredicate<String, MemberMessage> which) {
        lost = which;
    }

    public void loseNothing() {
        lost = (to, message) -> false;
    }

    /**
     * Ends the connection between two members. Both are told; what is lost with it, the test says.
     */
    public void disconnect(String one, String other) {
        buses.getOrDefault(one, new ScriptedBus()).close(other);
        buses.getOrDefault(other, new ScriptedBus()).close(one);
    }

    /** Sets how long each message takes from now on. */
    public void delay(Duration each) {
        delay = each;
    }

    /** Shows this ring to all members at once. */
    public void ring(long version, List<String> owners, List<String> others) {
        RingView view = ManualRing.viewOf(version, owners, others);
        rings.values().forEach(ring -> ring.show(view));
    }

    /** Shows this ring to one member only. */
    public void ring(String id, RingView view) {
        rings.forEach((member, ring) -> {
            if (member.equals(id)) {
                ring.show(view);
            }
        });
    }

    /** Kills a member without notice, and drops the messages on their way to it. */
    public void kill(String id) {
        member(id).close();
        members.remove(id);
        rings.remove(id);
    }

    public ManualRing ringOf(String id) {
        return rings.getOrDefault(id, new ManualRing());
    }

    public LockMember member(String id) {
        LockMember member = members.get(id);
        if (member == null) {
            throw new AssertionError("no member " + id);
        }
        return member;
    }

    public static LeaseKey key(String id) {
        return new LeaseKey(LOCK, new LeaseId(id));
    }

    public static LeaseRequest request(String id) {
        return request(id, 10_000);
    }

    public static LeaseRequest request(String id, long ttlMillis) {
        return new LeaseRequest(key(id), LockMode.EXCLUSIVE, 1, 1, ttlMillis, "", "{}", "");
    }

    @CanIgnoreReturnValue
    public Future<Grant> acquire(String member, String id, long waitMillis) {
        return member(member).coordinator().acquire(request(id), waitMillis, "connection");
    }

    public static LeaseRequest shared(String id) {
        return new LeaseRequest(key(id), LockMode.SHARED, 1, 1, 10_000, "", "{}", "");
    }

    public static LeaseRequest permits(String id, int permits, int limit) {
        return new LeaseRequest(key(id), LockMode.PERMIT, permits, limit, 10_000, "", "{}", "");
    }

    /** The lease with this id, as the register holds it. */
    public HeldLease held(String id) {
        return register.state().leases().getOrDefault(LOCK, List.of()).stream()
                .filter(lease -> lease.key().equals(key(id)))
                .findFirst()
                .orElseThrow();
    }

    /** Acquires a lease, which is held when this returns. */
    @CanIgnoreReturnValue
    public Grant hold(String member, String id) {
        return now(acquire(member, id, 0));
    }

    public Future<LockReply> release(String member, String id) {
        return call(member, from -> new LockCommand.Release(from, key(id), Optional.empty(), Principal.ANYBODY));
    }

    public Future<LockReply> renew(String member, String id) {
        return call(
                member,
                from -> new LockCommand.Renew(
                        from, key(id), Optional.empty(), OptionalLong.empty(), Principal.ANYBODY));
    }

    @CanIgnoreReturnValue
    public Future<LockReply> call(
            String member,
            java.util.function.Function<dev.carabiner.internal.lock.rules.AttemptId, LockCommand> command) {
        return member(member).call(0, Duration.ofSeconds(2), command).future().map(Call.Result::reply);
    }

    /** Returns the answer, which must come within a hundred milliseconds of simulated time. */
    @CanIgnoreReturnValue
    public <T> T now(Future<T> future) {
        time.passMillis(100);
        if (!future.succeeded()) {
            throw new AssertionError("no answer: " + future + " " + future.cause());
        }
        return future.result();
    }

    public static ErrorCode code(Future<?> future) {
        if (future.cause() instanceof OperationFailure failure) {
            return failure.code();
        }
        throw new AssertionError("not failed: " + future);
    }

    /** The tokens of the current holders. */
    public List<FencingToken> tokens() {
        return register.state().leases().getOrDefault(LOCK, List.of()).stream()
                .map(HeldLease::token)
                .toList();
    }

    /** The lease ids of the current holders, according to the register. */
    public List<String> holders() {
        return register.state().leases().getOrDefault(LOCK, List.of()).stream()
                .map(lease -> lease.key().leaseId().value())
                .toList();
    }
}
