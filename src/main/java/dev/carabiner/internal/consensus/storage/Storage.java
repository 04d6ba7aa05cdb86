package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Generation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a member keeps beyond its process. This class keeps nothing, so nothing waits for it; a
 * durable member has a {@link JournalStorage}. Used on the coordination context.
 */
public sealed class Storage permits JournalStorage {
    /** For a member without a data directory. */
    public static final Storage NONE = new Storage();

    Storage() {}

    /** Returns the number above which this process numbers its calls and counts. */
    public long firstNumber() {
        return 0;
    }

    /**
     * Tells the tracker what an earlier process had reached.
     *
     * @param parks tells the generations of which a member without a seat keeps a copy
     * @param failed runs when the seat has to end for now, because the storage is not sound
     */
    public void restore(GenerationTracker generations, Predicate<Generation> parks, Runnable failed) {}

    /** Returns the seat that is kept, which may be one of an earlier generation. */
    public Optional<SeatState> seat() {
        return Optional.empty();
    }

    /** Whether a seat may run. After a failure, it may not until all is stored again. */
    public boolean isSound() {
        return true;
    }

    /** Takes a failure that is not one of the disk. Returns whether the seat is kept, to run again later. */
    public boolean survives(Throwable cause) {
        return false;
    }

    /** Keeps a new seat, in place of all that was kept before. */
    public void begin(SeatState seat, LeftGroups left) {}

    /** Keeps a change of a seat, unless a later one has begun. */
    public void append(SeatState of, Consumer<BinaryWriter> record) {}

    /** Begins to store all changes, because something will wait for them soon. */
    public void flush() {}

    /** Forgets the group with the next {@link #save} or {@link #begin}. */
    public void leave() {}

    /** Keeps what the tracker has reached without a seat. Returns whether that is stored by now. */
    public boolean save(GenerationTracker generations) {
        return true;
    }

    /** Runs a task when all is stored, except perhaps for so many of the last changes of the seat. */
    public void afterAllBut(long changes, Runnable task) {
        task.run();
    }

    /** Whether the journal has records of format 5: it then keeps names and copies, and a seat over a stop. */
    public boolean isUpgraded() {
        return false;
    }

    /** Keeps the names of voters that have no directory. Does nothing before the cluster writes format 5. */
    public void name(Map<String, String> voters, int format) {}

    /** Returns the names that were kept. */
    public Map<String, String> names() {
        return Map.of();
    }

    /** Returns the registers with which a parked generation began, if they are kept without a seat in it. */
    public Optional<Packet.Start> copy() {
        return Optional.empty();
    }

    /** Keeps the seat or the copy in a file of its own, because it is about to be forgotten. */
    public void setAside() {}

    /** Returns how long a sync has taken of late. */
    public Duration syncTime() {
        return Duration.ZERO;
    }
}
