package dev.carabiner.internal.consensus.state;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.base.binary.GrowingBytes;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The replicated state: all registers and counters, as of one log index. */
public final class Registers {
    private static final Entry NOTHING = new Entry(Version.NONE, GrowingBytes.of(Buffer.buffer()));

    private final Map<String, Entry> entries = new HashMap<>();
    private Counters counters = new Counters();

    private record Entry(Version version, GrowingBytes value) {}

    /** Applies an operation. The result depends only on the registers and the arguments. */
    public OperationResult apply(Version at, Operation operation) {
        if (operation instanceof Operation.Read read) {
            Entry present = entries.get(read.register());
            return resultOf(at, present, present != null && !present.version().equals(read.known()));
        }
        if (operation instanceof Operation.Batch batch) {
            List<Operation> parts = batch.decoded();
            byte[] matched = new byte[parts.size()];
            for (int part = 0; part < matched.length; part++) {
                matched[part] = (byte) (applyIfMatches(at, parts.get(part)) ? 1 : 0);
            }
            return new OperationResult.Applied(at, Version.NONE, Optional.of(Buffer.buffer(matched)));
        }
        if (operation instanceof Operation.Write write) {
            return applyWrite(at, write.register(), operation);
        }
        if (operation instanceof Operation.Extend extend) {
            return applyWrite(at, extend.register(), operation);
        }
        if (operation instanceof Operation.Count count) {
            return new OperationResult.Applied(at, Version.NONE, encodeCount(counters.count(count)));
        }
        if (operation instanceof Operation.Forget forget) {
            counters.forget(forget.member());
        } else if (operation instanceof Operation.Seal seal) {
            GroupRegisters.apply(this, at, seal);
        }
        return resultOf(at, null, false);
    }

    private OperationResult applyWrite(Version at, String register, Operation write) {
        var _ = applyIfMatches(at, write); // The version in the result shows the outcome.
        return resultOf(at, entries.get(register), false);
    }

    /** Whether the register has the version that an operation names. If so, applies a write. */
    private boolean applyIfMatches(Version at, Operation operation) {
        if (operation instanceof Operation.Extend extend) {
            Entry present = entries.getOrDefault(extend.register(), NOTHING);
            return replace(
                    extend.register(),
                    present,
                    extend.expected(),
                    at,
                    () -> present.value().plus(extend.more()));
        }
        if (operation instanceof Operation.Write write) {
            Entry present = entries.getOrDefault(write.register(), NOTHING);
            return replace(write.register(), present, write.expected(), at, () -> GrowingBytes.of(write.next()));
        }
        Operation.Read read = (Operation.Read) operation;
        return entries.getOrDefault(read.register(), NOTHING).version().equals(read.known());
    }

    private boolean replace(String register, Entry present, Version expected, Version at, Supplier<GrowingBytes> next) {
        boolean matches = present.version().equals(expected);
        if (matches) {
            entries.put(register, new Entry(at, next.get()));
        }
        return matches;
    }

    Optional<Buffer> valueOf(String register) {
        return Optional.ofNullable(entries.get(register))
                .map(entry -> entry.value().toBuffer());
    }

    void put(String register, Version at, Buffer value) {
        entries.put(register, new Entry(at, GrowingBytes.of(value)));
    }

    /** Returns the last floor to which the tokens were raised; 0 if they never were. */
    public long floor() {
        return valueOf(Tokens.FLOOR).map(value -> value.getLong(0)).orElse(0L);
    }

    /** Returns the length of all values. */
    public long bytes() {
        return entries.values().stream()
                .mapToLong(entry -> entry.value().length())
                .sum();
    }

    /** Returns the length of the longest value. */
    public long largestBytes() {
        return entries.values().stream()
                .mapToLong(entry -> entry.value().length())
                .max()
                .orElse(0);
    }

    private static Optional<Buffer> encodeCount(OptionalLong result) {
        return result.isPresent() ? Optional.of(Buffer.buffer().appendLong(result.getAsLong())) : Optional.empty();
    }

    /** Returns the members for which counter results are kept. */
    public Collection<String> countingMembers() {
        return counters.members();
    }

    private static OperationResult resultOf(Version at, @Nullable Entry entry, boolean withValue) {
        return entry == null
                ? new OperationResult.Applied(at, Version.NONE, Optional.empty())
                : new OperationResult.Applied(
                        at,
                        entry.version(),
                        withValue ? Optional.of(entry.value().toBuffer()) : Optional.empty());
    }

    /** Returns an independent copy. */
    public Registers copy() {
        Registers copy = new Registers();
        copy.entries.putAll(entries);
        copy.counters = counters.copy();
        return copy;
    }

    /**
     * Returns a copy in which each value has a version that was never used before: one of this
     * generation with an index of 0 or less, which precedes its log.
     */
    public Registers withNewVersions(Generation generation) {
        Registers copy = copy();
        long[] index = {0};
        inOrder()
                .forEach((name, entry) ->
                        copy.entries.put(name, new Entry(new Version(generation.number(), index[0]--), entry.value())));
        return copy;
    }

    /** Returns a floor above all tokens that these registers can have issued. */
    public long floorAbove(Tokens tokens, long wallMillis) {
        Map<String, Buffer> values = new HashMap<>();
        entries.forEach((name, entry) -> values.put(name, entry.value().toBuffer()));
        return tokens.floorAbove(values, wallMillis);
    }

    /** Rewrites each register that could issue a fencing token at or below the floor. */
    public void raise(Version at, Tokens tokens, long floor, boolean incomplete) {
        Entry last = entries.get(Tokens.FLOOR);
        if (!incomplete && last != null && last.value().toBuffer().getLong(0) >= floor) {
            return; // Each member of an ended group requests this, and reading all values is slow.
        }
        entries.put(Tokens.FLOOR, new Entry(at, GrowingBytes.of(Buffer.buffer().appendLong(floor))));
        entries.replaceAll((name, entry) -> tokens.raise(name, entry.value().toBuffer(), floor, incomplete)
                .map(value -> new Entry(at, GrowingBytes.of(value)))
                .orElse(entry));
    }

    /** Splits the values into pieces of this size, without copying. The counters come last. */
    public List<Registers> pieces(int bytes) {
        List<Registers> pieces = new ArrayList<>();
        Registers piece = new Registers();
        int room = bytes;
        for (Map.Entry<String, Entry> entry : inOrder().entrySet()) {
            Buffer value = entry.getValue().value().toBuffer();
            int from = 0;
            do {
                if (room == 0) {
                    pieces.add(piece);
                    piece = new Registers();
                    room = bytes;
                }
                int length = Math.min(room, value.length() - from);
                piece.entries.put(
                        entry.getKey(),
                        new Entry(entry.getValue().version(), GrowingBytes.of(value.slice(from, from + length))));
                from += length;
                room -= length;
            } while (from < value.length());
        }
        for (Counters some : counters.pieces()) {
            piece.counters = some;
            pieces.add(piece);
            piece = new Registers();
        }
        return pieces;
    }

    /** Adds the next one of {@link #pieces}. */
    public void append(Registers piece) {
        piece.entries.forEach((name, more) -> entries.merge(
                name,
                more,
                (before, rest) -> new Entry(
                        rest.version(), before.value().plus(rest.value().toBuffer()))));
        counters.append(piece.counters);
    }

    /** Returns a checksum of all names, versions, values and counters. */
    public long digest() {
        CRC32C sum = new CRC32C();
        BinaryWriter rest = new BinaryWriter(1 << 10);
        inOrder().forEach((name, entry) -> {
            entry.value().addTo(sum);
            OperationCodec.write(rest.text(name).number(entry.value().length()), entry.version());
        });
        counters.write(rest);
        sum.update(rest.toArray());
        return sum.getValue();
    }

    private Map<String, Entry> inOrder() {
        return new TreeMap<>(entries);
    }

    public void write(BinaryWriter out) {
        out.list(inOrder().entrySet(), (to, entry) -> {
            OperationCodec.write(to.text(entry.getKey()), entry.getValue().version());
            to.bytes(entry.getValue().value().toBuffer());
        });
        counters.write(out);
    }

    public static Registers read(BinaryReader in) {
        Registers registers = new Registers();
        for (Map.Entry<String, Entry> entry : in.list(from ->
                Map.entry(from.text(), new Entry(OperationCodec.version(from), GrowingBytes.of(from.bytes()))))) {
            registers.entries.put(entry.getKey(), entry.getValue());
        }
        registers.counters = Counters.read(in);
        return registers;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Registers that && entries.equals(that.entries) && counters.equals(that.counters);
    }

    @Override
    public int hashCode() {
        return entries.hashCode() + counters.hashCode();
    }

    @Override
    public String toString() {
        return inOrder() + " " + counters;
    }
}
