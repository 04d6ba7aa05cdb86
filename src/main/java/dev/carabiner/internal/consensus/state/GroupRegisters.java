package dev.carabiner.internal.consensus.state;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The registers in which a group remembers its own past. Only seals write them. */
public final class GroupRegisters {
    private static final String ABSENT = "absent";
    private static final String TIMELINES = "timelines";

    /** A fork that is older than so many outages is not recognized. Each takes about 20 bytes. */
    static final int TIMELINES_LIMIT = 1_000;

    private GroupRegisters() {}

    /** Returns the durable voters that lost their seats only because the group shrank. */
    public static List<String> absentVoters(Registers registers) {
        return read(registers, ABSENT, BinaryReader::text);
    }

    /** Returns the latest timelines that lead to these registers, the oldest first. */
    public static List<Timeline> timelines(Registers registers) {
        return read(registers, TIMELINES, Timeline::read);
    }

    static void apply(Registers registers, Version at, Operation.Seal seal) {
        seal.absent().ifPresent(voters -> registers.put(ABSENT, at, encode(voters, BinaryWriter::text)));
        seal.timeline().ifPresent(timeline -> {
            List<Timeline> all = new ArrayList<>(timelines(registers));
            all.add(timeline);
            List<Timeline> latest = all.subList(Math.max(0, all.size() - TIMELINES_LIMIT), all.size());
            registers.put(TIMELINES, at, encode(latest, Timeline::write));
        });
    }

    private static <T> List<T> read(Registers registers, String name, Function<BinaryReader, T> element) {
        return registers
                .valueOf(name)
                .map(value -> new BinaryReader(value).list(element))
                .orElse(List.of());
    }

    private static <T> Buffer encode(List<T> values, BiConsumer<BinaryWriter, T> element) {
        return new BinaryWriter(1 << 8).list(values, element).toBuffer();
    }
}
