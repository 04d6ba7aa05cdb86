package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Once an owner has acknowledged the withdrawal of an invocation, that invocation is granted
 * nothing, however late its acquire arrives, as long as the shard keeps its owner or is handed over
 * in order.
 */
public final class WithdrawalCheck implements LockCheck {
    private record Acknowledged(LockCommand.Withdraw command, LockHistory.Said said, long sentNanos) {
        boolean covers(InvocationId grantedTo) {
            return command.origin().coordinator().equals(grantedTo.coordinator())
                    && grantedTo.number() <= command.invocation();
        }
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        Map<LeaseKey, List<Acknowledged>> withdrawn = withdrawn(history);
        // The owner's clock may be fast.
        long remembered = (long) (LockLimits.TOMBSTONE_LIFETIME.toNanos() * (1 - history.drift()));
        for (List<Stand> stands : history.stands()) {
            long disorderNanos = 0;
            for (int i = 1; i < stands.size(); i++) {
                Stand stand = stands.get(i);
                Stand before = stands.get(i - 1);
                if (stand.epoch() != before.epoch() && !history.remembersAll(before, stand)) {
                    disorderNanos = stand.atNanos();
                }
                long since = disorderNanos;
                for (HeldLease lease : stand.grantedSince(before)) {
                    Optional<Acknowledged> undone = withdrawn.getOrDefault(lease.key(), List.of()).stream()
                            .filter(end -> lease.undoableBy().stream().anyMatch(end::covers)
                                    && end.said().atNanos() < stand.formedNanos()
                                    && end.sentNanos() > since
                                    && end.sentNanos() + remembered > stand.atNanos())
                            .findFirst();
                    if (undone.isPresent()) {
                        return Optional.of(lease.key() + " is granted to " + lease.undoableBy() + " in " + stand
                                + ", though withdrawn by "
                                + undone.get().command() + ", as "
                                + undone.get().said().owner() + " acknowledged at "
                                + LockHistory.seconds(undone.get().said().atNanos()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Map<LeaseKey, List<Acknowledged>> withdrawn(LockHistory history) {
        Map<LeaseKey, List<Acknowledged>> withdrawn = new HashMap<>();
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked != null
                    && asked.command instanceof LockCommand.Withdraw command
                    && said.reply() instanceof LockReply.Cancelled) {
                withdrawn
                        .computeIfAbsent(command.key(), first -> new ArrayList<>())
                        .add(new Acknowledged(command, said, asked.sentNanos));
            }
        }
        return withdrawn;
    }
}
