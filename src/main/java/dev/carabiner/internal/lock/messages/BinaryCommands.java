package dev.carabiner.internal.lock.messages;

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

    private static final int RELEASE_AFTER = 13;
    private static final int DOWNGRADE = 14;

    private static final int RENEW_ALL = 15;

    private BinaryCommands() {}

    /** @param base a number that is not greater than that of any command in the message */
    static void write(BinaryWriter out, LockCommand command, long base) {
        // Attempt numbers are relative to the base, because they grow while the member runs.
        long attempt = command.origin().number() - base;
        switch (command) {
            case LockCommand.Acquire acquire -> {
                BinaryLocks.writeRequest(
                        out.tag(ACQUIRE).number(attempt).number(acquire.invocation()), acquire.request());
                out.flag(acquire.mayWait())
                        .optional(acquire.ticket(), BinaryLocks::writeTicket)
                        .number(acquire.waitedMillis());
            }
            case LockCommand.Renew renew -> {
                BinaryLocks.writeKey(out.tag(RENEW).number(attempt), renew.key());
                out.optional(renew.token(), BinaryLocks::writeToken);
                out.flag(renew.ttlMillis().isPresent());
                renew.ttlMillis().ifPresent(out::number);
                writePrincipal(out, renew.principal());
            }
            case LockCommand.RenewAll renewAll -> {
                out.tag(RENEW_ALL).number(attempt).list(renewAll.grants(), (to, grant) -> {
                    BinaryLocks.writeKey(to, grant.key());
                    BinaryLocks.writeToken(to, grant.token());
                });
                writePrincipal(out, renewAll.principal());
            }
            case LockCommand.Confirm confirm -> {
                BinaryLocks.writeKey(out.tag(CONFIRM).number(attempt).number(confirm.invocation()), confirm.key());
                out.number(confirm.token().value());
            }
            case LockCommand.Release release -> {
                BinaryLocks.writeKey(out.tag(RELEASE).number(attempt), release.key());
                writePrincipal(out.optional(release.token(), BinaryLocks::writeToken), release.principal());
            }
            case LockCommand.ReleaseAfter releaseAfter -> {
                BinaryLocks.writeKey(out.tag(RELEASE_AFTER).number(attempt), releaseAfter.key());
                out.optional(releaseAfter.token(), BinaryLocks::writeToken).number(releaseAfter.afterMillis());
                writePrincipal(out, releaseAfter.principal());
            }
            case LockCommand.Downgrade downgrade -> {
                BinaryLocks.writeKey(out.tag(DOWNGRADE).number(attempt), downgrade.key());
                writePrincipal(out.optional(downgrade.token(), BinaryLocks::writeToken), downgrade.principal());
            }
            case LockCommand.Close close -> {
                BinaryLocks.writeKey(out.tag(CLOSE).number(attempt), close.key());
                out.number(close.token().value()).number(close.lastAttempt());
            }
            case LockCommand.Cancel cancel -> {
                BinaryLocks.writeKey(out.tag(CANCEL).number(attempt), cancel.key());
                writePrincipal(out.optional(cancel.token(), BinaryLocks::writeToken), cancel.principal());
            }
            case LockCommand.Withdraw withdraw ->
                BinaryLocks.writeKey(out.tag(WITHDRAW).number(attempt).number(withdraw.invocation()), withdraw.key());
            case LockCommand.Break breaking ->
                out.tag(BREAK)
                        .number(attempt)
                        .text(breaking.lock().value())
                        .list(breaking.tokens(), BinaryLocks::writeToken)
                        .text(breaking.reason());
            case LockCommand.Get get ->
                out.tag(GET).number(attempt).text(get.lock().value());
            case LockCommand.Check check ->
                out.tag(CHECK)
                        .number(attempt)
                        .text(check.lock().value())
                        .number(check.token().value());
            case LockCommand.Names names ->
                out.tag(NAMES)
                        .number(attempt)
                        .text(names.prefix())
                        .text(names.after())
                        .number(names.count());
            case LockCommand.Reclaim reclaim -> {
                writePart(out.tag(RECLAIM).number(attempt), reclaim.part());
                out.list(reclaim.waits(), BinaryCommands::writeWait);
            }
            case LockCommand.Forget _ ->
                throw new IllegalArgumentException("forget is said by an owner to itself only");
        }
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

    private static void writePrincipal(BinaryWriter out, Principal principal) {
        out.text(principal.subject()).flag(principal.admin());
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
}
