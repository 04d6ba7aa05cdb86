package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.lock.rules.InvocationId;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import java.util.List;
import java.util.function.Function;

/** The compact form of the values that shards and messages share. */
final class BinaryLocks {
    /** Any decimal number with this many digits fits into a long. */
    private static final int DIGIT_LIMIT = 18;

    private BinaryLocks() {}

    static void writeKey(BinaryWriter out, LeaseKey key) {
        out.text(key.lock().value()).text(key.leaseId().value());
    }

    static LeaseKey readKey(BinaryReader in) {
        return new LeaseKey(new LockName(in.text()), new LeaseId(in.text()));
    }

    static void writeRequest(BinaryWriter out, LeaseRequest request) {
        writeKey(out, request.key());
        writeMode(out, request.mode());
        if (request.mode() == LockMode.PERMIT) {
            if (request.otherLimits()) {
                out.number(0); // No request is for 0 permits.
            }
            out.number(request.permits()).number(request.limit());
        }
        out.number(request.ttlMillis())
                .text(request.holder())
                .text(request.metadata())
                .text(request.subject());
    }

    static LeaseRequest readRequest(BinaryReader in) {
        LeaseKey key = readKey(in);
        LockMode mode = readMode(in);
        int permits = mode == LockMode.PERMIT ? in.smallNumber() : 1;
        boolean otherLimits = permits == 0;
        permits = otherLimits ? in.smallNumber() : permits;
        int limit = mode == LockMode.PERMIT ? in.smallNumber() : 1;
        return new LeaseRequest(key, mode, permits, limit, in.number(), in.text(), in.text(), in.text(), otherLimits);
    }

    static void writeLease(BinaryWriter out, HeldLease lease) {
        writeRequest(out, lease.request());
        if (lease.checkpointMillis() > 0) {
            // A minimum hold (below) is never 0, so a second 0 marks a checkpoint and a hold.
            out.number(0).number(0).number(lease.checkpointMillis()).number(lease.minimumHoldMillis());
        } else if (lease.isInMinimumHold()) {
            // No token is 0, so a 0 in its place marks a minimum hold.
            out.number(0).number(lease.minimumHoldMillis());
        }
        // 0 means the time to live of the request, which few renewals exceed.
        boolean same = lease.ttlMillis() == lease.request().ttlMillis();
        out.number(lease.token().value()).number(same ? 0 : lease.ttlMillis()).number(lease.acquiredMillis());
    }

    /** Reads a lease without {@link HeldLease#undoableBy}, which only owners need. */
    static HeldLease readLease(BinaryReader in) {
        return readLease(in, rest -> List.of());
    }

    static HeldLease readLease(BinaryReader in, Function<BinaryReader, List<InvocationId>> grantedTo) {
        LeaseRequest request = readRequest(in);
        long first = in.number();
        long minimumHoldMillis = first == 0 ? in.number() : 0;
        long checkpointMillis = 0;
        if (first == 0 && minimumHoldMillis == 0) {
            checkpointMillis = in.number();
            minimumHoldMillis = in.number();
        }
        FencingToken token = new FencingToken(first == 0 ? in.number() : first);
        long ttlMillis = in.number();
        boolean same = ttlMillis == 0;
        return new HeldLease(
                request,
                token,
                same ? request.ttlMillis() : ttlMillis,
                in.number(),
                grantedTo.apply(in),
                minimumHoldMillis,
                checkpointMillis);
    }

    /** Skips what {@link #writeLease} wrote. */
    static void skipLease(BinaryReader in) {
        skipKey(in);
        if (readMode(in) == LockMode.PERMIT) {
            skipNumbers(in, in.number() == 0 ? 2 : 1);
        }
        skipNumbers(in, 1);
        in.skipText();
        in.skipText();
        in.skipText();
        if (in.number() == 0) {
            skipNumbers(in, in.number() == 0 ? 3 : 1);
        }
        skipNumbers(in, 2);
    }

    static void skipKey(BinaryReader in) {
        in.skipText();
        in.skipText();
    }

    static void skipNumbers(BinaryReader in, int count) {
        for (int left = count; left > 0; left--) {
            var _ = in.number();
        }
    }

    /** Writes the id of a commit: as the id of the member and a number, if it consists of those. */
    static void writeCommitId(BinaryWriter out, String commitId) {
        int colon = commitId.lastIndexOf(':');
        if (colon > 0 && isNumber(commitId, colon + 1)) {
            out.flag(true)
                    .id(commitId.substring(0, colon))
                    .number(Long.parseLong(commitId, colon + 1, commitId.length(), 10));
        } else {
            out.flag(false).text(commitId);
        }
    }

    /** Whether the rest of a text is a positive number, exactly as a long prints. */
    private static boolean isNumber(String text, int from) {
        for (int at = from; at < text.length(); at++) {
            if (text.charAt(at) < (at == from ? '1' : '0') || text.charAt(at) > '9') {
                return false;
            }
        }
        return from < text.length() && text.length() - from <= DIGIT_LIMIT;
    }

    static String readCommitId(BinaryReader in) {
        return in.flag() ? in.id() + ":" + in.number() : in.text();
    }

    static void writeToken(BinaryWriter out, FencingToken token) {
        out.number(token.value());
    }

    static FencingToken readToken(BinaryReader in) {
        return new FencingToken(in.number());
    }

    static void writeTicket(BinaryWriter out, Ticket ticket) {
        out.number(ticket.epoch()).number(ticket.sequence());
    }

    static Ticket readTicket(BinaryReader in) {
        return new Ticket(in.number(), in.number());
    }

    static void writeInvocation(BinaryWriter out, InvocationId invocation) {
        out.id(invocation.coordinator()).number(invocation.number());
    }

    static InvocationId readInvocation(BinaryReader in) {
        return new InvocationId(in.id(), in.number());
    }

    static void writeMode(BinaryWriter out, LockMode mode) {
        out.tag(
                switch (mode) {
                    case EXCLUSIVE -> 1;
                    case SHARED -> 2;
                    case PERMIT -> 3;
                });
    }

    static LockMode readMode(BinaryReader in) {
        int code = in.tag();
        return switch (code) {
            case 1 -> LockMode.EXCLUSIVE;
            case 2 -> LockMode.SHARED;
            case 3 -> LockMode.PERMIT;
            default -> throw new IllegalArgumentException("mode: " + code + " (expected: 1 to 3)");
        };
    }

    /** Writes rare constants by name: an ordinal would change its meaning when the enum changes. */
    static void writeConstant(BinaryWriter out, Enum<?> constant) {
        out.text(constant.name());
    }

    static <E extends Enum<E>> E readConstant(BinaryReader in, Class<E> type) {
        return Enum.valueOf(type, in.text());
    }
}
