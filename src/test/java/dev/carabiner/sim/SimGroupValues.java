package dev.carabiner.sim;

import dev.carabiner.internal.consensus.host.ProductionTokens;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tells the {@link SimRegister}s what a {@link SimGroup} holds, as soon as one member applies it, and
 * follows a member that goes on alone into its new group. A raise passes every value to the tokens,
 * so this class stands before those of production, and sees the values there.
 */
final class SimGroupValues implements Tokens {
    private final Tokens tokens = ProductionTokens.create();
    private final SimGroup.Events events;
    private final Map<String, SimRegister> registers = new TreeMap<>();
    private final Map<Long, String> groupByGeneration = new HashMap<>();
    private final Set<String> replacedGroups = new HashSet<>();
    private final Set<Version> applied = new HashSet<>();

    /** What the raise under way has done to each register. */
    private final Map<String, Raised> raised = new HashMap<>();

    private record Raised(Buffer before, Optional<Buffer> after, boolean incomplete) {}

    SimGroupValues(SimGroup.Events events) {
        this.events = events;
    }

    void add(String key, SimRegister register) {
        registers.put(key, register);
    }

    private SimRegister register(String key) {
        return Objects.requireNonNull(registers.get(key));
    }

    @Override
    public boolean issuesTokens(String register) {
        return tokens.issuesTokens(register);
    }

    @Override
    public long floorAbove(Map<String, Buffer> values, long wallMillis) {
        return tokens.floorAbove(values, wallMillis);
    }

    @Override
    public Optional<Buffer> raise(String key, Buffer value, long floor, boolean incomplete) {
        Optional<Buffer> after = tokens.raise(key, value, floor, incomplete);
        after.ifPresent(next -> register(key).raising(value, next));
        raised.put(key, new Raised(value.copy(), after, incomplete));
        return after;
    }

    boolean hasCommitted(Generation generation) {
        return applied.contains(new Version(generation.number(), 1));
    }

    /** A member has applied an entry. Returns the task that tells the registers of it, once for all members. */
    Runnable applied(Version at, Operation operation, OperationResult answer) {
        Map<String, Raised> byEntry = Map.copyOf(raised);
        raised.clear();
        return () -> committed(at, operation, answer, byEntry);
    }

    private void committed(Version at, Operation operation, OperationResult answer, Map<String, Raised> byEntry) {
        if (applied.add(at)
                && answer instanceof OperationResult.Applied done
                && !replacedGroups.contains(groupByGeneration.get(at.generation()))) {
            if (operation instanceof Operation.Batch turn) {
                events.reached("a turn of several shards");
                List<Operation> parts = turn.decoded();
                IntStream.range(0, parts.size())
                        .filter(part -> Operation.Batch.matched(done, part))
                        .forEach(part -> written(parts.get(part)));
            } else if (operation instanceof Operation.Raise raise) {
                writeRaised(byEntry);
                events.raised(raise.floor());
            } else if (done.version().equals(at)) {
                written(operation);
            }
        }
    }

    private void written(Operation operation) {
        if (operation instanceof Operation.Write write) {
            register(write.register()).written(write.next());
        } else if (operation instanceof Operation.Extend extend) {
            SimRegister register = register(extend.register());
            register.written(Objects.requireNonNull(register.value()).copy().appendBuffer(extend.more()));
        }
    }

    private void writeRaised(Map<String, Raised> values) {
        // Without the floor among them, the values are those of a member that raises a single shard.
        if (values.containsKey(FLOOR)) {
            registers.forEach((key, register) ->
                    Optional.ofNullable(values.get(key)).flatMap(Raised::after).ifPresent(register::written));
        }
    }

    void leaves() {
        raised.clear();
    }

    /**
     * A member has reached a generation.
     *
     * @param mayLackCommits whether a group that begins now may lack what the one before committed
     * @return whether the member has gone on alone
     */
    boolean begins(Generation generation, boolean mayLackCommits) {
        boolean alone = raised.containsKey(FLOOR) && !groupByGeneration.containsValue(generation.group());
        if (alone) {
            replacedGroups.addAll(groupByGeneration.values());
            goOn(mayLackCommits);
            events.goneOnAlone(raised.values().stream().anyMatch(Raised::incomplete));
        }
        groupByGeneration.put(generation.number(), generation.group());
        raised.clear();
        return alone;
    }

    private void goOn(boolean mayLackCommits) {
        boolean lacks = false;
        for (String key : registers.keySet()) {
            Buffer found =
                    Optional.ofNullable(raised.get(key)).map(Raised::before).orElse(null);
            if (!register(key).catchesUpWith(found)) {
                if (!mayLackCommits) {
                    throw new AssertionError("a member goes on alone without the last commits of " + key);
                }
                lacks |= issuesTokens(key);
            }
        }
        if (lacks) {
            events.commitsLost();
            registers.values().forEach(SimRegister::lose);
        }
        writeRaised(raised);
        raised.forEach((key, value) -> {
            if (value.after().isEmpty() && !key.equals(FLOOR)) {
                register(key).replace(value.before());
            }
        });
    }
}
