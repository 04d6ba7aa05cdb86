package dev.carabiner.internal.lock.rules;

/**
 * A place in a queue: the epoch in which a wait was first queued, and a count within that epoch. A
 * wait keeps its ticket, and so its place, when it moves to another owner.
 */
public record Ticket(long epoch, long sequence) implements Comparable<Ticket> {
    /** Marks an unconfirmed grant in a handover. No wait in a queue has it. */
    static final Ticket GRANTED = new Ticket(0, 0);

    @Override
    public int compareTo(Ticket other) {
        int byEpoch = Long.compare(epoch, other.epoch);
        return byEpoch != 0 ? byEpoch : Long.compare(sequence, other.sequence);
    }
}
