package dev.carabiner.internal.hotkeys;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.ports.Ticker;
import java.util.List;

/**
 * Counts which locks this member, as their owner, receives the most commands for. Owned by the
 * coordination context.
 */
public final class HotLocks {
    private final RecentKeys recent;
    private final OnCommand onCommand = new OnCommand();

    public HotLocks(Ticker ticker) {
        this.recent = new RecentKeys(ticker);
    }

    /** Counts a command for its lock, if a client caused it. */
    public void heard(LockCommand command) {
        command.match(onCommand);
    }

    /** The most frequent locks, at most {@code most} of them. */
    public List<HotKeys.Hot> top(int most) {
        return recent.top(most);
    }

    /**
     * Answers whether the command was counted. Requests for lock names, and commands that members
     * send on their own account, are not.
     */
    private final class OnCommand implements LockCommand.Cases<Boolean> {
        @Override
        public Boolean acquire(LockCommand.Acquire command) {
            return count(command.request().key().lock().value());
        }

        @Override
        public Boolean renew(LockCommand.Renew command) {
            return count(command.key().lock().value());
        }

        @Override
        public Boolean renewAll(LockCommand.RenewAll command) {
            command.grants().forEach(grant -> recent.count(grant.key().lock().value()));
            return true;
        }

        @Override
        public Boolean confirm(LockCommand.Confirm command) {
            return false;
        }

        @Override
        public Boolean release(LockCommand.Release command) {
            return count(command.key().lock().value());
        }

        @Override
        public Boolean releaseAfter(LockCommand.ReleaseAfter command) {
            return count(command.key().lock().value());
        }

        @Override
        public Boolean downgrade(LockCommand.Downgrade command) {
            return count(command.key().lock().value());
        }

        @Override
        public Boolean close(LockCommand.Close command) {
            return false;
        }

        @Override
        public Boolean cancel(LockCommand.Cancel command) {
            return count(command.key().lock().value());
        }

        @Override
        public Boolean withdraw(LockCommand.Withdraw command) {
            return false;
        }

        @Override
        public Boolean breakLeases(LockCommand.Break command) {
            return count(command.lock().value());
        }

        @Override
        public Boolean get(LockCommand.Get command) {
            return count(command.lock().value());
        }

        @Override
        public Boolean check(LockCommand.Check command) {
            return count(command.lock().value());
        }

        @Override
        public Boolean names(LockCommand.Names command) {
            return false;
        }

        @Override
        public Boolean reclaim(LockCommand.Reclaim command) {
            return false;
        }

        @Override
        public Boolean forget(LockCommand.Forget command) {
            return false;
        }

        private boolean count(String lock) {
            recent.count(lock);
            return true;
        }
    }
}
