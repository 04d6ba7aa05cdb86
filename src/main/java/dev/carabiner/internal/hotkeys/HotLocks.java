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

    public HotLocks(Ticker ticker) {
        this.recent = new RecentKeys(ticker);
    }

    /** Counts a command for its lock, if a client caused it. */
    public void count(LockCommand command) {
        if (command instanceof LockCommand.Acquire acquire) {
            recent.count(acquire.request().key().lock().value());
        } else if (command instanceof LockCommand.RenewalOrRelease ofLeases && isFromCaller(command)) {
            ofLeases.leases().forEach(lease -> recent.count(lease.lock().value()));
        } else if (command instanceof LockCommand.Break breaking) {
            recent.count(breaking.lock().value());
        } else if (command instanceof LockCommand.Get get) {
            recent.count(get.lock().value());
        } else if (command instanceof LockCommand.Check check) {
            recent.count(check.lock().value());
        }
    }

    /** The most frequent locks, at most {@code most} of them. */
    public List<HotKeys.Hot> top(int most) {
        return recent.top(most);
    }

    /** Members send confirmations, withdrawals and closes by themselves. */
    private static boolean isFromCaller(LockCommand command) {
        return !(command instanceof LockCommand.Confirm
                || command instanceof LockCommand.Withdraw
                || command instanceof LockCommand.Close);
    }
}
