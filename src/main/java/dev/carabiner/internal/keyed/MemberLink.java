package dev.carabiner.internal.keyed;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.BulkBus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages to the consumers of other members, and the responses back. Bodies are encoded
 * and decoded on the contexts of senders and handlers, so the context of the bus only passes
 * bytes on. Thread-safe.
 */
final class MemberLink implements BulkBus.Receiver {
    private static final Logger LOG = System.getLogger(MemberLink.class.getName());

    /** The most bytes of a message or of a reply, with key and headers. */
    static final int MESSAGE_LIMIT = 8 << 20;

    private final BulkBus bus;
    private final BusCodecs codecs;
    private final Inbox inbox;
    private final LongSupplier ringVersion;
    private final Promise<Void> ready = Promise.promise();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Outgoing> open = new ConcurrentHashMap<>();
    /** Bounds what contexts have handed over, and the bus has not yet taken. */
    private final ByteBudget handedOver = new ByteBudget();

    /** Takes the messages for the consumers of this member. */
    interface Inbox {
        void deliver(String address, KeyedDelivery delivery);
    }

    private static final class Outgoing {
        private final String to;
        private final PendingCall call;
        /** Whether the bus has taken it. Owned by the context of the bus. */
        private boolean sent;

        Outgoing(String to, PendingCall call) {
            this.to = to;
            this.call = call;
        }
    }

    /** @param ringVersion of the ring that this member sees, for refusals */
    MemberLink(BulkBus bus, BusCodecs codecs, Inbox inbox, LongSupplier ringVersion) {
        this.bus = bus;
        this.codecs = codecs;
        this.inbox = inbox;
        this.ringVersion = ringVersion;
        bus.execute(() -> {
            bus.receive(this);
            ready.complete();
        });
    }

    /** Completes when messages of other members reach this one. */
    Future<Void> ready() {
        return ready.future();
    }

    /**
     * Sends a message. The call ends with the response, or at once if the message is refused or its
     * connection closes.
     *
     * @param encoder makes the message with the number that it is given
     * @param begin starts the wait for the response, once the message is encoded
     * @throws OperationFailure if the message is too large
     */
    Future<KeyedContent> send(String to, LongFunction<Buffer> encoder, Supplier<PendingCall> begin) {
        long number = numbers.incrementAndGet();
        Buffer message = encoder.apply(number);
        if (message.length() > MESSAGE_LIMIT) {
            throw KeyedRefusals.tooLarge(message.length(), ringVersion.getAsLong());
        }
        Outgoing outgoing = new Outgoing(to, begin.get());
        PendingCall call = outgoing.call;
        open.put(number, outgoing);
        Future<KeyedContent> response = call.response().onComplete(over -> open.remove(number));
        boolean taken = handOver(message.length(), () -> {
            if (!call.isOver()) { // Its sender may have given it up meanwhile.
                Optional<String> refusal = bus.send(to, message);
                outgoing.sent = refusal.isEmpty();
                refusal.ifPresent(why -> call.fail(refused(to, why)));
            }
        });
        if (!taken) {
            call.fail(refused(
                    to,
                    "this member has too much to send, or is closed (expected: fewer messages in flight;"
                            + " wait for some to complete)"));
        }
        return response;
    }

    private OperationFailure refused(String to, String why) {
        return KeyedRefusals.unavailable("member " + to + ": " + why, ringVersion.getAsLong());
    }

    /**
     * Runs a task on the context of the bus. Returns false if too much waits there, or it
     * has ended.
     */
    private boolean handOver(int length, Runnable task) {
        if (!handedOver.take(length)) {
            return false;
        }
        try {
            bus.execute(() -> {
                handedOver.free(length);
                task.run();
            });
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    @Override
    public void message(String from, Buffer message) {
        try {
            KeyedFrames.read(message, codecs, new Arrived(from));
        } catch (IllegalArgumentException unreadable) {
            LOG.log(Level.WARNING, "dropped a message between members: " + unreadable.getMessage());
        }
    }

    private final class Arrived implements KeyedFrames.Cases {
        private final String from;

        Arrived(String from) {
            this.from = from;
        }

        @Override
        public void request(long number, String address, KeyedEnvelope envelope, KeyedContent content) {
            inbox.deliver(address, new KeyedDelivery(envelope, content, new WayBack(from, number), codecs));
        }

        @Override
        public void reply(long number, KeyedContent content) {
            Outgoing outgoing = open.get(number);
            if (outgoing != null) {
                outgoing.call.reply(content);
            }
        }

        @Override
        public void failure(long number, int code, @Nullable String text) {
            Outgoing outgoing = open.get(number);
            if (outgoing != null) {
                outgoing.call.fail(code, text);
            }
        }
    }

    /** Responds to a message of another member. */
    private final class WayBack implements ReturnPath {
        private final String to;
        private final long number;

        WayBack(String to, long number) {
            this.to = to;
            this.number = number;
        }

        @Override
        public void reply(KeyedContent response) {
            Buffer message = KeyedFrames.reply(number, response);
            if (message.length() > MESSAGE_LIMIT) {
                fail(
                        ErrorCode.TOO_LARGE.status(),
                        "reply: " + message.length() + " bytes with headers (expected: at most " + MESSAGE_LIMIT + ")");
            } else {
                send(message);
            }
        }

        @Override
        public void fail(int code, @Nullable String text) {
            send(KeyedFrames.failure(number, code, text));
        }

        /** Sends a response. If the queue is too full, tries to send a short failure instead. */
        private void send(Buffer message) {
            boolean taken = handOver(message.length(), () -> {
                if (bus.send(to, message).isPresent()) {
                    var _ = bus.send(to, lost());
                }
            });
            if (!taken) {
                boolean _ = handOver(0, () -> {
                    var _ = bus.send(to, lost());
                });
            }
        }

        private Buffer lost() {
            OperationFailure lost = KeyedRefusals.unknown(
                    "the message was delivered, but the send queue for its reply was full", ringVersion.getAsLong());
            return KeyedFrames.failure(number, KeyedRefusals.codeOf(lost), KeyedRefusals.textOf(lost));
        }
    }

    @Override
    public void closed(String memberId) {
        long version = ringVersion.getAsLong();
        failAll(
                memberId,
                KeyedRefusals.unknown(
                        "the connection to member " + memberId
                                + " has closed; it may or may not have received the message",
                        version));
    }

    @Override
    public void unreachable(String memberId) {
        failAll(memberId, refused(memberId, "it cannot be reached"));
    }

    private void failAll(String memberId, OperationFailure why) {
        for (Outgoing outgoing : open.values()) {
            if (outgoing.sent && outgoing.to.equals(memberId)) {
                outgoing.call.fail(why);
            }
        }
    }
}
