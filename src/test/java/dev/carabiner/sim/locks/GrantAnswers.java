package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All answers that told a coordinator of a grant, by grant. From them follows which commands may
 * still end that grant: once an owner has told a caller of a lease, no other caller ends it.
 */
final class GrantAnswers {
    private record Grant(LeaseKey key, long token) {}

    /** An answer that says that a lease is held. */
    record Told(Asked asked, LeaseKey key, long token, long ttlMillis, LockHistory.Said said) {
        private AttemptId by() {
            return said.to();
        }
    }

    private final List<Told> all = new ArrayList<>();
    private final Map<Grant, List<Told>> byGrant = new HashMap<>();

    /** How far the clock of an owner may run ahead, as a fraction. */
    private final double drift;

    private GrantAnswers(double drift) {
        this.drift = drift;
    }

    static GrantAnswers of(LockHistory history) {
        GrantAnswers answers = new GrantAnswers(history.drift());
        for (LockHistory.Said said : history.said()) {
            Asked asked = history.asked().get(said.to());
            if (asked != null) {
                asked.key().ifPresent(key -> answers.add(asked, key, said));
            }
        }
        return answers;
    }

    private void add(Asked asked, LeaseKey key, LockHistory.Said said) {
        if (said.reply() instanceof LockReply.Granted granted) {
            add(new Told(asked, key, granted.token().value(), granted.ttlMillis(), said));
        } else if (said.reply() instanceof LockReply.Renewed renewed) {
            add(new Told(asked, key, renewed.token().value(), renewed.ttlMillis(), said));
        }
    }

    private void add(Told told) {
        all.add(told);
        byGrant.computeIfAbsent(new Grant(told.key(), told.token()), first -> new ArrayList<>())
                .add(told);
    }

    /** All of them, in the order in which owners sent them. */
    List<Told> all() {
        return all;
    }

    /** Only the answers about this grant that were sent before that time. */
    GrantAnswers before(long nanos, HeldLease lease) {
        GrantAnswers earlier = new GrantAnswers(drift);
        of(lease).stream().filter(told -> told.said().atNanos() < nanos).forEach(earlier::add);
        return earlier;
    }

    List<Told> of(HeldLease lease) {
        return byGrant.getOrDefault(new Grant(lease.key(), lease.token().value()), List.of());
    }

    /**
     * Whether this command may end that grant at that time.
     *
     * @param arrived all commands for the lease that any owner had by then
     */
    boolean mayEnd(HeldLease lease, LockCommand command, List<LockCommand> arrived, long endNanos) {
        if (command instanceof LockCommand.Release release) {
            return means(release.token(), lease);
        }
        if (command instanceof LockCommand.Cancel cancel) {
            return means(cancel.token(), lease);
        }
        if (command instanceof LockCommand.Close close) {
            return close.token().equals(lease.token()) && mayClose(delivered(lease, arrived), close, endNanos);
        }
        return command instanceof LockCommand.Withdraw
                && of(lease).stream()
                        .allMatch(told -> arrived.stream()
                                .anyMatch(other ->
                                        other instanceof LockCommand.Withdraw undone && !isForAnother(told, undone)));
    }

    /** The answers that a client may have got: no coordinator delivers what it has withdrawn. */
    private List<Told> delivered(HeldLease lease, List<LockCommand> arrived) {
        return of(lease).stream()
                .filter(told -> arrived.stream()
                        .noneMatch(
                                other -> other instanceof LockCommand.Withdraw undone && !isForAnother(told, undone)))
                .toList();
    }

    /** Whether a command that names this token, or none, refers to that grant. */
    static boolean means(Optional<?> named, HeldLease lease) {
        return named.isEmpty() || named.get().equals(lease.token());
    }

    /**
     * A closed socket ends the lease only if no later attempt of its coordinator has spoken for the
     * lease, and no client can count on the lease through another coordinator.
     */
    private boolean mayClose(List<Told> answers, LockCommand.Close close, long endNanos) {
        String coordinator = close.origin().coordinator();
        return answers.stream()
                .noneMatch(told -> told.by().coordinator().equals(coordinator)
                        ? told.by().number() > close.lastAttempt()
                        : told.asked().sentNanos + (long) (told.ttlMillis() * 1_000_000 * (1 - drift)) > endNanos);
    }

    /**
     * Whether the answer went to a holder, to another coordinator, or to a later invocation than
     * the withdrawn one.
     */
    private static boolean isForAnother(Told told, LockCommand.Withdraw withdraw) {
        LockCommand command = told.asked().command;
        long invocation = Long.MAX_VALUE;
        if (command instanceof LockCommand.Acquire acquire) {
            invocation = acquire.invocation();
        } else if (command instanceof LockCommand.Confirm confirm) {
            invocation = confirm.invocation();
        }
        return !told.by().coordinator().equals(withdraw.origin().coordinator()) || invocation > withdraw.invocation();
    }
}
