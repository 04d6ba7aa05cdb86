package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.journal.InstantDisk;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Members that keep registers for three voters, in manual time, on a network that takes
 * a millisecond. Tests know each member by the id of its directory, such as {@code a}; the consensus
 * knows it as {@link #voter}. No member restarts: a member under an earlier name has lost its directory.
 */
public final class ConsensusTestCluster {
    private final ManualTime time = new ManualTime();
    private final Map<String, Consensus> members = new LinkedHashMap<>();
    private final Set<String> dead = new HashSet<>();

    private final Set<String> ended = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private final VoterPlan plan;
    private final LogLimits logLimits;

    /** Whether the link from one member to another is cut. */
    BiPredicate<String, String> cut = (from, to) -> false;

    /** Sees each packet after it has arrived. */
    Consumer<Packet> arrived = packet -> {};

    Duration timeout = Seat.ELECTION_TIMEOUT;

    /** How long the next member is paused, in the middle of its periodic check. */
    long pauseMillis;

    /** The member that fails once when it raises tokens. */
    String outOfMemory = "";

    /** Whether members form a group without an operator. */
    boolean mayForm = true;

    /** The names of the members that are not named after their directories. Set one before the start. */
    final Map<String, String> names = new HashMap<>();

    /** Each register is one number, its newest token. Clocks play no part. */
    private final class NumberTokens implements Tokens {
        private final String id;

        NumberTokens(String id) {
            this.id = id;
        }

        @Override
        public long floorAbove(Map<String, Buffer> registers, long wallMillis) {
            return registers.values().stream()
                    .mapToLong(value -> value.getLong(0) + 1)
                    .max()
                    .orElse(0);
        }

        @Override
        public Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete) {
            if (outOfMemory.equals(id)) {
                outOfMemory = "";
                throw new OutOfMemoryError("simulated");
            }
            return value.getLong(0) < floor ? Optional.of(number(floor)) : Optional.empty();
        }
    }

    /** Starts the members, and waits until they serve. */
    ConsensusTestCluster(String... ids) {
        this(new VoterPlan(3), LogLimits.DEFAULT, ids);
    }

    ConsensusTestCluster(VoterPlan plan, LogLimits logLimits, String... ids) {
        this.plan = plan;
        this.logLimits = logLimits;
        Stream.of(ids).forEach(this::start);
        pass(Duration.ofSeconds(10));
    }

    /** Starts two members that serve beside a vacant seat, in a group that the first one forms. */
    void startPair(String first, String second) {
        start(first);
        member(first).formAlone();
        start(second);
        pass(Duration.ofSeconds(10));
    }

    void start(String id) {
        start(id, journal -> {});
    }

    /** @param stored fills the journal that the member starts with */
    void start(String id, Consumer<JournalStorage> stored) {
        ScriptedBus bus = new ScriptedBus((to, message) -> {
            if (VoterIds.isDurable(to)) { // Only a stored generation names others.
                transmit(id, VoterIds.directoryOf(to), message.copy());
            }
        });
        OpenContacts contacts = new OpenContacts() {
            @Override
            public Optional<Location> locationOf(String other) {
                time.pauseMillis(pauseMillis);
                pauseMillis = 0;
                return VoterIds.nameOf(other)
                        .filter(name -> other.equals(voter(id)) || connected().contains(other))
                        .map(name -> new Location(name, "", ""));
            }

            @Override
            public boolean isListed(String other) {
                return true;
            }

            @Override
            public boolean mayForm() {
                return mayForm;
            }

            @Override
            public Collection<String> connected() {
                return members.keySet().stream()
                        .filter(other -> !other.equals(id) && !cut.test(id, other) && !closed.contains(other))
                        .map(ConsensusTestCluster.this::voter)
                        .toList();
            }

            @Override
            public boolean hasEnded(String other) {
                return VoterIds.isDurable(other) && ended.contains(VoterIds.directoryOf(other));
            }
        };
        ConsensusEnvironment environment = new ConsensusEnvironment(
                time,
                time,
                new Random(id.hashCode()),
                logLimits,
                ConsensusListener.NONE,
                new NumberTokens(id),
                () -> timeout);
        JournalHead head = new JournalHead(id, names.getOrDefault(id, id), Map.of(), 0);
        Future<JournalStorage> storage = JournalStorage.open(
                new InstantDisk(), head, JournalContent.none(), environment.forJournal(), new JournalListener() {});
        time.settle();
        stored.accept(storage.result());
        members.put(id, new Consensus(voter(id), bus, contacts, environment.with(storage.result()), plan, true));
    }

    /** Returns the id of a member in the consensus. */
    String voter(String id) {
        return VoterIds.durable(id, names.getOrDefault(id, id));
    }

    private void transmit(String from, String to, Buffer message) {
        var _ = time.after(Duration.ofMillis(1), () -> {
            if (!dead.contains(to) && !dead.contains(from) && !cut.test(from, to)) {
                member(to).receive(voter(from), message);
                arrived.accept(PacketCodec.decode(voter(from), message));
            }
        });
    }

    Consensus member(String id) {
        return Objects.requireNonNull(members.get(id));
    }

    public static Buffer number(long value) {
        return Buffer.buffer().appendLong(value);
    }

    /** Replaces the value of the register {@code r} through a member. */
    void write(String id, Buffer value) {
        assertThat(outcome(member(id).register("r").compareAndSet(read(id).orElse(null), value))
                        .result())
                .isTrue();
    }

    /** Reads the register {@code r} through a member; empty if it has no value, or gives no answer. */
    Optional<Buffer> read(String id) {
        return Optional.ofNullable(outcome(member(id).register("r").read()).result());
    }

    /** Waits for a call of a register, which has a time-out of its own. */
    <T> Future<T> outcome(Future<T> call) {
        while (!call.isComplete()) {
            time.passMillis(1);
        }
        return call;
    }

    /** Drains a member, and waits until it has given up its seat. */
    void drain(String id) {
        member(id).giveUpSeat();
        var _ = outcome(member(id).leave());
    }

    /** Lets members die, and all others find proof that their directories are lost. */
    void end(String... ids) {
        dead.addAll(List.of(ids));
        ended.addAll(List.of(ids));
    }

    void pass(Duration duration) {
        time.pass(duration);
    }

    /** Lets a member die without a word: its connections do not close either. */
    void kill(String id) {
        dead.add(id);
    }

    /** Lets a member die whose connections close, and whose address stays silent. */
    void vanish(String id) {
        dead.add(id);
        closed.add(id);
    }

    Consensus leader() {
        return member(leaderId());
    }

    String leaderId() {
        return members.keySet().stream()
                .filter(id -> !dead.contains(id) && member(id).isLeader())
                .findAny()
                .orElseThrow();
    }

    Optional<String> group(String id) {
        return member(id).generation().map(Generation::group);
    }

    /** Returns the voters, without the vacant seats. */
    List<String> voters() {
        return leader().generation()
                .orElseThrow()
                .members()
                .map(VoterIds::directoryOf)
                .toList();
    }

    /** The voters that do not lead. */
    Stream<Consensus> followers() {
        Consensus leader = leader();
        return voters().stream().map(this::member).filter(member -> member != leader);
    }

    /** A member that does not vote. */
    String spare() {
        return members.keySet().stream()
                .filter(id -> !voters().contains(id))
                .findAny()
                .orElseThrow();
    }
}
