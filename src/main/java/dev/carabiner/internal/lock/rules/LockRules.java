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
        Dispatcher dispatcher = new Dispatcher(batch, acquires, grants, renewals, terminations);
        // A reclaim can bring a wait that is older than all in the queue. So the queues grant
        // nothing, and the reclaim period does not end, until all reclaims of this batch are
        // applied.
        grants.suspend();
        // Breaks come first, since they apply only to grants that the register held before this
        // batch. The ordering rule does not cover them: a break comes from an operator.
        for (LockCommand command : commands) {
            if (isBreak(command)) {
                dispatcher.apply(command);
            }
        }
        soft.tombstones.dropOld(now.nanos());
        terminations.expireDue();
        for (LockCommand command : commands) {
            if (isReclaim(command)) {
                dispatcher.apply(command);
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
                dispatcher.apply(command);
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
        reads.forEach(dispatcher::apply);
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

    /** Gives each command to its handler. */
    private record Dispatcher(
            Batch batch, Acquires acquires, Grants grants, Renewals renewals, Terminations terminations) {
        void apply(LockCommand command) {
            reply(command).ifPresent(reply -> batch.reply(command.origin(), reply));
        }

        /** Empty for an acquire that must wait for the end of the reclaim period, and for commands that have no reply. */
        private Optional<LockReply> reply(LockCommand any) {
            return switch (any) {
                case LockCommand.Acquire command -> acquires.acquire(command);
                case LockCommand.Renew command -> Optional.of(renewals.renew(command));
                case LockCommand.RenewAll command ->
                    Optional.of(new LockReply.Each(
                            command.each().stream().map(renewals::renew).toList()));
                case LockCommand.Confirm command -> Optional.of(renewals.confirm(command));
                case LockCommand.Release command -> Optional.of(terminations.release(command));
                case LockCommand.ReleaseAfter command -> Optional.of(terminations.releaseAfter(command));
                case LockCommand.Downgrade command ->
                    Optional.of(
                            renewals.ifHeld(command.key(), command.token(), command.principal(), grants::downgrade));
                case LockCommand.Close command -> Optional.of(terminations.close(command));
                case LockCommand.Cancel command -> Optional.of(terminations.cancel(command));
                case LockCommand.Withdraw command -> Optional.of(terminations.withdraw(command));
                case LockCommand.Break command -> Optional.of(terminations.breakLeases(command));
                case LockCommand.Get command -> Optional.of(new LockReply.Document(batch.finalView(command.lock())));
                case LockCommand.Check command -> Optional.of(check(command));
                case LockCommand.Names command -> Optional.of(batch.names(command));
                case LockCommand.Reclaim command -> {
                    acquires.reclaim(command);
                    yield Optional.empty();
                }
                case LockCommand.Forget command -> {
                    terminations.forgetCoordinator(command.origin().coordinator());
                    yield Optional.empty();
                }
            };
        }

        private LockReply check(LockCommand.Check command) {
            LockView view = batch.view(command.lock(), 0);
            boolean current = Holders.find(batch.held(command.lock()), command.token())
                    .filter(lease -> !lease.isInMinimumHold())
                    .isPresent();
            if (current && batch.soft.isInGrace()) {
                return Refusals.inGrace(batch);
            }
            return new LockReply.Checked(current, view.newestToken());
        }
    }
}
