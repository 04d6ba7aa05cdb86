package dev.carabiner.internal.lock.messages;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LockName;
import java.util.OptionalLong;

/**
 * The compact form of {@link LockCommand}. The coordinator is written once for each message, not
 * for each command.
 */
final class BinaryCommands {
    private static final int ACQUIRE = 1;
    private static final int RENEW = 2;
    private static final int RELEASE = 3;
    private static final int CANCEL = 4;
    private static final int BREAK = 5;
    private static final int GET = 6;
    private static final int CHECK = 7;
    private static final int RECLAIM = 8;
    private static final int WITHDRAW = 9;
    private static final int CONFIRM = 10;
    private static final int NAMES = 11;
    private static final int CLOSE = 12;

    // From format 4 on.
    private static final int RELEASE_AFTER = 13;
    private static final int DOWNGRADE = 14;

    // From format 5 on.
    private static final int RENEW_ALL = 15;

    private BinaryCommands() {}

    /** @param base a number that is not greater than that of any command in the message */
    static void write(BinaryWriter out, LockCommand command, long base) {
        // Attempt numbers are relative to the base, because they grow while the member runs.
        command.match(new Writer(out, base));
    }

    static LockCommand read(BinaryReader in, String coordinator, long base) {
        int kind = in.tag();
        AttemptId origin = new AttemptId(coordinator, in.number() + base);
        return switch (kind) {
            case ACQUIRE ->
                new LockCommand.Acquire(
                        origin,
                        in.number(),
                        BinaryLocks.readRequest(in),
                        in.flag(),
                        in.optional(BinaryLocks::readTicket),
                        in.number());
            case RENEW ->
                new LockCommand.Renew(
                        origin,
                        BinaryLocks.readKey(in),
                        in.optional(BinaryLocks::readToken),
                        in.flag() ? OptionalLong.of(in.number()) : OptionalLong.empty(),
                        readPrincipal(in));
            case RENEW_ALL ->
                new LockCommand.RenewAll(
                        origin,
                        in.list(r -> new GrantId(BinaryLocks.readKey(r), BinaryLocks.readToken(r))),
                        readPrincipal(in));
            case CONFIRM ->
                new LockCommand.Confirm(origin, in.number(), BinaryLocks.readKey(in), BinaryLocks.readToken(in));
            case RELEASE ->
                new LockCommand.Release(
                        origin, BinaryLocks.readKey(in), in.optional(BinaryLocks::readToken), readPrincipal(in));
            case RELEASE_AFTER ->
                new LockCommand.ReleaseAfter(
                        origin,
                        BinaryLocks.readKey(in),
                        in.optional(BinaryLocks::readToken),
                        in.number(),
                        readPrincipal(in));
            case DOWNGRADE ->
                new LockCommand.Downgrade(
                        origin, BinaryLocks.readKey(in), in.optional(BinaryLocks::readToken), readPrincipal(in));
            case CLOSE ->
                new LockCommand.Close(origin, BinaryLocks.readKey(in), BinaryLocks.readToken(in), in.number());
            case CANCEL ->
                new LockCommand.Cancel(
                        origin, BinaryLocks.readKey(in), in.optional(BinaryLocks::readToken), readPrincipal(in));
            case WITHDRAW -> new LockCommand.Withdraw(origin, in.number(), BinaryLocks.readKey(in));
            case BREAK ->
                new LockCommand.Break(origin, new LockName(in.text()), in.list(BinaryLocks::readToken), in.text());
            case GET -> new LockCommand.Get(origin, new LockName(in.text()));
            case CHECK -> new LockCommand.Check(origin, new LockName(in.text()), new FencingToken(in.number()));
            case RECLAIM -> new LockCommand.Reclaim(origin, readPart(in), in.list(BinaryCommands::readWait));
            case NAMES -> new LockCommand.Names(origin, in.text(), in.text(), in.smallNumber());
            default -> throw new IllegalArgumentException("command: " + kind + " (expected: 1 to 15)");
        };
    }

    static void writePart(BinaryWriter out, MessagePart part) {
        out.number(part.index()).number(part.count());
    }

    static MessagePart readPart(BinaryReader in) {
        return new MessagePart(in.smallNumber(), in.smallNumber());
    }

    private static BinaryWriter writePrincipal(BinaryWriter out, Principal principal) {
        return out.text(principal.subject()).flag(principal.admin());
    }

    private static Principal readPrincipal(BinaryReader in) {
        return new Principal(in.text(), in.flag());
    }

    static void writeWait(BinaryWriter out, LockCommand.Wait waiting) {
        out.number(waiting.invocation());
        BinaryLocks.writeRequest(out, waiting.request());
        BinaryLocks.writeTicket(out, waiting.ticket());
        out.number(waiting.waitedMillis());
    }

    static LockCommand.Wait readWait(BinaryReader in) {
        return new LockCommand.Wait(in.number(), BinaryLocks.readRequest(in), BinaryLocks.readTicket(in), in.number());
    }

    /** Writes the fields of one command, after its kind and number. */
    private record Writer(BinaryWriter out, long base) implements LockCommand.Cases<BinaryWriter> {
        @CanIgnoreReturnValue
        private BinaryWriter head(int kind, LockCommand command) {
            return out.tag(kind).number(command.origin().number() - base);
        }

        @Override
        public BinaryWriter acquire(LockCommand.Acquire command) {
            BinaryLocks.writeRequest(head(ACQUIRE, command).number(command.invocation()), command.request());
            return out.flag(command.mayWait())
                    .optional(command.ticket(), BinaryLocks::writeTicket)
                    .number(command.waitedMillis());
        }

        @Override
        public BinaryWriter renew(LockCommand.Renew command) {
            BinaryLocks.writeKey(head(RENEW, command), command.key());
            out.optional(command.token(), BinaryLocks::writeToken);
            out.flag(command.ttlMillis().isPresent());
            command.ttlMillis().ifPresent(out::number);
            return writePrincipal(out, command.principal());
        }

        @Override
        public BinaryWriter renewAll(LockCommand.RenewAll command) {
            head(RENEW_ALL, command).list(command.grants(), (to, grant) -> {
                BinaryLocks.writeKey(to, grant.key());
                BinaryLocks.writeToken(to, grant.token());
            });
            return writePrincipal(out, command.principal());
        }

        @Override
        public BinaryWriter confirm(LockCommand.Confirm command) {
            BinaryLocks.writeKey(head(CONFIRM, command).number(command.invocation()), command.key());
            return out.number(command.token().value());
        }

        @Override
        public BinaryWriter release(LockCommand.Release command) {
            BinaryLocks.writeKey(head(RELEASE, command), command.key());
            return writePrincipal(out.optional(command.token(), BinaryLocks::writeToken), command.principal());
        }

        @Override
        public BinaryWriter releaseAfter(LockCommand.ReleaseAfter command) {
            BinaryLocks.writeKey(head(RELEASE_AFTER, command), command.key());
            out.optional(command.token(), BinaryLocks::writeToken).number(command.afterMillis());
            return writePrincipal(out, command.principal());
        }

        @Override
        public BinaryWriter downgrade(LockCommand.Downgrade command) {
            BinaryLocks.writeKey(head(DOWNGRADE, command), command.key());
            return writePrincipal(out.optional(command.token(), BinaryLocks::writeToken), command.principal());
        }

        @Override
        public BinaryWriter close(LockCommand.Close command) {
            BinaryLocks.writeKey(head(CLOSE, command), command.key());
            return out.number(command.token().value()).number(command.lastAttempt());
        }

        @Override
        public BinaryWriter cancel(LockCommand.Cancel command) {
            BinaryLocks.writeKey(head(CANCEL, command), command.key());
            return writePrincipal(out.optional(command.token(), BinaryLocks::writeToken), command.principal());
        }

        @Override
        public BinaryWriter withdraw(LockCommand.Withdraw command) {
            BinaryLocks.writeKey(head(WITHDRAW, command).number(command.invocation()), command.key());
            return out;
        }

        @Override
        public BinaryWriter breakLeases(LockCommand.Break command) {
            return head(BREAK, command)
                    .text(command.lock().value())
                    .list(command.tokens(), BinaryLocks::writeToken)
                    .text(command.reason());
        }

        @Override
        public BinaryWriter get(LockCommand.Get command) {
            return head(GET, command).text(command.lock().value());
        }

        @Override
        public BinaryWriter check(LockCommand.Check command) {
            return head(CHECK, command)
                    .text(command.lock().value())
                    .number(command.token().value());
        }

        @Override
        public BinaryWriter names(LockCommand.Names command) {
            return head(NAMES, command)
                    .text(command.prefix())
                    .text(command.after())
                    .number(command.count());
        }

        @Override
        public BinaryWriter reclaim(LockCommand.Reclaim command) {
            writePart(head(RECLAIM, command), command.part());
            return out.list(command.waits(), BinaryCommands::writeWait);
        }

        @Override
        public BinaryWriter forget(LockCommand.Forget command) {
            throw new IllegalArgumentException("forget is said by an owner to itself only");
        }
    }
}
