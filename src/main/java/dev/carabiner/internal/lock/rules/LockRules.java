package dev.carabiner.internal.lock.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Applies batches of commands to a shard by the rules of locks. A step is deterministic but not
 * pure: it changes {@link SoftState} in place. It uses no clock, thread or network.
 *
 * <p>The caller takes one step at a time for each shard. After a step, it either learns that the
 * register holds {@link LockStep#next} and calls {@link #onVerified} before the next step, or it
 * throws the soft state away.
 */
public final class LockRules {
    private final LockLimits limits;

    public LockRules(LockLimits limits) {
        this.limits = limits;
    }

    /**
     * Takes one step: first breaks, then expiries and checkpoints, then reclaims, then the other
     * commands in their order, and reads last.
     */
    public LockStep step(ShardState state, SoftState soft, List<LockCommand> commands, ClockReading now) {
        Batch batch = new Batch(state, soft, limits, now);
        Grants grants = new Grants(batch);
        Renewals renewals = new Renewals(batch);
        Acquires acquires = new Acquires(batch, grants, renewals);
        Terminations terminations = new Terminations(batch, grants);
        Dispatcher cases = new Dispatcher(batch, acquires, grants, renewals, terminations);
        // A reclaim can bring a wait that is older than all in the queue. So the queues grant
        // nothing, and the reclaim period does not end, until all reclaims of this batch are
        // applied.
        grants.suspend();
        // Breaks come first, since they apply only to grants that the register held before this
        // batch. The ordering rule does not cover them: a break comes from an operator.
        for (LockCommand command : commands) {
            if (isBreak(command)) {
                apply(command, cases, batch);
            }
        }
        soft.tombstones.dropOld(now.nanos());
        terminations.expireDue();
        for (LockCommand command : commands) {
            if (isReclaim(command)) {
                apply(command, cases, batch);
            }
        }
        grants.resume();
        endReclaimPeriod(batch, acquires);
        grants.grantDeferred();
        List<LockCommand> reads = new ArrayList<>();
        for (LockCommand command : commands) {
            if (isRead(command)) {
                reads.add(command);
            } else if (!isBreak(command) && !isReclaim(command)) {
                apply(command, cases, batch);
                // Do this at once: a later command in the batch must not take the room from a
                // deferred grant.
                grants.grantDeferred();
            }
        }
        terminations.dropUnreclaimed();
        endReclaimPeriod(batch, acquires);
        grants.grantDeferred();
        soft.unfinishedNanos = grants.isAtGrantLimit() ? OptionalLong.of(now.nanos()) : OptionalLong.empty();
        // Reads come last: only now is the state what the register will hold. It never holds a
        // state between two commands.
        reads.forEach(read -> apply(read, cases, batch));
        return batch.toStep();
    }

    private static boolean isBreak(LockCommand command) {
        return command instanceof LockCommand.Break;
    }

    private static boolean isReclaim(LockCommand command) {
        return command instanceof LockCommand.Reclaim;
    }

    private static boolean isRead(LockCommand command) {
        return command instanceof LockCommand.Get
                || command instanceof LockCommand.Check
                || command instanceof LockCommand.Names;
    }

    private static void apply(LockCommand command, Dispatcher cases, Batch batch) {
        command.match(cases).ifPresent(reply -> batch.reply(command.origin(), reply));
    }

    private static void endReclaimPeriod(Batch batch, Acquires acquires) {
        boolean grace = batch.soft.isInGrace();
        if (batch.soft.resumeGrantsIfDue(batch.now.nanos())) {
            acquires.afterReclaimPeriod();
        }
        if (grace && !batch.soft.isInGrace()) {
            batch.recordEndOfGrace();
        }
    }

    /**
     * Starts the term of each lease that the step granted or renewed. The term counts from the
     * verification, not from the step: the holder learns of its grant only now, and a slow commit
     * must not use up its {@code ttl}.
     */
    public void onVerified(SoftState soft, LockStep step, long nowNanos) {
        for (LockStep.Armed armed : step.armed()) {
            LeaseTimer timer = soft.timers.get(armed.key());
            // The same batch may have ended that lease and granted another one under its id.
            if (timer != null && timer.token.equals(armed.token())) {
                soft.arm(timer, armed.termMillis(), nowNanos);
            }
        }
    }

    /**
     * One handler per command. The reply is empty for an acquire that must wait for the end of the
     * reclaim period, and for commands that have none.
     */
    private record Dispatcher(
            Batch batch, Acquires acquires, Grants grants, Renewals renewals, Terminations terminations)
            implements LockCommand.Cases<Optional<LockReply>> {
        @Override
        public Optional<LockReply> acquire(LockCommand.Acquire command) {
            return acquires.acquire(command);
        }

        @Override
        public Optional<LockReply> renew(LockCommand.Renew command) {
            return Optional.of(renewals.renew(command));
        }

        @Override
        public Optional<LockReply> renewAll(LockCommand.RenewAll command) {
            return Optional.of(new LockReply.Each(
                    command.each().stream().map(renewals::renew).toList()));
        }

        @Override
        public Optional<LockReply> confirm(LockCommand.Confirm command) {
            return Optional.of(renewals.confirm(command));
        }

        @Override
        public Optional<LockReply> release(LockCommand.Release command) {
            return Optional.of(terminations.release(command));
        }

        @Override
        public Optional<LockReply> releaseAfter(LockCommand.ReleaseAfter command) {
            return Optional.of(terminations.releaseAfter(command));
        }

        @Override
        public Optional<LockReply> downgrade(LockCommand.Downgrade command) {
            return Optional.of(renewals.ifHeld(command.key(), command.token(), command.principal(), grants::downgrade));
        }

        @Override
        public Optional<LockReply> close(LockCommand.Close command) {
            return Optional.of(terminations.close(command));
        }

        @Override
        public Optional<LockReply> cancel(LockCommand.Cancel command) {
            return Optional.of(terminations.cancel(command));
        }

        @Override
        public Optional<LockReply> withdraw(LockCommand.Withdraw command) {
            return Optional.of(terminations.withdraw(command));
        }

        @Override
        public Optional<LockReply> breakLeases(LockCommand.Break command) {
            return Optional.of(terminations.breakLeases(command));
        }

        @Override
        public Optional<LockReply> get(LockCommand.Get command) {
            return Optional.of(new LockReply.Document(batch.finalView(command.lock())));
        }

        @Override
        public Optional<LockReply> check(LockCommand.Check command) {
            LockView view = batch.view(command.lock(), 0);
            boolean current = Holders.find(batch.held(command.lock()), command.token())
                    .filter(lease -> !lease.isInMinimumHold())
                    .isPresent();
            if (current && batch.soft.isInGrace()) {
                return Optional.of(Refusals.inGrace(batch));
            }
            return Optional.of(new LockReply.Checked(current, view.newestToken()));
        }

        @Override
        public Optional<LockReply> names(LockCommand.Names command) {
            return Optional.of(batch.names(command));
        }

        @Override
        public Optional<LockReply> reclaim(LockCommand.Reclaim command) {
            acquires.reclaim(command);
            return Optional.empty();
        }

        @Override
        public Optional<LockReply> forget(LockCommand.Forget command) {
            terminations.forgetCoordinator(command.origin().coordinator());
            return Optional.empty();
        }
    }
}
