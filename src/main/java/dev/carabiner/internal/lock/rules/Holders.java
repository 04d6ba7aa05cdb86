package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The leases of one lock, in the order of their tokens. Immutable. A few leases are a plain list.
 * Many are a persistent tree, so that a change does not copy them all.
 */
public final class Holders extends AbstractList<HeldLease> {
    /** Up to this many leases, copying is cheaper than a tree. */
    private static final int COPY_LIMIT = 8;

    private final PVector<HeldLease> leases;
    private final Permits permits;

    private Holders(PVector<HeldLease> leases, Permits permits) {
        this.leases = leases;
        this.permits = permits;
    }

    /** Returns these leases in the form that suits their number. */
    public static List<HeldLease> of(List<HeldLease> held) {
        if (held.size() <= COPY_LIMIT) {
            return List.copyOf(held);
        }
        return held instanceof Holders ? held : new Holders(TreePVector.from(held), permits(held));
    }

    /** Returns the leases with {@code lease} added, or replacing the one with the same token. */
    public static List<HeldLease> with(List<HeldLease> held, HeldLease lease) {
        int at = search(held, lease.token());
        if (held instanceof Holders many) {
            Permits permits = many.permits.plus(lease, 1);
            return at < 0
                    ? new Holders(many.leases.plus(-at - 1, lease), permits)
                    : new Holders(many.leases.with(at, lease), permits.plus(held.get(at), -1));
        }
        List<HeldLease> next = new ArrayList<>(held);
        if (at < 0) {
            next.add(-at - 1, lease);
        } else {
            next.set(at, lease);
        }
        return of(next);
    }

    /** Returns the leases without the one that has this token. */
    public static List<HeldLease> without(List<HeldLease> held, FencingToken token) {
        int at = search(held, token);
        if (at < 0) {
            return held;
        }
        if (held instanceof Holders many) {
            return of(new Holders(many.leases.minus(at), many.permits.plus(held.get(at), -1)));
        }
        List<HeldLease> next = new ArrayList<>(held);
        next.remove(at);
        return of(next);
    }

    public static Optional<HeldLease> find(List<HeldLease> held, FencingToken token) {
        int at = search(held, token);
        return at < 0 ? Optional.empty() : Optional.of(held.get(at));
    }

    /** Whether a request can be granted beside these leases. */
    public static boolean haveRoomFor(List<HeldLease> held, LeaseRequest request) {
        return switch (request.mode()) {
            case EXCLUSIVE -> held.isEmpty();
            case SHARED -> held.isEmpty() || held.get(0).request().mode() == LockMode.SHARED;
            case PERMIT -> permits(held).hasRoomFor(request);
        };
    }

    static Permits permits(List<HeldLease> held) {
        if (held instanceof Holders many) {
            return many.permits;
        }
        Permits sum = Permits.NONE;
        for (HeldLease lease : held) {
            sum = sum.plus(lease, 1);
        }
        return sum;
    }

    /** Returns the index of a token, as {@link java.util.Collections#binarySearch} does. */
    static int search(List<HeldLease> held, FencingToken token) {
        int low = 0;
        int high = held.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = held.get(middle).token().compareTo(token);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    @Override
    public HeldLease get(int index) {
        return leases.get(index);
    }

    @Override
    public int size() {
        return leases.size();
    }

    @Override
    public Iterator<HeldLease> iterator() {
        return leases.iterator();
    }
}
