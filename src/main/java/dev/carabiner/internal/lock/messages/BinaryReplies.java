package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockView;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LockName;

/** The compact form of {@link LockReply}, {@link Push} and {@link LockChange}. */
final class BinaryReplies {
    private static final int GRANTED = 1;
    private static final int QUEUED = 2;
    private static final int RENEWED = 3;
    private static final int RELEASED = 4;
    private static final int CANCELLED = 5;
    private static final int BROKEN = 6;
    private static final int DOCUMENT = 7;
    private static final int CHECKED = 8;
    private static final int REFUSED = 9;
    private static final int MOVED = 10;
    private static final int NAMES = 11;
    private static final int DOWNGRADED = 12;
    private static final int EACH = 13;

    private static final int GRANTED_FROM_QUEUE = 1;
    private static final int WAIT_ENDED = 2;
    private static final int LEASE_LOST = 3;

    private BinaryReplies() {}

    static void write(BinaryWriter out, LockReply reply) {
        switch (reply) {
            case LockReply.Granted granted ->
                out.tag(GRANTED).number(granted.token().value()).number(granted.ttlMillis());
            case LockReply.Queued queued -> BinaryLocks.writeTicket(out.tag(QUEUED), queued.ticket());
            case LockReply.Renewed renewed ->
                out.tag(RENEWED).number(renewed.token().value()).number(renewed.ttlMillis());
            case LockReply.Each each -> out.tag(EACH).list(each.replies(), BinaryReplies::write);
            case LockReply.Released released ->
                out.tag(RELEASED).number(released.token().value());
            case LockReply.Downgraded downgraded ->
                out.tag(DOWNGRADED).number(downgraded.token().value());
            case LockReply.Cancelled cancelled ->
                out.tag(CANCELLED)
                        .flag(cancelled.ended())
                        .flag(cancelled.stillExists())
                        .optional(cancelled.token(), BinaryLocks::writeToken);
            case LockReply.Broken broken ->
                out.tag(BROKEN)
                        .list(
                                broken.leases(),
                                (w, lease) -> w.number(lease.token().value()).text(lease.holder()));
            case LockReply.Document document -> writeView(out.tag(DOCUMENT), document.view());
            case LockReply.Checked checked ->
                out.tag(CHECKED).flag(checked.current()).number(checked.newest().value());
            case LockReply.Names names ->
                out.tag(NAMES)
                        .list(names.names(), (w, name) -> w.text(name.value()))
                        .flag(names.more());
            case LockReply.Refused refused -> {
                BinaryLocks.writeConstant(out.tag(REFUSED), refused.reason());
                out.text(refused.message()).optional(refused.view(), BinaryReplies::writeView);
            }
            case LockReply.Moved moved -> out.tag(MOVED).number(moved.ringVersion());
        }
    }

    static LockReply read(BinaryReader in) {
        int kind = in.tag();
        return kind == EACH ? new LockReply.Each(in.list(r -> readOne(r.tag(), r))) : readOne(kind, in);
    }

    private static LockReply readOne(int kind, BinaryReader in) {
        return switch (kind) {
            case GRANTED -> new LockReply.Granted(new FencingToken(in.number()), in.number());
            case QUEUED -> new LockReply.Queued(BinaryLocks.readTicket(in));
            case RENEWED -> new LockReply.Renewed(new FencingToken(in.number()), in.number());
            case RELEASED -> new LockReply.Released(BinaryLocks.readToken(in));
            case DOWNGRADED -> new LockReply.Downgraded(BinaryLocks.readToken(in));
            case CANCELLED -> new LockReply.Cancelled(in.flag(), in.flag(), in.optional(BinaryLocks::readToken));
            case BROKEN ->
                new LockReply.Broken(in.list(r -> new LockReply.Broken.Lease(BinaryLocks.readToken(r), r.text())));
            case DOCUMENT -> new LockReply.Document(readView(in));
            case CHECKED -> new LockReply.Checked(in.flag(), new FencingToken(in.number()));
            case REFUSED ->
                new LockReply.Refused(
                        BinaryLocks.readConstant(in, Refusal.class), in.text(), in.optional(BinaryReplies::readView));
            case MOVED -> new LockReply.Moved(in.number());
            case NAMES -> new LockReply.Names(in.list(r -> new LockName(r.text())), in.flag());
            default -> throw new IllegalArgumentException("reply: " + kind + " (expected: 1 to 13)");
        };
    }

    static void writePush(BinaryWriter out, Push push) {
        switch (push) {
            case Push.GrantedFromQueue granted -> {
                BinaryLocks.writeInvocation(out.tag(GRANTED_FROM_QUEUE), granted.invocation());
                BinaryLocks.writeKey(out, granted.key());
                BinaryLocks.writeTicket(out.number(granted.token().value()), granted.ticket());
            }
            case Push.WaitEnded ended -> {
                BinaryLocks.writeInvocation(out.tag(WAIT_ENDED), ended.invocation());
                BinaryLocks.writeKey(out, ended.key());
                BinaryLocks.writeConstant(out, ended.reason());
                out.text(ended.message());
            }
            case Push.LeaseLost lost -> {
                BinaryLocks.writeKey(out.tag(LEASE_LOST).id(lost.coordinator()), lost.key());
                BinaryLocks.writeConstant(out.number(lost.token().value()), lost.loss());
                out.text(lost.reason());
            }
        }
    }

    static Push readPush(BinaryReader in) {
        int kind = in.tag();
        return switch (kind) {
            case GRANTED_FROM_QUEUE ->
                new Push.GrantedFromQueue(
                        BinaryLocks.readInvocation(in),
                        BinaryLocks.readKey(in),
                        BinaryLocks.readToken(in),
                        BinaryLocks.readTicket(in));
            case WAIT_ENDED ->
                new Push.WaitEnded(
                        BinaryLocks.readInvocation(in),
                        BinaryLocks.readKey(in),
                        BinaryLocks.readConstant(in, Refusal.class),
                        in.text());
            case LEASE_LOST ->
                new Push.LeaseLost(
                        in.id(),
                        BinaryLocks.readKey(in),
                        new FencingToken(in.number()),
                        BinaryLocks.readConstant(in, Push.Loss.class),
                        in.text());
            default -> throw new IllegalArgumentException("push: " + kind + " (expected: 1 to 3)");
        };
    }

    static void writeChange(BinaryWriter out, LockChange change) {
        BinaryLocks.writeKey(out, change.key());
        BinaryLocks.writeConstant(
                out.text(change.subject())
                        .text(change.holder())
                        .number(change.token().value()),
                change.cause());
        out.flag(change.held());
    }

    static LockChange readChange(BinaryReader in) {
        return new LockChange(
                BinaryLocks.readKey(in),
                in.text(),
                in.text(),
                new FencingToken(in.number()),
                BinaryLocks.readConstant(in, LockChange.Cause.class),
                in.flag());
    }

    private static void writeView(BinaryWriter out, LockView view) {
        out.text(view.lock().value())
                .optional(view.mode(), BinaryLocks::writeMode)
                .number(view.limit())
                .number(view.newestToken().value())
                .list(view.holders(), (w, holder) -> {
                    BinaryLocks.writeLease(w, holder.lease());
                    w.number(holder.remainingMillis()).number(holder.renewals());
                })
                .list(view.waiters(), (w, waiter) -> {
                    BinaryLocks.writeRequest(w, waiter.request());
                    w.number(waiter.waitedMillis());
                })
                .number(view.waiting());
    }

    private static LockView readView(BinaryReader in) {
        return new LockView(
                new LockName(in.text()),
                in.optional(BinaryLocks::readMode),
                in.smallNumber(),
                new FencingToken(in.number()),
                in.list(r -> new LockView.Holder(BinaryLocks.readLease(r), r.number(), r.number())),
                in.list(r -> new LockView.Waiter(BinaryLocks.readRequest(r), r.number())),
                in.smallNumber());
    }
}
