package dev.carabiner.internal.lock.diagnosis;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.values.LockMode;
import java.util.AbstractList;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * The past leases of one lock, in a circular buffer. While the lock has one holder after another
 * with the same label, adding the newest lease and dropping the oldest leaves no object for the
 * garbage collector to copy.
 */
final class PastLeaseList extends AbstractList<PastLease> implements RandomAccess {
    /** Each slot has the token, the time of the grant, and the time of the end. */
    private static final int NUMBERS = 3;

    private long[] numbers = new long[NUMBERS];
    private Details[] details = new Details[1];
    private int first;
    private int size;

    /** The fields that successive leases often have in common. Such leases share one instance. */
    private record Details(String holder, LockMode mode, LockChange.Cause end, Optional<BreakNote> note) {
        boolean describe(PastLease lease) {
            return mode == lease.mode()
                    && end == lease.end()
                    && holder.equals(lease.holder())
                    && note.equals(lease.note());
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public PastLease get(int index) {
        int slot = slot(Objects.checkIndex(index, size));
        Details of = details[slot];
        int at = NUMBERS * slot;
        return new PastLease(
                of.holder(), numbers[at], of.mode(), numbers[at + 1], numbers[at + 2], of.end(), of.note());
    }

    @Override
    @CanIgnoreReturnValue
    public PastLease set(int index, PastLease lease) {
        PastLease before = get(index);
        write(index, lease);
        return before;
    }

    /** Takes constant time at either end. */
    @Override
    public void add(int index, PastLease lease) {
        Objects.checkIndex(index, size + 1);
        if (size == details.length) {
            resize(size + size / 2 + 1);
        }
        if (index == 0) {
            first = slot(details.length - 1);
        } else {
            for (int moved = size; moved > index; moved--) {
                copy(slot(moved - 1), numbers, details, slot(moved));
            }
        }
        size++;
        write(index, lease);
    }

    @SuppressWarnings("ReferenceEquality") // Asks whether two slots share one instance.
    PastLease removeOldest() {
        PastLease oldest = get(0);
        if (size == 1 || details[first] != details[slot(1)]) {
            details[first] = null; // Shared details stay, so that the next lease in this slot need not write them.
        }
        first = slot(1);
        size--;
        if (details.length > 2 * size + 1) {
            resize(size + size / 2 + 1);
        }
        return oldest;
    }

    private void write(int index, PastLease lease) {
        int slot = slot(index);
        numbers[NUMBERS * slot] = lease.token();
        numbers[NUMBERS * slot + 1] = lease.acquiredMillis();
        numbers[NUMBERS * slot + 2] = lease.endedMillis();
        if (details[slot] == null || !details[slot].describe(lease)) {
            Details neighbour = details[slot(index == 0 ? 1 : index - 1)];
            details[slot] = neighbour != null && neighbour.describe(lease)
                    ? neighbour
                    : new Details(lease.holder(), lease.mode(), lease.end(), lease.note());
        }
    }

    private void resize(int slots) {
        long[] newNumbers = new long[NUMBERS * slots];
        Details[] newDetails = new Details[slots];
        for (int index = 0; index < size; index++) {
            copy(slot(index), newNumbers, newDetails, index);
        }
        numbers = newNumbers;
        details = newDetails;
        first = 0;
    }

    private void copy(int slot, long[] toNumbers, Details[] toDetails, int toSlot) {
        System.arraycopy(numbers, NUMBERS * slot, toNumbers, NUMBERS * toSlot, NUMBERS);
        toDetails[toSlot] = details[slot];
    }

    private int slot(int index) {
        return (first + index) % details.length;
    }
}
