package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LeaseKey;
import dev.carabiner.internal.lock.rules.LockCommand;
import java.util.Optional;

/**
 * Finds the lease that a command is about; empty if the command is not about one particular lease.
 */
final class CommandKey implements LockCommand.Cases<Optional<LeaseKey>> {
    private static final CommandKey CASES = new CommandKey();

    private CommandKey() {}

    static Optional<LeaseKey> of(LockCommand command) {
        return command.match(CASES);
    }

    @Override
    public Optional<LeaseKey> acquire(LockCommand.Acquire command) {
        return Optional.of(command.request().key());
    }

    @Override
    public Optional<LeaseKey> renew(LockCommand.Renew command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> confirm(LockCommand.Confirm command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> release(LockCommand.Release command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> keep(LockCommand.Keep command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> downgrade(LockCommand.Downgrade command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> close(LockCommand.Close command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> cancel(LockCommand.Cancel command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> withdraw(LockCommand.Withdraw command) {
        return Optional.of(command.key());
    }

    @Override
    public Optional<LeaseKey> breakLeases(LockCommand.Break command) {
        return Optional.empty();
    }

    @Override
    public Optional<LeaseKey> get(LockCommand.Get command) {
        return Optional.empty();
    }

    @Override
    public Optional<LeaseKey> check(LockCommand.Check command) {
        return Optional.empty();
    }

    @Override
    public Optional<LeaseKey> names(LockCommand.Names command) {
        return Optional.empty();
    }

    @Override
    public Optional<LeaseKey> reclaim(LockCommand.Reclaim command) {
        return Optional.empty();
    }

    @Override
    public Optional<LeaseKey> forget(LockCommand.Forget command) {
        return Optional.empty();
    }
}
