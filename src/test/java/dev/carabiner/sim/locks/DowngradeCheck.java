package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.values.LockMode;
import java.util.List;
import java.util.Optional;

/**
 * In the register a writer stands alone. A lease changes only from exclusive to shared, with its
 * token, and because its holder asked for that. The readers at the head of the queue join it at
 * once; {@link OrderCheck} shows that they do so in their order.
 */
public final class DowngradeCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        for (List<Stand> stands : history.stands()) {
            for (int i = 1; i < stands.size(); i++) {
                Stand stand = stands.get(i);
                for (HeldLease lease : stand.all()) {
                    if (lease.request().mode() == LockMode.EXCLUSIVE
                            && stand.held(lease.key().lock()).size() > 1) {
                        return Optional.of(lease.key() + " is a writer beside other leases in " + stand);
                    }
                    Optional<HeldLease> other = stands.get(i - 1)
                            .same(lease)
                            .filter(before -> !before.request().equals(lease.request()));
                    if (other.isPresent() && !isDowngrade(history, other.get(), lease, stand)) {
                        return Optional.of(other.get() + " has become " + lease + " in " + stand);
                    }
                }
            }
        }
        return history.said().stream()
                .filter(said -> said.reply() instanceof LockReply.Document document
                        && leavesAReaderOut(document.view())
                        && mayGrant(history, said))
                .map(said -> "a reader waits for readers only: " + said)
                .findFirst();
    }

    private static boolean isDowngrade(LockHistory history, HeldLease before, HeldLease after, Stand stand) {
        return before.request().mode() == LockMode.EXCLUSIVE
                && !before.isInMinimumHold()
                && after.request().equals(Hold.shared(before.request()))
                && history.wasAsked(
                        stand,
                        command -> command instanceof LockCommand.Downgrade downgrade
                                && downgrade.key().equals(before.key())
                                && GrantAnswers.means(downgrade.token(), before));
    }

    private static boolean leavesAReaderOut(LockView view) {
        return !view.waiters().isEmpty()
                && view.waiters().get(0).request().mode() == LockMode.SHARED
                && view.holders().stream()
                        .allMatch(holder -> holder.lease().request().mode() == LockMode.SHARED);
    }

    /** Whether that owner had granted something since its claim, so that no reclaim period or grace held it back. */
    private static boolean mayGrant(LockHistory history, LockHistory.Said said) {
        Asked asked = history.asked().get(said.to());
        if (asked == null) {
            return false;
        }
        List<Stand> stands = history.stands().get(asked.shard);
        boolean granting = false;
        for (int i = 1; i < stands.size() && stands.get(i).atNanos() <= said.atNanos(); i++) {
            Stand stand = stands.get(i);
            Stand before = stands.get(i - 1);
            if (stand.writer().equals(said.owner())) {
                granting = stand.epoch() == before.epoch()
                        && (granting
                                || (stand.atNanos() < asked.sentNanos
                                        && !stand.grantedSince(before).isEmpty()));
            }
        }
        return granting;
    }
}
