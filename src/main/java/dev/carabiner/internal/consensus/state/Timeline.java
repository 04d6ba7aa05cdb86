package dev.carabiner.internal.consensus.state;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;

/**
 * The history of a group from the end of an outage on. If most journals were old copies then,
 * another history has gone on from the same parent, and some member may still have that one.
 *
 * @param parent the last log entry that this timeline inherits
 * @param first the number of its first generation: see {@link Generation#numberAt}
 */
public record Timeline(Version parent, long first) {
    /** Whether this timeline has skipped a number, so that such a generation is not its past. */
    public boolean skips(long generation) {
        return parent.generation() < generation && generation < first;
    }

    static void write(BinaryWriter out, Timeline timeline) {
        OperationCodec.write(out, timeline.parent);
        out.number(timeline.first);
    }

    static Timeline read(BinaryReader in) {
        return new Timeline(OperationCodec.version(in), in.number());
    }
}
