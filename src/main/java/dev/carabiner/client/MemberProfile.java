package dev.carabiner.client;

import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.json.JsonObject;

/** What the member at one socket has announced in its hello and its welcome. Pure; owned by the context of the link. */
final class MemberProfile {
    /** The size of a {@code lock.renewAll} request without its leases. */
    private static final int ENVELOPE_BYTES = 128;

    private final int ownFrameBytes;

    private boolean greeted;
    private int frameBytes;
    private JsonObject welcome = JsonObject.of();

    /** @param ownFrameBytes the longest request that the client's options allow */
    MemberProfile(int ownFrameBytes) {
        this.ownFrameBytes = ownFrameBytes;
    }

    /** Records one of {@link Discovery#EVENTS}. */
    void add(ServerMessage.Event event) {
        greeted = true;
        if (event.data().getValue("frame") instanceof Integer bytes) {
            frameBytes = Math.min(bytes, ownFrameBytes);
        }
        if (event.name().equals(Discovery.WELCOME)) {
            welcome = event.data();
        }
    }

    /** Empty until it has arrived. */
    JsonObject welcome() {
        return welcome;
    }

    boolean hasWelcome() {
        return !welcome.isEmpty();
    }

    /** Whether the member has spoken, but owes its welcome. It sends that once it has joined its cluster. */
    boolean isJoining() {
        return greeted && !hasWelcome();
    }

    boolean offers(String feature) {
        return WelcomeDocument.offers(welcome, feature);
    }

    /** Whether a request of this length is within the limit, if the member has announced one. */
    boolean takes(int bytes) {
        return frameBytes == 0 || bytes <= frameBytes;
    }

    /** The most bytes of an acquire with {@code holding}; 0 if the member lacks that feature. */
    int holdingBytes() {
        return offers(AcquireArgs.HOLDING) ? frameBytes : 0;
    }

    /** The most bytes of leases in one {@code lock.renewAll}; 0 if the member lacks that operation. */
    int bulkBytes() {
        return offers(Op.LOCK_RENEW_ALL.label()) ? Math.max(0, frameBytes - ENVELOPE_BYTES) : 0;
    }
}
