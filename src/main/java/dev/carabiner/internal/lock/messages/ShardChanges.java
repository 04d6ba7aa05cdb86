package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.Holders;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The form of the leases that one commit has changed. A commit lists only those leases. Journals
 * may also hold commits of formats 3 and 4, which list all leases of each lock that they touched.
 */
final class ShardChanges {
    private static final int BY_LEASE_FORMAT = 5;

    private ShardChanges() {}

    static void write(BinaryWriter out, ShardState next, Set<GrantId> changed) {
        out.list(changed, (to, grant) -> {
            Optional<HeldLease> lease =
                    Holders.find(held(next.leases(), grant.key().lock()), grant.token());
            if (lease.isPresent()) {
                writeLease(to.flag(true), lease.get());
            } else {
                BinaryLocks.writeToken(to.flag(false).text(grant.key().lock().value()), grant.token());
            }
        });
    }

    /** Reads the changes of one commit, and applies them. */
    static void apply(BinaryReader in, Map<LockName, List<HeldLease>> leases) {
        in.skipList(change -> {
            if (change.format() < BY_LEASE_FORMAT) {
                put(leases, new LockName(change.text()), Holders.of(change.list(ShardChanges::readLease)));
            } else if (change.flag()) {
                HeldLease lease = readLease(change);
                LockName lock = lease.key().lock();
                put(leases, lock, Holders.with(held(leases, lock), lease));
            } else {
                LockName lock = new LockName(change.text());
                put(leases, lock, Holders.without(held(leases, lock), BinaryLocks.readToken(change)));
            }
        });
    }

    /** Skips the changes of one commit. */
    static void skip(BinaryReader in) {
        in.skipList(change -> {
            if (change.format() < BY_LEASE_FORMAT) {
                change.skipText();
                change.skipList(ShardChanges::skipLease);
            } else if (change.flag()) {
                skipLease(change);
            } else {
                change.skipText();
                BinaryLocks.skipNumbers(change, 1);
            }
        });
    }

    private static List<HeldLease> held(Map<LockName, List<HeldLease>> leases, LockName lock) {
        return leases.getOrDefault(lock, List.of());
    }

    private static void put(Map<LockName, List<HeldLease>> leases, LockName lock, List<HeldLease> held) {
        if (held.isEmpty()) {
            leases.remove(lock);
        } else {
            leases.put(lock, held);
        }
    }

    private static void writeLease(BinaryWriter out, HeldLease lease) {
        BinaryLocks.writeLease(out, lease);
        out.list(lease.undoableBy(), BinaryLocks::writeInvocation);
    }

    private static HeldLease readLease(BinaryReader in) {
        return BinaryLocks.readLease(in, rest -> rest.list(BinaryLocks::readInvocation));
    }

    private static void skipLease(BinaryReader in) {
        BinaryLocks.skipLease(in);
        var _ = in.list(BinaryLocks::readInvocation);
    }
}
