package dev.carabiner.campaigns.live;

/**
 * A connection to the cluster that several probes share. It leaves a member when none of its probes
 * gets an answer there.
 */
final class ProbeLink {
    private static final long USELESS_NANOS = 2_000_000_000L;

    private final LiveLink link;

    // Owned by the event loop of the load.
    private long lastUseNanos;

    ProbeLink(LiveLink link) {
        this.link = link;
    }

    LiveLink link() {
        return link;
    }

    void heard(Reply reply, long nowNanos) {
        if (!reply.isUnknown()) {
            lastUseNanos = nowNanos;
        } else if (nowNanos - lastUseNanos > USELESS_NANOS) {
            lastUseNanos = nowNanos; // The next member gets the full time too.
            link.leave();
        }
    }
}
