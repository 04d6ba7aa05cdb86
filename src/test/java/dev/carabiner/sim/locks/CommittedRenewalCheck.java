package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An owner confirms a renewal only if the lease stands, with that token, in what it has committed,
 * and only for the grant that the renewal names.
 */
public final class CommittedRenewalCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked == null || !(said.reply() instanceof LockReply.Renewed renewed)) {
                continue;
            }
            if (asked.command instanceof LockCommand.Renew renewal
                    && !renewal.token().orElse(renewed.token()).equals(renewed.token())) {
                return Optional.of(renewal + " got " + renewed + ", which is another grant");
            }
            LeaseKey key = asked.key().orElseThrow();
            if (verifiedBefore(said, history.stands(key, 0, said.atNanos())).stream()
                    .noneMatch(stand -> stand.isInUse(key, renewed.token().value()))) {
                return Optional.of(asked.command + " got " + renewed + " at " + LockHistory.seconds(said.atNanos())
                        + ", which " + said.owner() + " has not committed");
            }
        }
        return Optional.empty();
    }

    /** The last value that the owner wrote before its reply, and those of the same instant: a single voter commits in no time. */
    private static List<Stand> verifiedBefore(LockHistory.Said said, List<Stand> stands) {
        List<Stand> verified = new ArrayList<>();
        for (int i = stands.size() - 1; i >= 0; i--) {
            Stand stand = stands.get(i);
            if (stand.writer().equals(said.owner())) {
                verified.add(stand);
                if (stand.atNanos() < said.atNanos()) {
                    break;
                }
            }
        }
        return verified;
    }
}
