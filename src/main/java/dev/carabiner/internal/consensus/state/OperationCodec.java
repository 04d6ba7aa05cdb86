package dev.carabiner.internal.consensus.state;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Writes and reads operations. */
public final class OperationCodec {
    private static final int NO_OP = 0;
    private static final int WRITE = 1;
    private static final int READ = 2;
    private static final int SEAL = 3;
    private static final int COUNT = 4;
    private static final int FORGET = 5;
    private static final int REQUESTED = 6;
    private static final int EXTEND = 7;
    private static final int READ_IF_CHANGED = 8;
    private static final int RAISE = 9;
    private static final int BATCH = 10;
    private static final int SPARSE_COUNT = 11;
    private static final int EXTENDED_SEAL = 12;

    private OperationCodec() {}

    public static void write(BinaryWriter out, Operation operation) {
        switch (operation) {
            case Operation.Write write -> {
                write(out.tag(WRITE).text(write.register()), write.expected());
                out.bytes(write.next());
            }
            case Operation.Extend extend -> {
                write(out.tag(EXTEND).text(extend.register()), extend.expected());
                out.bytes(extend.more());
            }
            case Operation.Read read -> write(out, read);
            case Operation.Batch batch -> out.tag(BATCH).flag(batch.onlyReads()).bytes(batch.parts());
            case Operation.Seal seal -> write(out, seal);
            case Operation.Count count -> {
                out.tag(count.sparse() ? SPARSE_COUNT : COUNT)
                        .text(count.counter())
                        .flag(count.expected().isPresent());
                out.number(count.expected().orElse(0)).number(count.value());
                out.text(count.member()).number(count.number()).number(count.lowestOpen());
            }
            case Operation.Forget forget -> out.tag(FORGET).text(forget.member());
            case Operation.Raise raise -> out.tag(RAISE).number(raise.floor());
            case Operation.Requested requested -> {
                out.tag(REQUESTED).tag(requested.voter()).number(requested.call());
                write(out, requested.operation());
            }
            case Operation.NoOp _ -> out.tag(NO_OP);
        }
    }

    private static void write(BinaryWriter out, Operation.Seal seal) {
        boolean extended = seal.absent().isPresent() || seal.timeline().isPresent();
        out.tag(extended ? EXTENDED_SEAL : SEAL)
                .list(seal.voters(), BinaryWriter::text)
                .text(seal.preferredLeader());
        if (extended) {
            out.optional(seal.absent(), (to, voters) -> to.list(voters, BinaryWriter::text));
            out.optional(seal.timeline(), Timeline::write);
        }
    }

    private static void write(BinaryWriter out, Operation.Read read) {
        if (!read.known().equals(Version.NONE)) {
            write(out.tag(READ_IF_CHANGED).text(read.register()), read.known());
        } else {
            out.tag(READ).text(read.register());
        }
    }

    public static Operation read(BinaryReader in) {
        int kind = in.tag();
        return kind == REQUESTED ? new Operation.Requested(in.tag(), in.number(), read(in, in.tag())) : read(in, kind);
    }

    private static Operation read(BinaryReader in, int kind) {
        return switch (kind) {
            case NO_OP -> new Operation.NoOp();
            case WRITE, READ, EXTEND, READ_IF_CHANGED -> part(in, kind);
            case BATCH -> new Operation.Batch(in.flag(), in.bytes());
            case SEAL -> new Operation.Seal(in.list(BinaryReader::text), in.text());
            case EXTENDED_SEAL ->
                new Operation.Seal(
                        in.list(BinaryReader::text),
                        in.text(),
                        in.optional(from -> from.list(BinaryReader::text)),
                        in.optional(Timeline::read));
            case COUNT, SPARSE_COUNT -> count(in, kind == SPARSE_COUNT);
            case RAISE -> new Operation.Raise(in.number());
            case FORGET -> new Operation.Forget(in.text());
            default -> throw new IllegalArgumentException("operation of kind " + kind + " (expected: 0 to 12)");
        };
    }

    static List<Operation> parts(Buffer encoded) {
        List<Operation> parts = new ArrayList<>();
        for (BinaryReader in = new BinaryReader(encoded); !in.isAtEnd(); ) {
            int kind = in.tag();
            // A slice suffices for Extend, whose bytes the register copies. It retains those of a
            // Write.
            parts.add(kind == EXTEND ? new Operation.Extend(in.text(), version(in), in.slice()) : part(in, kind));
        }
        return parts;
    }

    private static Operation part(BinaryReader in, int kind) {
        return switch (kind) {
            case WRITE -> new Operation.Write(in.text(), version(in), in.bytes());
            case READ -> new Operation.Read(in.text());
            case EXTEND -> new Operation.Extend(in.text(), version(in), in.bytes());
            case READ_IF_CHANGED -> new Operation.Read(in.text(), version(in));
            default -> throw new IllegalArgumentException("part of kind " + kind + " (expected: 1, 2, 7 or 8)");
        };
    }

    private static Operation count(BinaryReader in, boolean sparse) {
        String counter = in.text();
        boolean compares = in.flag();
        long expected = in.number();
        return new Operation.Count(
                counter,
                compares ? OptionalLong.of(expected) : OptionalLong.empty(),
                in.number(),
                in.text(),
                in.number(),
                in.number(),
                sparse);
    }

    public static void write(BinaryWriter out, Version version) {
        out.number(version.generation()).number(version.index());
    }

    public static Version version(BinaryReader in) {
        return new Version(in.number(), in.number());
    }

    /** Returns the approximate memory size of an operation, in bytes. */
    public static int bytes(Operation operation) {
        Operation unwrapped = operation.unwrapped();
        if (unwrapped instanceof Operation.Batch batch) {
            return 64 + batch.parts().length();
        }
        int value = unwrapped instanceof Operation.Write write
                ? write.next().length()
                : unwrapped instanceof Operation.Extend extend ? extend.more().length() : 0;
        return 64 + value;
    }
}
